package kafkaconfig

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

var (
	// logTopic matches the names, in any tool's spelling, that may concern what a log keeps.
	logTopic   = regexp.MustCompile(`(?i)retention|cleanup|cleanable|cleaner|compact|segment`)
	separators = strings.NewReplacer(".", "", "_", "", "-", "")
	dottedName = regexp.MustCompile(`[a-z]+(\.[a-z\d]+)*`)
)

// folded maps the known names, without their dots, to the names.
var folded = func() map[string]string {
	names := map[string]string{}
	for _, key := range knownKeys {
		names[separators.Replace(key)] = key
	}
	return names
}()

// retentionUnits are the fields in which tools give a topic's retention.ms in another unit.
var retentionUnits = map[string]int64{
	"retentionMinutes": 60_000,    // topicctl
	"retention_hours":  3_600_000, // Aiven
}

// references are the fields that take settings from a place that the file does not hold.
var references = []string{"env_file", "envFrom", "existingConfigmap"}

func fold(name string) string {
	return strings.TrimPrefix(strings.ToLower(separators.Replace(name)), "kafka")
}

// respelt returns the setting that a field such as cleanup_policy, logRetentionHours or
// kafka_log_retention_hours stands for, or "". Settings that clients have too count only with
// underscores, as Aiven writes them.
func respelt(name string) string {
	key := folded[fold(name)]
	if strings.Contains(name, ".") || name == strings.ToUpper(name) {
		return ""
	}
	isAboutLogs := logTopic.MatchString(key) || strings.HasPrefix(key, "log.") ||
		strings.HasPrefix(key, "remote.")
	if !isAboutLogs && !strings.Contains(name, "_") {
		return ""
	}
	return key
}

// resemblesSetting reports whether a field that was not read must be listed.
func resemblesSetting(name string) bool {
	if len(name) > 100 || strings.ContainsAny(name, " \n") {
		return false
	}
	return folded[fold(name)] != "" || logTopic.MatchString(name) ||
		slices.Contains(references, name)
}

// mentionsSetting reports whether a text has the name of a known setting.
func mentionsSetting(text string) bool {
	return slices.ContainsFunc(dottedName.FindAllString(text, -1),
		func(name string) bool { return canonical(name) != "" })
}

// addField is add for the field of a document, whose name may be in another tool's spelling.
func (f *File) addField(s scope, line int, name, value string) {
	unit := retentionUnits[name]
	n, err := strconv.ParseInt(strings.Trim(value, `"`), 10, 64)
	switch {
	case unit != 0 && (s.topic == "" || err == nil && n == 0): // 0 is the same as no field
		f.ignore(line, name)
		return
	case unit != 0:
		name = "retention.ms"
		if err == nil && n > 0 {
			value = strconv.FormatInt(min(n, math.MaxInt64/unit)*unit, 10)
		}
	case respelt(name) != "":
		// Helm charts put an underscore before a large number to keep it from becoming a float.
		name, value = respelt(name), strings.TrimPrefix(value, "_")
	}
	f.add(s, line, name, value)
}

// ignore records a field that is listed as not used.
func (f *File) ignore(line int, name string) {
	f.put(entry{line: line, action: actionIgnore, key: name})
}
