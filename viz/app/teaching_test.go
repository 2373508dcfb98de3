//go:build full

package app

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// producerLessons are the lessons on producers.
var producerLessons = [...]string{"lost-response", "reorder", "idempotence", "first-sequence",
	"five-in-flight", "beyond-idempotence"}

// stageOf is what a figure shows on its stage within a box, op by op, without anything around it.
func stageOf(s *Session, within draw.Box) []string {
	f := s.Frame(1000, 640)
	var out []string
	for i := range f.Ops {
		o := &f.Ops[i]
		if b := o.Box(); within.Holds(b, 1) && !b.Empty() {
			out = append(out, fmt.Sprint(o.Kind, o.X, o.Y, o.W, o.H, o.Text, o.Fill, o.Edge))
		}
	}
	return out
}

var everything = draw.B(0, 0, 1000, 640)

// stageSession shows nothing but the stage.
func stageSession(t *testing.T, lines ...string) *Session {
	s := open(t, Options{Lang: "en", Chrome: Canvas, UI: "figure", Motion: "none"})
	do(t, s, lines...)
	return s
}

// TestAProducerCannotTellWhatIsLost: whether the request is lost or the response, the card of the
// client holds the same, and the rest of the stage differs.
func TestAProducerCannotTellWhatIsLost(t *testing.T) {
	for _, variant := range []string{"plain", "idempotent"} {
		for _, stop := range []string{"lost", "guess"} {
			var cards, stages [2][]string
			for i, moment := range []string{"3ms", "17ms"} {
				s := stageSession(t, "lesson lost-response", "variant "+variant,
					"set moment="+moment, "seek stop="+stop)
				cards[i] = saidUnder(s, "shop", draw.RoleClient, draw.RoleRecord, draw.RoleMarker,
					draw.RoleBar)
				stages[i] = stageOf(s, everything)
			}
			require.NotEmpty(t, cards[0])
			require.Equal(t, cards[0], cards[1], "%s at %s", variant, stop)
			require.NotEqual(t, stages[0], stages[1], "%s at %s", variant, stop)
		}
	}
}

// TestTheStageKeepsTheAnswerToItself: the picture beside a question says the same, whatever the
// right answer is.
func TestTheStageKeepsTheAnswerToItself(t *testing.T) {
	for _, c := range []struct {
		lesson, stop string
		other        []string
	}{
		{"failback", "guess-fate", []string{"set way=b-to-a", "set way=a-to-b"}},
		{"first-sequence", "guess", []string{"variant older", "variant newer"}},
	} {
		var first []string
		for _, line := range c.other {
			s := stageSession(t, "lesson "+c.lesson, line, "seek stop="+c.stop)
			now := saidUnder(s, "", draw.RoleBroker, draw.RoleRecord, draw.RoleMarker, draw.RoleMessage,
				draw.RoleOutcome)
			require.NotEmpty(t, now)
			if first == nil {
				first = now
			}
			require.Equal(t, first, now, "%s, %s", c.lesson, line)
		}
	}
}

// TestEveryStopShowsSomethingNew: between two stops of a lesson on producers the eye learns
// something. A question may ask about the picture that is there, and the end is the reader's.
func TestEveryStopShowsSomethingNew(t *testing.T) {
	for _, lesson := range producerLessons {
		s := stageSession(t, "lesson "+lesson)
		var last []string
		for i, st := range s.run().Stops {
			do(t, s, "seek stop="+st.ID)
			now := stageOf(s, everything)
			if i > 0 && st.Ask == nil && !st.Sandbox && st.ID != "production" { // advice only
				require.NotEqual(t, strings.Join(last, "\n"), strings.Join(now, "\n"),
					"%s at %s", lesson, st.ID)
			}
			last = now
		}
	}
}

// TestTheLastRowCanRead: on a large screen no words on the stage are below 15 points, but for what
// stands in the cells of records, which shrinks with them.
func TestTheLastRowCanRead(t *testing.T) {
	for _, lesson := range producerLessons {
		for _, lang := range []string{"en", "ru"} {
			s := stageSession(t, "lang "+lang, "lesson "+lesson)
			for _, st := range s.run().Stops {
				do(t, s, "seek stop="+st.ID)
				f := s.Frame(1440, 640)
				for i := range f.Ops {
					o := &f.Ops[i]
					cell := slices.ContainsFunc(f.Hits, func(h draw.Hit) bool {
						return h.Box.Holds(o.Box(), 1) && strings.Contains(h.Line, "/b")
					})
					if o.Kind == draw.KindText && !cell && !strings.HasPrefix(o.Text, "#") {
						assert.GreaterOrEqual(t, o.Px, float32(15), "%s at %s: %s", lesson,
							st.ID, o.Text)
					}
				}
			}
		}
	}
}

// TestTheButtonSendsNewEvents: "send one more record" never sends what was sent before, however
// quickly it is pressed again, so that nobody is told of a copy that he did not make.
func TestTheButtonSendsNewEvents(t *testing.T) {
	for _, motion := range []string{"full", "none"} {
		s := open(t, Options{Lang: "en"})
		do(t, s, "lesson lost-response", "variant idempotent", "motion "+motion, "seek stop=free")
		sent := map[string]bool{}
		for range 3 {
			do(t, s, "menu *")
			for _, c := range s.Status().Menu.Items {
				if c.ID == "send" {
					require.False(t, sent[c.Line], c.Line)
					sent[c.Line] = true
					do(t, s, c.Line)
				}
			}
		}
		require.Len(t, sent, 3, motion)
	}
}
