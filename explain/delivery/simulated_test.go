package delivery

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/core/why"
	"highwater/explain/forecast"
	"highwater/sim"
	"highwater/sim/line"
	"highwater/sim/world"
)

// drawnValues has what people set. A dash leaves the default.
var drawnValues = []struct{ name, values string }{
	{Client, "- - " + strings.Join(javaClients, " ")},
	{Acks, "- all 1 0"},
	{Idempotence, "- true false"},
	{Retries, "- 0 1 3 5 10 10000000"},
	{InFlight, "- 1 2 5 10"},
	{RequestTimeout, "- 500 1000 5000 60000 400000"},
	{DeliveryTimeout, "- 1000 5000 30000 300000 24d"},
	{Backoff, "- 50 500 1000 5000"},
	{BackoffMax, "- 200 10000"},
	{ReconnectMax, "- 5000"},
	{Linger, "- 0 100 1000"},
	{BatchSize, "- 0"},
}

// drawSettings leaves out each value with which the client would not start.
func drawSettings(t *rapid.T) (s Settings) {
	for _, d := range drawnValues {
		text := rapid.SampledFrom(strings.Fields(d.values)).Draw(t, d.name)
		next, err := s.With([]forecast.Entry{{Name: d.name, Text: strings.TrimPrefix(text, "-")}})
		require.NoError(t, err)
		if _, refused := next.Config(); refused == nil {
			s = next
		}
	}
	return s
}

// forConfigs checks two configs in each case, which makes 200 in the full suite.
func forConfigs(t *testing.T, check func(*rapid.T, Settings)) {
	rapid.Check(t, func(t *rapid.T) {
		check(t, drawSettings(t))
		check(t, drawSettings(t))
	})
}

type history struct {
	t rapid.TB
	sim.Run
	// forgotten is set once a leader has refused a batch as older than those that it remembers.
	forgotten bool
}

// begin has a producer whose first record is written.
func begin(t *rapid.T, s Settings, topic string) *history {
	c, err := s.Config()
	require.NoError(t, err)
	command := "producer shop"
	for _, f := range fields {
		if value, ok := c.Get(f.Name); ok {
			command += " " + f.Name + "=" + value
		}
	}
	h := &history{t: t, Run: sim.Run{W: world.New()}}
	h.do(fmt.Sprint("cluster brokers=3 latency=5ms seed=", rapid.IntRange(1, 999).Draw(t, "seed")),
		"topic orders "+topic, command, "produce shop orders count=1", "wait 10s")
	require.Zero(t, h.W.Outcome().Failed)
	return h
}

// try reports the simulator's objection, such as that there is no message to drop.
func (h *history) try(text string) error {
	parsed, err := line.Parse(text)
	require.NoError(h.t, err)
	c, err := parsed.Command()
	require.NoError(h.t, err)
	step, err := sim.Do(&h.Run, c)
	if err != nil {
		return err
	}
	h.t.Log(text)
	for more := true; more; {
		for _, e := range step.Events {
			h.forgotten = h.forgotten || e.Why == why.SequenceBehind
		}
		step, more = sim.Next(&h.Run)
	}
	return nil
}

func (h *history) do(commands ...string) {
	for _, text := range commands {
		require.NoError(h.t, h.try(text), text)
	}
}

// In a fault and its repair, B is a broker.
var faults = []struct{ begin, end string }{
	{"disconnect shop B", ""}, {"drop-response shop", ""}, {"drop last", ""},
	{"kill B", "start B"}, {"stop B", "start B"}, {"elect orders next", ""},
	{"split brokers=(B)", "split brokers=()"}, {"suspend B", "resume B"},
	{"cut shop B", "heal shop B"}, {"isr b2 out; isr b3 out", "isr b2 in; isr b3 in"},
	{"delay last by=2s", ""}, {"delay last by=35s", ""}, {"stall shop B for=7s", ""},
}

func TestWhatCannotHappenNeverDoesUnderRandomFaults(t *testing.T) {
	waits := rapid.SampledFrom([]string{"1ms", "7ms", "17ms", "150ms", "2s", "12s", "40s"})
	forConfigs(t, func(t *rapid.T, s Settings) {
		h := begin(t, s, "assignment=(b1:b2:b3) min.insync.replicas=2")
		write := func() {
			h.do("send shop orders count=3 every=2ms", "wait "+waits.Draw(t, "wait"))
			h.requireNothingImpossible(s)
		}
		for range 8 {
			fault := rapid.SampledFrom(faults).Draw(t, "fault")
			broker := rapid.SampledFrom([]string{"b1", "b2", "b3"}).Draw(t, "broker")
			for _, commands := range []string{fault.begin, fault.end} {
				write()
				for text := range strings.SplitSeq(commands, "; ") {
					if text != "" && h.try(strings.ReplaceAll(text, "B", broker)) != nil {
						t.Log("does not apply:", text)
					}
				}
			}
		}
		h.do("wait 1m")
		h.requireNothingImpossible(s)
	})
}

func (h *history) requireNothingImpossible(s Settings) {
	o := h.W.Outcome()
	damage := map[Kind]int64{Loss: o.Lost, Duplicate: o.Duplicated, Reorder: o.Reordered}
	for _, v := range s.Answer().Verdicts {
		if v.Risk == Cannot && (!v.HasExceptions || o.Failed == 0 && !h.forgotten) {
			require.Zero(h.t, damage[v.Kind], v.Kind)
		}
	}
}

// A snapshot of the producers' state has only the last batch of each.
func TestAnIdempotentProducerDuplicatesWhatARestartedBrokerHasForgotten(t *testing.T) {
	h := &history{t: t, Run: sim.Run{W: world.New()}}
	h.do("cluster brokers=3 latency=5ms", "topic orders assignment=(b1:b2:b3)",
		"producer shop batch.size=0", "produce shop orders count=1",
		"drop-response shop b1", "send shop orders count=5", "wait 1s",
		"stop b2", "wait 3s", "start b2", "wait 10s", "elect orders next", "wait 1m")
	require.True(t, h.forgotten)
	require.Zero(t, h.W.Outcome().Failed)
	require.Positive(t, h.W.Outcome().Duplicated)
}

func TestTheSceneOfAVerdictShowsTheDamageOnlyIfItCanHappen(t *testing.T) {
	text, err := fs.ReadFile(assets.Lessons(), Lesson+".lesson")
	require.NoError(t, err)
	l, err := lesson.Parse(Lesson, text)
	require.NoError(t, err)
	// Each scene has its last stop, and the facts that hold there after the damage.
	damages := map[string]struct{ stop, facts string }{
		"loss":      {"failed-over", "total.lost=1"},
		"duplicate": {"retried", "payments-0.copies.bob=3"},
		"reorder":   {"resent", "shipments-0.value.carol=paid shipments-0.copies.carol=3"},
		"late":      {"arrived", "deliveries-0.value.alice=paid deliveries-0.copies.alice=3|4"},
	}
	forConfigs(t, func(t *rapid.T, s Settings) {
		a := s.Answer()
		require.Empty(t, a.Main.Scene.Changed)
		var own []lesson.Setting
		for _, p := range a.Main.Scene.Params {
			own = append(own, lesson.Setting{Name: p.Name, Value: p.Text})
		}
		run, err := l.Play("", own)
		require.NoError(t, err, own)
		for _, v := range a.Verdicts[:3] {
			d := damages[v.Scene.Stop]
			i := slices.IndexFunc(run.Stops, func(s lesson.Stop) bool { return s.ID == d.stop })
			damaged := holds(t, run.Timeline.World(run.Stops[i].Step), d.facts)
			require.Equal(t, v.Risk != Cannot, damaged, "%s: %v", d.facts, own)
		}
	})
}

func holds(t *rapid.T, w *world.World, facts string) bool {
	for fact := range strings.FieldsSeq(facts) {
		name, wanted, _ := strings.Cut(fact, "=")
		value, err := lesson.Fact(w, name)
		require.NoError(t, err)
		if !slices.Contains(strings.Split(wanted, "|"), value) {
			return false
		}
	}
	return true
}

func TestTheStatedOutageIsSurvived(t *testing.T) {
	const startup = 100 // milliseconds until a started broker leads again
	forConfigs(t, func(t *rapid.T, s Settings) {
		a := s.Answer()
		length := min(a.Survives, 7*minute)
		if length == 0 {
			return
		}
		topic := "assignment=(b1:b2) min.insync.replicas=2"
		fault, repair := "isr b2 out", "isr b2 in"
		if a.Verdicts[0].Risk == Can || rapid.Bool().Draw(t, "down") { // acks=1 ignores the ISR
			// A broker registers again only when its old session has ended.
			topic, fault, repair = "assignment=(b1)", "stop b1; wait 9s", "start b1"
			length -= startup
		}
		h := begin(t, s, topic)
		h.do(strings.Split(fault, "; ")...)
		h.do("send shop orders count=3", fmt.Sprintf("wait %dms", max(length, 1)))
		h.do(repair, "wait 1m")
		require.EqualValues(t, 4, h.W.Outcome().Acknowledged)
	})
}
