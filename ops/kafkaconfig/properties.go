package kafkaconfig

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"highwater/text/charset"
)

// Properties reads a Java properties file in UTF-8 or UTF-16. Like Kafka, it trims the values.
// Errors never quote the file.
func Properties(data []byte) (map[string]string, error) {
	text, err := decode(data)
	if err != nil {
		return nil, err
	}
	return loadProperties(text)
}

// PropertyReadings is Properties for files in which the encoding matters. The first reading is
// Java's, in ISO-8859-1. A second follows if the file has other values as UTF-8. Unlike Java, it
// also accepts UTF-16 and a byte order mark.
func PropertyReadings(data []byte) (readings []map[string]string, err error) {
	text := charset.Decode(data)
	if strings.Contains(text, "\x00") {
		return nil, errors.New("not a text file")
	}
	var texts []string
	if isUTF16 := !bytes.HasSuffix(data, []byte(text)); !isUTF16 {
		latin1 := make([]rune, len(text))
		for i := range latin1 {
			latin1[i] = rune(text[i])
		}
		texts = append(texts, string(latin1))
	}
	if utf8.ValidString(text) {
		texts = append(texts, text)
	}
	for _, text := range texts {
		values, err := loadProperties(text)
		if err != nil {
			return nil, err
		}
		if len(readings) == 0 || !maps.Equal(values, readings[0]) {
			readings = append(readings, values)
		}
	}
	return readings, nil
}

var (
	propertyLineEnd = regexp.MustCompile(`\r\n|\r|\n`)
	propertyEntry   = regexp.MustCompile(`^((?:\\.|[^\\=: \t\f])*)[ \t\f]*[=:]?[ \t\f]*(.*)$`)
)

// loadProperties follows java.util.Properties.load.
func loadProperties(text string) (map[string]string, error) {
	values := map[string]string{}
	var entry strings.Builder
	for i, line := range append(propertyLineEnd.Split(text, -1), "") {
		line = strings.TrimLeft(line, " \t\f")
		if entry.Len() == 0 && (line == "" || line[0] == '#' || line[0] == '!') {
			continue
		}
		if backslashes := len(line) - len(strings.TrimRight(line, `\`)); backslashes%2 == 1 {
			entry.WriteString(line[:len(line)-1])
			continue
		}
		parts := propertyEntry.FindStringSubmatch(entry.String() + line)
		entry.Reset()
		key, keyOK := unescapeProperty(parts[1])
		value, valueOK := unescapeProperty(parts[2])
		if !keyOK || !valueOK {
			return nil, fmt.Errorf(`line %d: \u needs four hexadecimal digits; write a `+
				`backslash as \\`, i+1)
		}
		values[key] = strings.TrimFunc(value, func(r rune) bool { return r <= ' ' })
	}
	return values, nil
}

func unescapeProperty(text string) (_ string, ok bool) {
	var units []uint16
	for rest := []rune(text); len(rest) > 0; rest = rest[1:] {
		r := rest[0]
		if r == '\\' && len(rest) > 1 {
			rest = rest[1:]
			r = rest[0]
			if i := strings.IndexRune("tnrf", r); i >= 0 {
				r = rune("\t\n\r\f"[i])
			} else if r == 'u' {
				unit, err := strconv.ParseUint(string(rest[1:min(5, len(rest))]), 16, 16)
				if err != nil || len(rest) < 5 {
					return "", false
				}
				units, rest = append(units, uint16(unit)), rest[4:]
				continue
			}
		}
		units = utf16.AppendRune(units, r)
	}
	return string(utf16.Decode(units)), true
}
