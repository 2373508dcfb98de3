package symptom

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/forecast"
	"highwater/ops/causescene"
	"highwater/ops/pasted"
	"highwater/text/amount"
	"highwater/viz/form"
)

var allKinds = []form.Values{form.TopicValues{}, form.Producer{}, Consumer, Replication,
	form.MirrorValues{}}

// variedSetups has each form with every choice of each field, with some numbers, and with the pairs
// of values that a cause needs.
func variedSetups(t *testing.T) (setups []form.Setup) {
	for _, values := range allKinds {
		for _, f := range values.Answer(amount.EN).Fields {
			for _, text := range slices.Concat(f.Choices, []string{"-1", "0", "1"}) {
				entries := []forecast.Entry{{Name: f.Name, Text: text}}
				if setup, err := (form.Setup{Values: values}).With(entries); err == nil {
					setups = append(setups, setup)
				}
			}
		}
	}
	return append(setups, setupOf(t, Replication, copies("2", "2")),
		setupOf(t, Replication, copies("2", "3")),
		setupOf(t, Consumer, "client:Spring,ack-mode:manual"),
		setupOf(t, form.TopicValues{}, "remote.storage.enable:true,offsets.retention.minutes:1"),
		setupOf(t, form.TopicValues{}, "cleanup.policy:compact,log.cleaner.enable:false,"+
			"min.compaction.lag.ms:1"),
		setupOf(t, form.Producer{}, "retries:1,max.in.flight.requests.per.connection:1"))
}

func TestEveryCauseIsReachedAndWordedInFull(t *testing.T) {
	unfilled, reached := regexp.MustCompile(`[{}]|symptoms\.`), map[string]bool{}
	for _, setup := range variedSetups(t) {
		c := Case{Pasted: []form.Setup{setup}}
		for _, s := range listOf(setup, amount.EN).symptoms {
			for _, key := range slices.Concat(s.causes, s.possible) {
				require.Contains(t, causes(), key)
				if !slices.Contains(c.Causes(s.key), key) {
					continue
				}
				reached[key] = true
				for _, lang := range []amount.Lang{amount.EN, amount.RU} {
					a, d, _ := c.Diagnose(s.key, key, lang)
					assert.NotRegexp(t, unfilled,
						strings.Join([]string{a.Title, a.Headline, a.Explanation, d.Check}, " "))
					assert.Regexp(t, `^(If|Если) [^{}]+\.$`, a.Conditions, key)
					if d.Remedy != nil {
						assert.NotRegexp(t, unfilled, d.Remedy.Lines[0])
					}
				}
			}
		}
	}
	assert.ElementsMatch(t, slices.Collect(maps.Keys(causes())), slices.Collect(maps.Keys(reached)))
}

func TestATitleIsShortAndTellsItsCauseFromAllOthers(t *testing.T) {
	const wordsMax = 13
	for _, lang := range []amount.Lang{amount.EN, amount.RU} {
		owners := map[string]string{}
		for _, cause := range causes() {
			title := newList(lang).label(cause.like + ".title")
			assert.LessOrEqual(t, len(strings.Fields(title)), wordsMax, title)
			assert.Contains(t, []string{"", cause.like}, owners[title], title)
			owners[title] = cause.like
		}
	}
}

func TestScenesAndMessagesExistAndEverySceneHasACause(t *testing.T) {
	var kinds, used []string
	for _, kind := range pasted.Kinds() {
		kinds = append(kinds, kind.Key)
	}
	for key, cause := range causes() {
		assert.Subset(t, kinds, cause.messages, key)
		used = append(used, cause.scenes...)
	}
	var names []string
	for _, scene := range causescene.All {
		names = append(names, scene.Name)
	}
	assert.ElementsMatch(t, names, slices.Compact(slices.Sorted(slices.Values(used))))
}

func TestACheckOnlyReads(t *testing.T) {
	reads := regexp.MustCompile(`^(ls|du|grep|highwater (why|compare|explain)|` +
		`kafka-(dump-log|get-offsets|broker-api-versions)\.sh|` +
		`kafka-[a-z-]+\.sh --bootstrap-server \S+ (--describe|--list|describe\S*|find-hanging))( |$)`)
	for key, cause := range causes() {
		if cause.command == "" {
			continue
		}
		for command := range strings.SplitSeq(cause.command, " | ") {
			assert.Regexp(t, reads, command, key)
			assert.NotRegexp(t, `[;>&]|--(alter|delete|execute|reset)`, command, key)
		}
	}
}

// A healthy broker's log has such messages too, about its start and about other topics.
func TestACheckReadsOnlyTheTopicsLinesOfABrokersLog(t *testing.T) {
	for key, line := range map[string]string{
		"size-wins":     "[UnifiedLog partition=%s-0, dir=/d] Deleting segment",
		"acks-leader":   "[UnifiedLog partition=%s-0, dir=/d] Truncating to offset 4",
		"recovering":    "[LogLoader partition=%s-12, dir=/d] Recovering unflushed segment 0.",
		"follower-slow": "[Partition %s-0 broker=1] Shrinking ISR from 1,2 to 1.",
		"unclean-on":    "UNCLEAN partition change for %s-0 with topic ID",
	} {
		quoted := strings.Split(causes()[key].command, "'")
		require.Len(t, quoted, 3, key)
		assert.Regexp(t, quoted[1], fmt.Sprintf(line, "TOPIC"))
		assert.NotRegexp(t, quoted[1], fmt.Sprintf(line, "old-TOPIC"))
	}
}

func TestEverySymptomIsFoundByItsTitleInBothLanguages(t *testing.T) {
	offered := map[string]bool{}
	for _, setup := range variedSetups(t) {
		for _, lang := range []amount.Lang{amount.EN, amount.RU} {
			for _, s := range Of(setup, lang) {
				if offered[fmt.Sprint(s.ID, lang)] {
					continue
				}
				offered[fmt.Sprint(s.ID, lang)] = true
				c := Case{Pasted: []form.Setup{setup}}
				assert.Contains(t, c.Closest(Hear([]string{s.Title})), s.ID, s.Title)
			}
		}
	}
	for _, key := range symptomIndex().terms.keys {
		assert.True(t, offered[fmt.Sprint(key, amount.EN)], "%s is no symptom", key)
	}
}

func TestAMistakeInTheCausesNamesItsLine(t *testing.T) {
	for _, file := range []string{"cause a\n  check: none", "cause a\ncause a", "\nscene: b"} {
		_, err := readCauses(file)
		assert.ErrorContains(t, err, "causes.txt:2:", file)
	}
}
