package wire

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/assets"
	"highwater/viz/i18n"
	"highwater/viz/view"
)

// sends makes calls of send from "a b c".
func sends(list string) []view.Send {
	var out []view.Send
	for _, s := range strings.Fields(list) {
		out = append(out, view.Send{Client: 101, Record: view.SentRecord{Value: s, NoKey: true}})
	}
	return out
}

func reads(list string) []view.SentRecord {
	var out []view.SentRecord
	for _, s := range strings.Fields(list) {
		out = append(out, view.SentRecord{Value: s, NoKey: true})
	}
	return out
}

// TestJudgement: the word on an order comes from what was sent and what is read, and from nothing
// else.
func TestJudgement(t *testing.T) {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	in := &view.Input{
		Texts:    texts,
		Lang:     i18n.EN,
		Overview: &view.Overview{Deliveries: &view.Deliveries{}},
	}
	for _, c := range []struct{ sent, read, want string }{
		{"a b c", "", "nothing to read yet"},
		{"a b c", "a b c", "order preserved"},
		{"a b c", "a b", "order preserved"},
		{"a b c", "a b b c", "duplicate: b"},
		{"a b c", "a c b", "c before b"},
		{"a b c d", "a c d b", "c before b"},
		{"a b c", "a c", "missing: b"},
		{"a b b", "a b b", "b: send was called twice"},
		{"a a b b", "a a b b", "a, b: send was called twice"},
		{"a b c d", "d", "missing: a, b, c"},
		{"a b c", "a c b b", "duplicate: b; c before b"},
		{"a b b c", "a b c", "missing: b"},
		{"a b", "a x b", "order preserved"},
	} {
		v := compareOrder(sends(c.sent), reads(c.read))
		word, _ := v.word(in)
		require.Equal(t, c.want, word, "sent %s, read %s", c.sent, c.read)
		require.Len(t, v.cells, len(strings.Fields(c.read)))
	}
}

// TestJudgementOfAnyOrder: order is preserved exactly if the log has the sends in order without
// a hole, and every record that is too much is found.
func TestJudgementOfAnyOrder(t *testing.T) {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	in := &view.Input{
		Texts:    texts,
		Lang:     i18n.EN,
		Overview: &view.Overview{Deliveries: &view.Deliveries{}},
	}
	rapid.Check(t, func(rt *rapid.T) {
		sent := "a b c d e"
		n := rapid.IntRange(1, 7).Draw(rt, "n")
		var list []string
		for range n {
			list = append(list, rapid.SampledFrom(strings.Fields(sent)).Draw(rt, "r"))
		}
		v := compareOrder(sends(sent), reads(strings.Join(list, " ")))
		word, _ := v.word(in)
		require.Equal(rt, strings.HasPrefix(sent, strings.Join(list, " ")),
			word == "order preserved", "%v: %s", list, word)
		seen := map[string]bool{}
		twice := 0
		for _, s := range list {
			if seen[s] {
				twice++
			}
			seen[s] = true
		}
		require.Len(rt, v.twice, twice)
	})
}
