//go:build full

package verbs_test

import (
	"math/rand/v2"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/text/i18n"
	"highwater/viz/app/actionstest"
)

// TestSentencesOfRandomMenuActions checks that a sentence is true, has the same facts in both
// languages, and stays as it is when the history grows.
func TestSentencesOfRandomMenuActions(t *testing.T) {
	const histories, length = 24, 40
	patterns, matched := map[string]*regexp.Regexp{}, map[string]bool{}
	for claim := range claims {
		patterns[claim] = regexp.MustCompile(claim)
	}
	for seed := range uint64(histories) {
		h, random, told := newHistory(t), rand.New(rand.NewPCG(seed, 0)), map[int]string{}
		for _, command := range []string{"cluster brokers=3 latency=100ms mirror.version=1",
			"topic orders replicas=3 cleanup.policy=compact,delete", "producer app",
			"producer bank transactional.id=bank", "produce app orders records=(alice=1, bob=2)",
			"consumer bill orders group=billing", "traffic app orders"} {
			h.do(command)
		}
		for range length {
			require.NoError(t, h.RunClock(api.Span(1+random.IntN(3000))*api.Millisecond))
			before, command := h.World().Clone(), actionstest.Random(h.World(), random)
			n := h.do(command)
			english, hint := h.narrator(i18n.EN).Sentence(n)
			russian, russianHint := h.narrator(i18n.RU).Sentence(n)
			t.Logf("%s\n%s %s\n%s %s", command, english, hint, russian, russianHint)
			require.NotRegexp(t, unfilled, english+hint+russian+russianHint)
			require.Regexp(t, `^[^a-z].*\.$`, english)
			require.ElementsMatch(t, factsOf(english), factsOf(russian))
			for claim, pattern := range patterns {
				if m := pattern.FindStringSubmatch(english); m != nil {
					require.True(t, claims[claim](state{h.World(), before}, m), english)
					matched[claim] = true
				}
			}
			told[n] = english
		}
		for n, first := range told {
			later, _ := h.narrator(i18n.EN).Sentence(n)
			require.Equal(t, first, later)
		}
	}
	for claim := range claims {
		assert.True(t, matched[claim], "no sentence matched %s", claim)
	}
}
