package actor

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/viz/draw"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// moment has at most one outcome, and one object that is selected.
type moment struct {
	outcome  subject.Outcome
	selected string
}

func (moment) Say(key string, args ...any) string { return fmt.Sprint(key, args) }

func (m moment) Selects(object string) bool { return object == m.selected }

func (m moment) OutcomeOf(owners []string) (subject.Outcome, bool) {
	if !slices.Contains(owners, m.outcome.Owner) {
		return subject.Outcome{}, false
	}
	m.outcome.Text = "So it ends"
	return m.outcome, true
}

func (moment) DrawOutcome(ui.Kit, draw.Box, ...string) {}

// worldAfter plays some commands on two brokers, the producer shop and the consumer billing.
func worldAfter(t *testing.T, commands string) *world.World {
	const setup = "cluster brokers=2; topic t replicas=2; producer shop; consumer billing t group=g"
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for command := range strings.SplitSeq(strings.TrimSuffix(setup+"; "+commands, "; "), "; ") {
		require.NoError(t, p.Do(command, trace.StepsMax), command)
	}
	return p.World()
}

var box = draw.B(10, 10, 200, 60)

func drawn(paint func(ui.Kit)) *draw.Frame {
	var frame draw.Frame
	frame.Reset(300, 100, theme.Light().Paper)
	paint(ui.Kit{Pen: draw.On(&frame), T: theme.Light()})
	return &frame
}

func TestTheWorldDecidesAnActorsStateAndTarget(t *testing.T) {
	type builder func(*world.World) Actor
	broker := func(n int32) builder {
		return func(w *world.World) Actor { return Broker(moment{}, w, api.Broker(0, n)) }
	}
	client := func(name string) builder {
		return func(w *world.World) Actor { return Client(moment{}, w, 0, name) }
	}
	site := func(w *world.World) Actor { return Cluster(moment{}, w, 0, "Kafka") }
	awaited := func(w *world.World) Actor { return Consumer(moment{}, w, "audit").Awaited() }
	for _, c := range []struct {
		name, commands string
		build          builder
		down           bool
		object         string
	}{
		{"a running broker", "", broker(1), false, "b1"},
		{"a killed broker", "kill b1", broker(1), true, "b1"},
		{"a suspended broker still has its process", "suspend b1", broker(1), false, "b1"},
		{"a broker that is yet to be added", "", broker(3), false, ""},
		{"a cluster with one running broker", "kill b1", site, false, "cluster:1"},
		{"a cluster with none", "kill b1; kill b2", site, true, "cluster:1"},
		{"a running producer", "", client("shop"), false, "shop"},
		{"a killed producer", "crash shop", client("shop"), true, "shop"},
		{"a running consumer", "", client("billing"), false, "billing"},
		{"a killed consumer", "crash billing", client("billing"), true, "billing"},
		{"a client that is yet to start", "", client("audit"), false, ""},
		{"its place, where it is awaited", "", awaited, true, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			a := c.build(worldAfter(t, c.commands))
			assert.Equal(t, c.down, a.Down())
			frame := drawn(func(k ui.Kit) { a.Draw(k, box, box, func(ui.Kit) {}) })
			hit := frame.HitAt(box.Mid())
			if c.object == "" {
				assert.Nil(t, hit)
			} else if assert.NotNil(t, hit) {
				assert.Equal(t, "select "+c.object, hit.Line)
			}
		})
	}
}

func TestAVerdictColoursTheEdgeBeforeARoleDoes(t *testing.T) {
	light, w := theme.Light(), worldAfter(t, "")
	for _, c := range []struct {
		name           string
		outcome        subject.Outcome
		leads, blocked bool
		edge           draw.RGBA
	}{
		{"a follower", subject.Outcome{}, false, false, light.Wood},
		{"a leader", subject.Outcome{}, true, false, light.Ink},
		{"blocked", subject.Outcome{}, true, true, light.Gone.Edge},
		{"a verdict", subject.Outcome{Owner: "b1", Tone: subject.Good}, true, true,
			light.Live.Edge},
		{"another's", subject.Outcome{Owner: "b2", Tone: subject.Good}, false, false, light.Wood},
		{"a measurement", subject.Outcome{Owner: "b1"}, false, false, light.Wood},
	} {
		a := Broker(moment{outcome: c.outcome}, w, api.Broker(0, 1))
		a.Leads, a.Blocked = c.leads, c.blocked
		frame := drawn(func(k ui.Kit) { a.Draw(k, box, box, func(ui.Kit) {}) })
		assert.Equal(t, c.edge, frame.Ops[0].Edge, c.name)
	}
}

func TestOnlyTheSelectedActorHasARing(t *testing.T) {
	w := worldAfter(t, "")
	for selected, ringed := range map[string]bool{"shop": true, "billing": false} {
		a := Producer(moment{selected: selected}, w, "shop")
		frame := drawn(func(k ui.Kit) { a.Draw(k, box, box, func(ui.Kit) {}) })
		isRing := func(op draw.Op) bool { return op.Edge == theme.Light().Focus }
		assert.Equal(t, ringed, slices.ContainsFunc(frame.Ops, isRing), selected)
	}
}

func TestAStatusTakesThePlaceThatItSharesWithTheRole(t *testing.T) {
	w, first, second := worldAfter(t, ""), draw.B(20, 36, 70, 17), draw.B(20, 53, 70, 17)
	for _, c := range []struct {
		name   string
		line   draw.Box
		status []string
		want   []string
	}{
		{"its own line", second, []string{"waits"}, []string{"shop", "producer", "waits"}},
		{"a shared line", first, []string{"waits"}, []string{"shop", "waits"}},
		{"no status", first, nil, []string{"shop", "producer"}},
		{"a shorter form", first, []string{"waits for the OK", "waits"}, []string{"shop", "waits"}},
		{"two rows", first.Join(second), []string{"waits for the OK"},
			[]string{"shop", "waits for", "the OK"}},
	} {
		card := planner.Card{Client: &planner.Client{Name: "shop", Role: "producer"}, Box: box,
			Name: draw.B(20, 14, 70, 22), Role: first, Lines: []draw.Box{c.line}}
		if c.line != second {
			card.Role = c.line
		}
		status := nodeview.Text{Forms: c.status, Words: theme.Light().Words(theme.Body)}
		shop := Producer(moment{}, w, "shop")
		frame := drawn(func(k ui.Kit) {
			shop.DrawCard(k, &card, []nodeview.Text{status}, func(ui.Kit) {})
		})
		var texts []string
		for _, op := range frame.Ops {
			if op.Kind == draw.KindText {
				texts = append(texts, op.Text)
			}
		}
		assert.Equal(t, c.want, texts, c.name)
	}
}
