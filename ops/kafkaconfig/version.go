package kafkaconfig

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"highwater/core/log"
)

var versionPattern = regexp.MustCompile(
	`^(?:v|kafka[-_ ])?(?:2\.1[123]-)?(\d)\.(\d\d?)(?:\.(\d{1,3}))?(?:[-+. ].*)?$`)

// chooseVersion takes the requested version, or else the last one that a broker's log states.
func (r *Result) chooseVersion(requested string, files []*File) error {
	var stated entry
	for _, f := range files {
		switch v := f.version; {
		case v.value == "":
		case !f.isBrokerLog || new(Result).setVersion(v.value) != nil:
			r.note(NoteLines, f.name, strconv.Itoa(v.line))
		case requested == "":
			stated = v
		case requested != v.value:
			r.note(NoteOverridden, f.name, "Kafka "+v.value)
		}
	}
	r.VersionSource = stated.source()
	if requested != "" {
		r.VersionSource = "-kafka"
	}
	return r.setVersion(cmp.Or(requested, stated.value, string(log.V42)))
}

// setVersion selects the rules of a release, or the oldest modelled ones for an earlier release.
func (r *Result) setVersion(version string) error {
	unsupported := fmt.Errorf("-kafka %s: unsupported version; expected Apache Kafka 0.11 to %s "+
		"or Confluent Platform 5 to 8, as in 3.7.1 or 7.6.0-ccs", version, log.VTrunk)
	m := versionPattern.FindStringSubmatch(strings.ToLower(strings.TrimSpace(version)))
	if m == nil {
		return unsupported
	}
	var numbers [3]int
	for i := range numbers {
		numbers[i], _ = strconv.Atoi("0" + m[i+1]) // the pattern admits only short numbers
	}
	major, minor, patch := numbers[0], numbers[1], numbers[2]
	confluent := major >= 5
	if confluent { // 7.x is Kafka 3.x and 8.x is 4.x; the patch numbers are unrelated
		major, patch = major-4, 0
	}
	modelled := log.Version(fmt.Sprintf("%d.%d", major, minor))
	older := major < 3 || major == 3 && minor < 9
	if older {
		modelled = log.V39
	}
	rules, ok := log.RulesOf(modelled)
	switch {
	case !ok || major == 0 && minor < 11:
		return unsupported
	case older || confluent:
		r.note(NoteVersion, version, string(modelled))
	case modelled == log.V39 && patch >= 2:
		rules.EmptyLast = log.EmptyLastOfRound // the backport of KAFKA-17076
	case (modelled == log.V42 || modelled == log.V43) && patch >= 2:
		rules.RecordSizeLimit = true // also a backport
	}
	r.Config.Rules = rules
	return nil
}

// tooNew tells whether a topic setting is one that only later versions have.
func (r *Result) tooNew(key string) bool {
	return slices.Contains(newest.Keys(), key) && !slices.Contains(r.Config.Rules.Keys(), key)
}

// applyNew uses a setting that the assumed version lacks, since it shows that the broker is newer.
func (r *Result) applyNew(key, value string, e *entry) error {
	newer := r.Config
	newer.Rules = newest
	newer, err := newer.With(key, value)
	if err != nil {
		return err
	}
	newer.Rules = r.Config.Rules
	newer.Rules.RecordSizeLimit = newer.Rules.RecordSizeLimit || key == keyMaxDecompressed
	r.Config = newer
	r.note(NoteNewSetting, e.file, e.key)
	return nil
}
