package drill

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/explain/forecast"
	"highwater/sim"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

const (
	byMirror   = "tool:KIP-1279"
	byIdentity = "replication.policy.class:Identity"
	fromStart  = "auto.offset.reset:earliest"
	synced     = "sync.group.offsets.enabled:true"
)

// drilled is a small drill without traffic, after some steps. A step is a button's ID, "write" for
// a record, or a time to wait.
func drilled(t *testing.T, text, steps string) (Workload, *world.World) {
	w, run := workload(t, text), sim.NewRun()
	consumer := w.Setup()[len(w.sites(1))]
	scenario.Play(t, run, strings.Join(append(w.sites(1), consumer, "wait 1s",
		"produce shop orders",
		w.startCopying(standardCast, siteA), "bandwidth 0 scale=10", "wait 2s"), ";"))
	for _, step := range strings.Fields(steps) {
		command := "wait " + step
		if step == "write" {
			command = "produce shop orders"
		}
		for _, b := range w.Buttons(run.W) {
			if b.ID == step {
				command = b.Command + "; wait 1s"
			}
		}
		scenario.Play(t, run, command)
	}
	return w, run.W
}

func TestTheNextStepOfADrill(t *testing.T) {
	const (
		moved    = "consumer producer write "
		stranded = "link write " + moved
		promoted = "a-to-b " + moved
	)
	for _, c := range []struct{ name, workload, steps, button, reason string }{
		{"a drill begins with a failure", "", "", "site", "fail"},
		{"the consumer moves first", "", "site", "consumer", "consumer-first"},
		{"then the producer", "", "site consumer", "producer", "producer"},
		{"the other order has a price", "", "site producer", "consumer", "consumer-late"},
		{"a planned move is finished too", "", "consumer", "producer", "producer"},
		{"then A is restored", "", "site " + moved, "site", "restore"},
		{"and the link", "", stranded, "link", "heal"},
		{"stranded records get a MirrorMaker", "", "a-to-b write " + moved, "a-to-b", "rescue"},
		{"then B is copied back", "", moved, "b-to-a", "copy-back"},
		{"the consumer leads the way home", "", moved + "6s b-to-a 2s", "consumer",
			"consumer-first"},
		{"but waits for a synced offset", synced, moved + "6s b-to-a 2s", "wait", "wait-back"},
		{"until it is there", synced, moved + "6s b-to-a 130s", "consumer", "consumer-first"},
		{"if it has one", synced, "consumer producer b-to-a", "consumer", "consumer-first"},
		{"the producer follows", "", moved + "b-to-a consumer", "producer", "producer"},
		{"or else the consumer", "", moved + "producer", "consumer", "consumer-late"},
		{"what is left in B is fetched", "", moved + "producer consumer", "b-to-a", "copy-back"},
		{"and the drill is over", "", moved + "b-to-a consumer producer", "", ""},
		{"also while that copy runs", "", moved + "link b-to-a producer consumer link", "", ""},
		{"a prefixed copy needs no pause for a rescue", "", "a-to-b write " + moved + "b-to-a",
			"a-to-b", "rescue"},
		{"B must be a standby", "", "a-to-b", "a-to-b", "standby"},

		{"one name allows one direction", byIdentity, moved, "a-to-b", "one-way"},
		{"also at home", byIdentity, moved + "producer consumer", "a-to-b", "one-way"},
		{"where it has ended", byIdentity, promoted + "producer consumer", "b-to-a",
			"copy-back-identity"},
		{"the way back has a price", byIdentity, promoted, "b-to-a", "copy-back-identity"},
		{"and no rescue beside it", byIdentity, "a-to-b write " + moved + "b-to-a",
			"consumer", "consumer-first"},
		{"it ends at home", byIdentity, promoted + "b-to-a consumer producer", "b-to-a", "one-way"},
		{"a loop is cut towards the producer", byIdentity, "b-to-a", "b-to-a", "loop"},

		{"a mirror is stopped first", byMirror, "site", "a-to-b", "stop-mirror"},
		{"or at last", byMirror, "consumer producer", "a-to-b", "stop-mirror"},
		{"then the consumer moves", byMirror, "site a-to-b", "consumer", "consumer-first"},
		{"the way back truncates", byMirror, "link write " + promoted + "link", "b-to-a",
			"copy-truncates"},
		{"and the return gives up what is left in B", byMirror, promoted + "producer consumer",
			"a-to-b",
			"copy-truncates"},
		{"the producer leads the way home", byMirror, promoted + "b-to-a", "producer",
			"producer-home-first"},
		{"the mirror stops behind it", byMirror, promoted + "b-to-a producer", "b-to-a",
			"stop-mirror"},
		{"the consumer follows", byMirror, promoted + "b-to-a producer b-to-a", "consumer",
			"consumer-late"},
	} {
		w, now := drilled(t, c.workload, c.steps)
		assertAdvice(t, c.button, c.reason, w.Next(now), c.name)
		assert.Equal(t, c.button == "", IsOver(w, now), c.name)
	}
}

func TestADrillWithoutANextStepNeedNotBeOver(t *testing.T) {
	w, now := drilled(t, "", "")
	assert.False(t, IsOver(w, scenario.Play(t, &sim.Run{W: now}, "outage begin on=2")))
	assert.False(t, IsOver(w, scenario.Play(t, sim.NewRun(), "cluster; topic t")))
}

func assertAdvice(t *testing.T, button, reason string, got *Advice, name string) {
	if assert.Equal(t, button != "", got != nil, name) && got != nil {
		assert.Equal(t, button, got.ID, name)
		assert.Contains(t, got.Reason.EN,
			forecast.Say("drill.next."+reason, "producer", "shop", "consumer", "billing").EN, name)
	}
}

func TestADrillWaitsForRecordsThatAreCrossing(t *testing.T) {
	const (
		slow = "bandwidth 20; produce shop orders; "
		back = "a-to-b consumer producer b-to-a"
	)
	for _, c := range []struct{ name, workload, steps, commands, button, reason string }{
		{"to B", "", "consumer", slow + "restart shop on=2", "wait", "wait-stranded"},
		{"to A", byMirror, back, slow + "wait 3s", "wait", "wait-back"},
		{"but not for two seconds", byMirror, back, slow + "wait 1s", "producer",
			"producer-home-first"},
		{"before the stop", byMirror, back, slow + "wait 3s; restart shop on=1", "wait",
			"wait-back"},
		{"no button brings B back", "", "", "outage begin on=2", "", ""},
	} {
		w, now := drilled(t, c.workload, c.steps)
		assertAdvice(t, c.button, c.reason, w.Next(scenario.Play(t, &sim.Run{W: now}, c.commands)),
			c.name)
	}
}

func TestButtonsFindTheirCast(t *testing.T) {
	commands := func(now *world.World) (text string) {
		for _, b := range workload(t, byMirror).Buttons(now) {
			if b.ID == "peak" || b.ID == "consumer" || b.ID == "a-to-b" {
				text += b.Command + "; "
			}
		}
		return text
	}
	const (
		clients = "producer p; consumer c t group=g; "
		others  = "traffic p t every=1s peak=250ms for=20s; restart c on=2; "
	)
	scenario.Check(t, "cluster; topic t", commands, []scenario.Row{
		{"one site is no drill", clients, ""},
		{"nor are two without a consumer", "cluster; producer p", ""},
		{"or without a producer", "cluster; consumer c t group=g", ""},
		{"a renamed mirror", clients + "cluster mirror.version=1; mirror m start from=1 on=2",
			others + "mirror m stop topics=(t); "},
		{"a renamed MirrorMaker", clients + "cluster; mirrormaker m from=1 on=2",
			others + "close m; "},
		{"one for the way back is another", clients + "cluster; mirrormaker m from=2 on=1",
			others + "mirror a-to-b start from=1 on=2 topics=(t); "},
	})
}

func TestWhatADrillHasCost(t *testing.T) {
	say := func(key string, args ...any) string { return forecast.Say(key, args...).EN }
	second := forecast.Say("drill.duration", "time", 1000)
	told := func(key, to string, missing, downtime forecast.Text) string {
		return say(key, "from", "A", "to", to, "missing", missing, "downtime", downtime)
	}
	ten, none := forecast.Say("drill.missing", "n", 10, "time", forecast.Say("sites.under-second")),
		forecast.Say("drill.missing-none")
	for _, c := range []struct {
		workload, steps, first string
		caveats                []string
	}{
		{"", "link write site", told("drill.switching", "", ten, second), nil},
		{"", "site producer write", told("drill.switched", "B", none, wholeSeconds(2*api.Second)),
			nil},
		{"", "link write producer write", told("drill.switched", "B", ten, second),
			[]string{say("drill.late-order")}},
		{"", "site site 15s write", say("drill.waited", "from", "A", "missing", none, "downtime",
			wholeSeconds(17*api.Second)), nil},
		{byMirror, "link write a-to-b producer write", "", nil},
		{fromStart, "consumer 3s", "", []string{say("drill.retained-reread")}},
		{fromStart + "/" + synced, "consumer 3s", "", []string{say("drill.retained-reread")}},
		{byMirror, "65s write 1s consumer 3s", "",
			[]string{workload(t, byMirror).rereadRange().EN}},
		{byMirror + "/" + fromStart, "65s write 1s consumer 3s", "",
			[]string{workload(t, byMirror).rereadRange().EN}},
		{"", "write consumer 3s", "", nil},
		{byIdentity, "b-to-a write 1s", "", []string{say("drill.retained-copy")}},
	} {
		w, now := drilled(t, c.workload, c.steps)
		lines, switchovers := w.Costs(now), len(now.Switchovers())
		require.Len(t, lines, switchovers+1+len(c.caveats), c.steps)
		assert.Contains(t, lines[0].EN, c.first, c.steps)
		for i, want := range c.caveats {
			assert.Equal(t, want, lines[switchovers+1+i].EN, c.steps)
		}
	}
}

func TestTheScriptTellsTheStepsAndRunsNothing(t *testing.T) {
	for _, c := range []struct{ name, workload, steps, commands, want string }{
		{"a simulated offset is no real one", byMirror, "", "reset-offsets billing orders to=3",
			`^# step$`},
		{"a reverse mirror deletes records", byMirror, "a-to-b b-to-a",
			"mirror b-to-a start from=2 on=1 topics=(orders)", `^# step$`},
		{"MirrorMaker's settings are not scaled", "", "", "close a-to-b; restart a-to-b",
			`^# start\n(#   .*\n)+#   offset.lag.max=100\n(#   .*\n)+# step\n# step$`},
		{"a reader's own settings are kept", "", "b-to-a",
			"mirrormaker b-to-a from=2 on=1 clusters=(B, A) offset.lag.max=7",
			`#   B->A.enabled=true\n#   offset.lag.max=7$`},
	} {
		w, now := drilled(t, c.workload, c.steps)
		var steps []Step
		for _, command := range strings.Split(c.commands, "; ") {
			steps = append(steps, Step{command, "step"})
		}
		assert.Regexp(t, c.want, strings.Join(w.Script(now, "start", steps), "\n"), c.name)
	}
}

func TestHowADrillIsSetUp(t *testing.T) {
	for text, want := range map[string]string{
		"default":   `shop topic .* on=2 .* copies .*delete-records.*max=0 .*jump 130s.*\[\]`,
		byIdentity:  `shop consumer [^;]*latest jump.*IdentityReplicationPolicy`,
		byMirror:    `latest jump .*jump 10s mirror a-to-b start .*jump 70s.*\[clock 60s\]`,
		"rate:1":    `max=100 .*every=1s .*scale=1 `,
		"rate:49":   `max=5 .*scale=20 `,
		"rate:50":   `max=2 .*scale=50 `,
		"rate:2500": `every=800ms .*bandwidth 2000000 size=1000 scale=2000 `,

		synced + "/" + SyncInterval + ":9/" + CheckpointInterval + ":1":  `\[\]$`,
		synced + "/" + SyncInterval + ":10/" + CheckpointInterval + ":1": `\[clock 11s\]`,
		synced + "/" + SyncInterval + ":3600":                            `\[clock 300s\]`,
	} {
		w := workload(t, text)
		assert.Regexp(t, want, fmt.Sprint(w.Setup(), w.WarmUp()), text)
	}
}

func TestAVerdictAllowsForTheErrorOfTheEstimate(t *testing.T) {
	for _, c := range []struct {
		workload string
		age      api.Span
		want     string
	}{
		{"", 4 * api.Second, "within the RPO"}, {"", 4*api.Second + 1, "too close"},
		{"", 6 * api.Second, "too close"}, {"", 6*api.Second + 1, "exceeds the RPO"},
		{"bandwidth:1000000", 0, "within the RPO"}, {"bandwidth:999999", 0, "outgrow any RPO"},
	} {
		e := Estimate{workload: workload(t, c.workload), Time: c.age, TimeError: api.Second}
		assert.Contains(t, e.Verdict().EN, c.want, c)
	}
	assert.Equal(t, []int64{99, 100, 110, 1200, 1300, 12_000},
		[]int64{twoDigits(99), twoDigits(104), twoDigits(105), twoDigits(1249),
			roundedMS(1250 * api.Millisecond), roundedMS(12_499 * api.Millisecond)})
	assert.EqualValues(t, 123_000, roundedMS(122_500*api.Millisecond))
}

func TestOnlyMirrorMakerHasSettingsAndOnlyTheMirrorIsUnreleased(t *testing.T) {
	for text, byMaker := range map[string]bool{"default": true, byMirror: false} {
		w := workload(t, text)
		assert.Equal(t, byMaker, w.Matters(fields[index(Policy)]))
		assert.True(t, w.Matters(fields[index(Rate)]))
		assert.Equal(t, !byMaker, strings.Contains(fmt.Sprint(Estimate{workload: w}.Notes()),
			forecast.Say("drill.unreleased").EN))
	}
}

func TestAButtonOffersTheOppositeOfWhatHolds(t *testing.T) {
	for steps, want := range map[string][]string{
		"":                 {"network cut 1 2", "outage begin on=1", "close a-to-b"},
		"link site a-to-b": {"network heal 1 2", "outage end on=1", "restart a-to-b"},
	} {
		w, now := drilled(t, "", steps)
		b := w.Buttons(now)
		assert.Equal(t, want, []string{b[1].Command, b[2].Command, b[6].Command})
	}
	assert.Nil(t, Workload{}.Next(world.New()), "a world without a cast has no next step")
}
