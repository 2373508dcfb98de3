package kafkaconfig

import (
	"slices"
	"strconv"
	"strings"
)

// BeforeKRaft reports whether the broker's version is known to be older than Kafka 2.8, or
// Confluent Platform 6.2, which added KRaft and topic IDs.
func (r *Result) BeforeKRaft() bool {
	return slices.ContainsFunc(r.Notes, func(n Note) bool {
		m := versionPattern.FindStringSubmatch(strings.ToLower(strings.TrimSpace(n.Source)))
		if n.Kind != NoteVersion || m == nil {
			return false
		}
		minor, _ := strconv.Atoi(m[2]) // the pattern admits only short numbers
		isOldKafka := m[1] < "2" || m[1] == "2" && minor < 8
		isOldConfluent := m[1] == "5" || m[1] == "6" && minor < 2
		return isOldKafka || isOldConfluent
	})
}
