package try_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/subject"
	"highwater/viz/app"
	"highwater/viz/app/replay"
)

// withoutHarm has the scenes whose bad outcome harms no record, with what their card says instead.
var withoutHarm = map[string]string{
	"configs/inherit":          "were deleted",
	"configs/override":         "were deleted",
	"first-mirror/lag":         "behind",
	"high-watermark/min-isr":   "a single copy",
	"idempotence/second-click": "written twice",
	"rolling/early":            "rolled",
	"tiers/remote-read":        "remote storage",
}

// unanswered are the scenes whose outcome rests on what no finding covers yet: a read before the
// scene, a weakened rule, a late roll, a second copy of a topic, a fenced producer or foreign data.
var unanswered = []string{"tombstone-calendar/late-reader", "take-a-rule-away/no-exceptions",
	"rolling/late", "pause-resume/maintenance", "cure-lets-a-zombie-in/manual-abort",
	"wrong-address/impostor"}

func TestAsToldHasAHarmExactlyIfTheScenesOwnOutcomeIsBad(t *testing.T) {
	eachScene(t, func(t *testing.T, s *app.Session) {
		values := []string{"pause"}
		if control := s.FigureReport().Control; control != nil {
			values = nil
			for _, position := range control.Positions {
				values = append(values, position.Line)
			}
		}
		_, name, _ := strings.Cut(t.Name(), "/")
		for _, value := range values {
			require.NoError(t, s.Do(app.TryCloseLine))
			require.NoError(t, s.Do(value))
			require.NoError(t, s.Do("again do=(wait 1ms)"))
			scene := s.Tried().Scene()
			card := scene.AsTold()
			said := strings.Join(card.Sentences, " ")
			switch outcome := scene.Outcome(); {
			case outcome.Tone == subject.Good:
				assert.NotEqual(t, "bad", card.Tone, "%s: %s", value, said)
			case outcome.Tone != subject.Bad:
			case slices.Contains(unanswered, name):
				assert.Empty(t, card.Tone, "%s has an answer now: %s", value, said)
			case withoutHarm[name] != "" && card.Tone == "":
				assert.Contains(t, said, withoutHarm[name], value)
			default:
				assert.NotEmpty(t, card.Tone, "%s: %s, but %s", value, outcome.Text, said)
			}
		}
	})
}

func TestTheBookDeclaresNoOffersThatFollowFromTheAnswer(t *testing.T) {
	eachScene(t, func(t *testing.T, s *app.Session) {
		require.NoError(t, s.Do("again do=(wait 1ms)"))
		scene := s.Tried().Scene()
		own := scene.OwnOffers()
		assert.NotEmpty(t, own)
		isNew := func(text string) bool {
			return !slices.ContainsFunc(own,
				func(c replay.Change) bool { return c.Setting.Key+"="+c.Value == text })
		}
		declared := scene.Declared()
		assert.True(t, declared == nil || slices.ContainsFunc(declared, isNew), "try= is needless")
	})
}
