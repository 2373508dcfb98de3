//go:build full

package levels

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/ending"
	"highwater/book/lesson"
	"highwater/sim/line"
	"highwater/tests/support/suite"
	"highwater/text/i18n"
)

// readBack returns the settings in the text of a block.
func readBack(t *testing.T, text string) (settings []string) {
	var keys []string
	for row := range strings.SplitSeq(text, "\n") {
		if match := property.FindStringSubmatch(row); match != nil {
			require.NotContains(t, keys, match[1], text)
			keys, settings = append(keys, match[1]), append(settings, match[1]+"="+match[2])
		} else {
			require.Regexp(t, `^(# |$)`, row)
		}
	}
	return settings
}

// withCopiedSettings replaces all Kafka's settings in a command with those of its owner's block.
func withCopiedSettings(t *testing.T, command string, blocks []ending.Block) string {
	words := strings.Fields(command)
	scope, name := words[0], words[1]
	if scope == "cluster" {
		scope, name = "broker", ""
	}
	var copied []string
	for _, block := range blocks {
		if block.Scope == scope && block.Name == name {
			copied = readBack(t, block.Text)
		}
	}
	verb, _ := line.Find(words[0])
	replaced := []string{"group"}
	if strings.Contains(strings.Join(copied, " "), "replication.factor=") {
		replaced = append(replaced, "assignment", "replicas")
	}
	words = slices.DeleteFunc(words, func(word string) bool {
		key, _, hasValue := strings.Cut(word, "=")
		isOwn := slices.ContainsFunc(verb.Args, func(s line.Spec) bool { return s.Name == key })
		return hasValue && (!isOwn || slices.Contains(replaced, key))
	})
	if strings.Contains(command, " commit=") { // in the simulator, that turns auto commit off
		require.Contains(t, copied, "enable.auto.commit=false")
	}
	text := strings.Join(append(words, copied...), " ")
	return strings.NewReplacer(" replication.factor=", " replicas=", " group.id=", " group=").
		Replace(text)
}

// overDefaults plays a trial in a world that has only the settings of some blocks.
func (c trial) overDefaults(t *testing.T, blocks []ending.Block) trial {
	level := *c.level
	level.Blocks = slices.DeleteFunc(slices.Clone(level.Blocks), func(b lesson.Block) bool {
		return slices.Contains([]string{"configs", "alter", "configure"}, b.Verb)
	})
	for i, b := range level.Blocks {
		if slices.Contains([]string{"cluster", "topic", "producer", "consumer"}, b.Verb) {
			level.Blocks[i].Text = withCopiedSettings(t, b.Text, blocks)
		}
	}
	round := c.run.Round()
	run, err := level.Play(c.run.Variant.ID, round.Settings(round.Design))
	require.NoError(t, err, c.String())
	c.run = run
	return c
}

// copier gives the blocks that a reader copies. It plays each level's accidents only once.
type copier struct {
	texts *i18n.Texts
	parts map[*lesson.Lesson][]*ending.Part
}

func newCopier(t *testing.T) copier {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	return copier{texts: texts, parts: map[*lesson.Lesson][]*ending.Part{}}
}

func (p copier) blocks(t *testing.T, c trial, lang string) []ending.Block {
	if p.parts[c.level] == nil {
		parts, err := ending.Parts([]*lesson.Lesson{c.level})
		require.NoError(t, err)
		p.parts[c.level] = parts
	}
	try := c.run.Variant.ID + "~" + strings.Join(c.run.Round().Design, "~")
	for _, part := range p.parts[c.level] {
		if design := part.Choose(ending.Tries(c.level.ID, try)); design != nil {
			summary, err := part.Summarize(design, p.texts, lang)
			require.NoError(t, err)
			return summary.Configs
		}
	}
	require.FailNow(t, "the ending lacks a design", c.String())
	return nil
}

// attack tells what breaks the promise, if anything does. Kafka's default timeouts can outlast a
// search's aftermath, so random games with a longer one come first.
func (c trial) attack(t *testing.T) string {
	const games, largeSearch = 10, 5000
	for seed := range games {
		if items, isBroken := c.randomAccident(t, seed); isBroken {
			return fmt.Sprint(items)
		}
	}
	promise := *c.promise
	if c.verdict.Attacks > largeSearch && !suite.AllCombinations() {
		promise.Steps--
	}
	c.promise = &promise
	return strings.Join(c.search(t, 0).Accident, " ")
}

func TestEachWinnersCopiedTextWinsOverKafkasDefaults(t *testing.T) {
	copier := newCopier(t)
	winners := slices.DeleteFunc(allTrials(t), func(c trial) bool { return !c.isWinner() })
	require.NotEmpty(t, winners)
	for _, c := range winners {
		copied := c.overDefaults(t, copier.blocks(t, c, "en"))
		assert.Empty(t, copied.run.Failed, c.String())
		assert.Empty(t, copied.attack(t), c.String())
	}
}

func TestEveryDesignsCopiedTextStartsAndSetsNoKeyTwice(t *testing.T) {
	copier := newCopier(t)
	for _, c := range allTrials(t) {
		if c.run != nil && c.promise == &c.run.Round().Promises[0] {
			assert.Empty(t, c.overDefaults(t, copier.blocks(t, c, "ru")).run.Failed, c.String())
		}
	}
}

func TestACopiedTextLosesIfItsLevelOmitsWhatTheWinNeeds(t *testing.T) {
	copier := newCopier(t)
	for _, row := range []struct{ level, round, omission string }{
		{"level-erasure", "timer", " add=(max.compaction.lag.ms=3600000)"},
		{"level-erasure", "timer", " add=(cleanup.policy=compact)"},
		{"level-bills", "both", ", group.instance.id=billing"},
	} {
		text, err := fs.ReadFile(assets.Lessons(), row.level+".lesson")
		require.NoError(t, err)
		level, err := lesson.Parse(row.level,
			[]byte(strings.Replace(string(text), row.omission, "", 1)))
		require.NoError(t, err)
		isBeaten := func(c trial) bool {
			return c.isWinner() && c.overDefaults(t, copier.blocks(t, c, "en")).attack(t) != ""
		}
		assert.True(t, slices.ContainsFunc(trialsOf(t, level, row.round), isBeaten), row.omission)
	}
}
