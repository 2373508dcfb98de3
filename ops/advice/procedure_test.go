package advice

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/text/amount"
	"highwater/viz/font"
)

func TestEveryProcedureIsWordedInBothLanguages(t *testing.T) {
	assert.Empty(t, texts().Check())
	unworded := regexp.MustCompile(`\[[a-z.-]+\.[a-z.-]+\]|\{[a-z-]+\}`)
	for _, p := range Procedures {
		for _, lang := range []amount.Lang{amount.EN, amount.RU} {
			text := strings.Join(Lines(p.In(lang)), "\n")
			assert.NotRegexp(t, unworded, text)
			for _, r := range strings.ReplaceAll(text, "\n", "") {
				assert.True(t, font.Has(font.Sans, r), "%s: no glyph for %q", p.Name, r)
			}
		}
	}
}

func TestATextNamesOnlyItsProceduresVariables(t *testing.T) {
	named := regexp.MustCompile("`([A-Z_]{4,})`")
	for _, p := range Procedures {
		for _, lang := range []amount.Lang{amount.EN, amount.RU} {
			text := strings.Join(Lines(p.In(lang)), "\n")
			for _, found := range named.FindAllStringSubmatch(text, -1) {
				assert.Contains(t, p.Variables(), found[1], p.Name)
			}
		}
	}
}

// Each of these did harm on a real cluster.
func TestACardNamesItsTraps(t *testing.T) {
	for _, c := range []struct{ procedure, words string }{
		{"abort-transaction", "`Describe`.*DENY.*TRANSACTIONAL_ID"},
		{"elect-unclean", "`Leader epochs`.*offset"},
		{"elect-unclean", "(only once|только когда) `Elr`"},
		{"lower-min-isr", "__consumer_offsets.*__transaction_state"},
		{"lower-min-isr", "(clears|очищает) `Elr`"},
		{"reset-offsets", "`auto.offset.reset`.*(next to expire|истекает первым)"},
		{"shorten-retention", "`auto.offset.reset`.*`LAG` (of )?1"},
		{"delete-records", "`auto.offset.reset`.*`delete`.*retention"},
		{"rebuild-in-place", "`Elr`.*`cleaner-offset-checkpoint`"},
		{"small-cluster", "share.coordinator.state.topic.min.isr"},
		{"rebuild-replica", "must not lead|не должна быть лидером"},
	} {
		for _, lang := range []amount.Lang{amount.EN, amount.RU} {
			assert.Regexp(t, c.words, fmt.Sprint(Find(c.procedure).In(lang)))
		}
	}
}

func TestAnExplanationClaimsNoSuccessAndLeadsToKafkasManual(t *testing.T) {
	for _, p := range Procedures {
		for _, lang := range []amount.Lang{amount.EN, amount.RU} {
			card := fmt.Sprint(p.In(lang))
			assert.NotRegexp(t, "worked|skips nothing|получилось|ничего не пропускает", card)
			assert.Equal(t, p.hasSteps(), strings.Contains(card, Release), p.Name)
			assert.Contains(t, fmt.Sprint(p.Links(lang)), ".apache.org/", p.Name)
		}
	}
	assert.Len(t, Find("elect-unclean").Links(amount.EN), 1, "not those of the card that it names")
}

// A login with some ACLs gets no error from these commands, but a part of the truth.
func TestTheCheckOfAccessPrecedesEveryFilteredList(t *testing.T) {
	const filtered = `--list|--all-groups|--un[a-z-]+-partitions|find-hanging|'__\.\*'`
	for _, p := range Procedures {
		for _, step := range slices.Concat(p.Checks, p.Steps, p.Proofs) {
			if step.Key == access.Key {
				break
			}
			assert.NotRegexp(t, filtered, strings.Join(step.Commands, "\n"), p.Name)
		}
	}
}

func TestATerminalGetsEachCommandOnOneLine(t *testing.T) {
	for _, p := range Procedures {
		var lines []string
		for _, line := range Lines(p.In(amount.RU)) {
			lines = append(lines, strings.TrimSpace(line))
		}
		for _, step := range slices.Concat(p.Checks, p.Steps, p.Proofs) {
			assert.Subset(t, lines, step.Commands, p.Name)
		}
	}
}
