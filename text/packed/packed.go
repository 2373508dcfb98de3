package packed

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"io"

	"github.com/klauspost/compress/flate"
)

// Mark is the first letter of a link: what follows is the text, deflated, then in base64url
// without padding.
const Mark = "b"

// Pack returns a text as a link has it.
func Pack(text string) string {
	var packed bytes.Buffer
	w, err := flate.NewWriter(&packed, flate.BestCompression)
	if err == nil {
		_, err = io.WriteString(w, text)
	}
	if err == nil {
		err = w.Close()
	}
	if err != nil {
		panic("deflate into memory: " + err.Error())
	}
	return Mark + base64.RawURLEncoding.EncodeToString(packed.Bytes())
}

// Unpack is the inverse of Pack. With an error it returns what could be read. It stops one byte
// after textMax, so that the caller's parser refuses a longer text.
func Unpack(link string, linkMax int, textMax int64) ([]byte, error) {
	if link == "" {
		return nil, errors.New("the link has no commands")
	}
	if len(link) > linkMax {
		return nil, fmt.Errorf("the link has %d characters; the limit is %d", len(link),
			linkMax)
	}
	if link[:1] != Mark {
		return nil, fmt.Errorf("the link has version %.1q, this program reads version %q",
			link, Mark)
	}
	packed, damage := base64.RawURLEncoding.DecodeString(link[1:])
	text, err := io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(packed)),
		textMax+1))
	switch {
	case damage != nil:
		return text, fmt.Errorf("the link is damaged at character %d: %w", badChar(link),
			damage)
	case err != nil:
		return text, fmt.Errorf("the link is damaged after %d bytes of its journal: %w",
			len(text), err)
	}
	return text, nil
}

// badChar returns where (counted from 1) the first character stands that base64url does not know.
func badChar(link string) int {
	for i := 1; i < len(link); i++ {
		c := link[i]
		switch {
		case c >= 'A' && c <= 'Z', c >= 'a' && c <= 'z', c >= '0' && c <= '9', c == '-', c == '_':
		default:
			return i + 1
		}
	}
	return len(link)
}
