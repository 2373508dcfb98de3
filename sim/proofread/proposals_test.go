package proofread_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim/line"
	"highwater/sim/proofread"
	"highwater/sim/trace"
	"highwater/text/amount"
)

// firstMistake plays commands up to the first that is refused.
func firstMistake(t *testing.T, commands []string) proofread.Mistake {
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for i, command := range commands {
		if err := p.Do(command, trace.StepsMax); err != nil {
			return proofread.Mistake{Commands: commands, At: i, World: p.World(), Err: err}
		}
	}
	require.FailNow(t, "no command is refused", "%q", commands)
	return proofread.Mistake{}
}

// proposalsFor prints all guesses for each line's mistake with their costs, whether they work or
// not. A change of an earlier line begins with that line's number.
func proposalsFor(t *testing.T, beginning, lines string) string {
	var out strings.Builder
	for draft := range strings.SplitSeq(lines, "\n") {
		fmt.Fprintln(&out, draft)
		m := firstMistake(t, strings.Split(beginning+strings.ReplaceAll(draft, " / ", "\n"), "\n"))
		for _, p := range proofread.Proposals(m) {
			var changes []string
			for _, c := range p.Changes {
				text := strings.Join(c.Commands, " / ")
				if c.At != m.At {
					text = fmt.Sprintf("line %d: %s", c.At+1, text)
				}
				changes = append(changes, text)
			}
			fmt.Fprintf(&out, "    %d: %s\n", p.Cost, strings.Join(changes, " & "))
		}
	}
	return out.String()
}

func TestTheFirstClusterHasTheSeedAndTheLatencyOfAll(t *testing.T) {
	const command = "cluster seed=2 latency=5ms"
	l, err := line.Parse(command)
	require.NoError(t, err)
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	assert.Empty(t, proofread.Ignored(p.World(), l), "it is the first")
	require.NoError(t, p.Do(command, trace.StepsMax))
	assert.Empty(t, proofread.Ignored(p.World(), l), "it repeats those of the first")
}

func TestATextHasBothLanguages(t *testing.T) {
	text := proofread.Text{EN: "One.", RU: "Раз."}.And(proofread.Text{EN: "Two.", RU: "Два."})
	assert.Equal(t, "One. Two.", text.In(amount.EN))
	assert.Equal(t, "Раз. Два.", text.In(amount.RU))
}

func TestAQuotedWordIsCutAfterFortyLetters(t *testing.T) {
	forty := strings.Repeat("я", 40)
	for word, want := range map[string]string{forty: forty, forty + "я": forty + "…"} {
		remark := proofread.Explain(word, &line.Error{Key: line.ErrUnknownVerb}, []string{"wait"})
		assert.Equal(t, "A history has no command `"+want+"`.", remark.Text.EN)
	}
}

func TestACauseGetsAFullStopOnlyBeforeAFurtherSentence(t *testing.T) {
	for _, row := range []struct{ cause, text, want string }{
		{cause: "no topic", want: "no topic"},
		{cause: "no topic", text: "Make one.", want: "no topic. Make one."},
		{cause: "did you mean t?", text: "Try it.", want: "did you mean t? Try it."},
	} {
		assert.Equal(t, row.want, proofread.Join(errors.New(row.cause), error.Error, row.text))
	}
}
