package lesson

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/sim"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

// blocks splits lines at "|". One that ends with a dot gets a text.
func blocks(lines string) string {
	return strings.NewReplacer(".|", "\nen: Text\n\n", "|", "\n\n").Replace(lines + "|")
}

// numbered repeats a format for the numbers from 1 on.
func numbered(format string, n int) (text string) {
	for i := range n {
		text += fmt.Sprintf(format, i+1)
	}
	return text
}

func TestAMoveBelongsToTheTaskAboveItOrToThoseThatItNames(t *testing.T) {
	run, err := playScene(blocks("sandbox at=free.|task a until=(b1.leo=9).|" +
		"move own do=(kill b1).|" +
		"task hidden until=(b1.leo=9) if=(value=200).|move lost do=(kill b1).|" +
		"task b until=(b1.leo=9).|move both do=(set value=200) task=(a, b).|" +
		"move unshown do=(kill b1) if=(value=200)."))
	require.NoError(t, err)
	moves := map[string][]string{}
	for _, task := range run.Stops[0].Tasks {
		for _, m := range task.Moves {
			moves[task.ID] = append(moves[task.ID], m.ID)
		}
	}
	assert.Equal(t, map[string][]string{"a": {"own", "both"}, "b": {"both"}}, moves)
}

func TestTheLimitsOfMovesAndScenes(t *testing.T) {
	const task, stop = "sandbox at=free.|task a until=(b1.leo=9).|", "|say at=end."
	const outcome = "outcome o given=(b1.leo=3).|"
	param := func(values int) string {
		return "param p is=0 values=(0" + numbered(", %d",
			values-1) + ").|"
	}
	for lines, want := range map[string]string{
		"sandbox at=free.|move m do=(kill b1).":                         "must follow a task",
		task + "move m do=(kill b1) task=(b).":                          `no task "b"`,
		task + "move m do=(set size=1).":                                "size",
		task + "move m do=(set value=200, kill b1).":                    "do=: in",
		task + "move m.":                                                "1 to 12 commands",
		task + "move m do=(kill b1" + numbered(", wait %ds", 11) + ").": "",
		task + "move m do=(kill b1" + numbered(", wait %ds", 12) + ").": "1 to 12 commands",
		task + "move m do=(kill b1).|move m do=(stop b1).":              "duplicate move",
		task + numbered("move m%d do=(kill b1).|", 6):                   "",
		task + numbered("move m%d do=(kill b1).|", 7):                   "at most 6",

		"scene s cast=(" + strings.Repeat("app, ", 15) + "b1)" + stop:         "",
		"scene s cast=(" + strings.Repeat("app, ", 16) + "b1)" + stop:         "at most 16",
		"scene s screen=replicas large=(epochs)" + stop:                       "",
		"scene s cast=(nobody) if=(value=200)" + stop:                         "",
		param(2) + "scene s control=p as=switch" + stop:                       "",
		param(2) + "scene s control=p as=arrows" + stop:                       "",
		param(5) + "scene s control=p as=buttons" + stop:                      "",
		param(6) + "scene s control=p as=buttons" + stop:                      "the limit is 5",
		param(6) + "scene s control=p" + stop:                                 "",
		param(2) + outcome + "scene s control=p|say at=x outcome=o slider=p.": "",
		param(2) + outcome +
			"scene s control=p|say at=x outcome=o slider=value.": "already has the control",
		outcome + "scene s|say at=x outcome=o slider=value.": "",
		outcome + "say at=x outcome=o owner=nobody.":         `no broker, client or topic "nobody"`,
	} {
		run, err := playScene(blocks(lines))
		if err == nil {
			err = errors.Join(run.Failed...)
		}
		if want == "" {
			assert.NoError(t, err, lines)
		} else {
			assert.ErrorContains(t, err, want, lines)
		}
	}
}

func TestTheClimaxIsTheLastOutcomeOfTheStory(t *testing.T) {
	told := Stop{Outcome: "o"}
	cured, elsewhere := Stop{Outcome: "o", Cure: new(Cure)}, told
	elsewhere.Scene.Name = "other"
	for name, c := range map[string]struct {
		stops []Stop
		want  int
	}{
		"none":                   {[]Stop{{}, elsewhere}, -1},
		"the later one":          {[]Stop{told, told, {}}, 1},
		"not a cure":             {[]Stop{told, cured}, 0},
		"unless it is the first": {[]Stop{{}, cured}, 1},
		"not a question, advice or the sandbox": {[]Stop{told, {Outcome: "o", Ask: &Question{}},
			{Outcome: "o", Advice: true}, {Outcome: "o", Sandbox: true}}, 0},
	} {
		assert.Equal(t, c.want, Climax(c.stops, ""), name)
	}
}

func TestAQuestionsResultIsItsLatestStopButAdvice(t *testing.T) {
	r := runner{Run: Run{Stops: []Stop{{}, {ID: "told", Step: 5}, {Step: 6, Advice: true}}}}
	assert.Equal(t, "told", r.resultStop(&openQuestion{step: 4}))
	assert.Empty(t, r.resultStop(&openQuestion{step: 5}), "nothing has happened")
	assert.Equal(t, "told", r.resultStop(&openQuestion{step: 5, outcome: "told"}))
}

func TestFactsOfTwoSitesCountRealRecords(t *testing.T) {
	facts := func(w *world.World) (text string) {
		for _, name := range strings.Fields("shop.site c.site sites.writing sites.switches " +
			"sites.risk sites.only-a sites.only-b sites.missing sites.downtime") {
			v, err := find(w, nil, name)
			require.NoError(t, err, name)
			text += strings.Fields(v.words("en"))[0] + " "
		}
		return text
	}
	scenario.Check(t, scenario.ByMaker+"consumer c orders group=g on=2; bandwidth 0 scale=10; "+
		"network cut 1 2; produce shop orders count=2; outage begin; wait 2600ms", facts,
		[]scenario.Row{
			{"a failure is no switch yet", "", "1 2 1 0 20 20 0 20 3 "},
			{"a write in B is", "restart shop on=2; produce shop orders", "2 2 2 1 10 20 10 20 3 "},
			{"waiting for A is none", "outage end; wait 14s; produce shop orders",
				"1 2 1 0 30 30 0 0 17 "},
		})
	_, ok := siteFact(scenario.Play(t, sim.NewRun(), scenario.TwoSites), "shop", "risk")
	assert.False(t, ok)
	assert.EqualValues(t, 300*api.Millisecond, roundedTime(250*api.Millisecond).n)
}

func TestADrillTakesItsWorkloadFromAParameter(t *testing.T) {
	l, err := Parse("x", []byte(blocks("lesson id=x screen=mirror.|param load is=default.|"+
		"param other is=1.|drill workload=$load tool=KIP-1279|say at=x.")))
	require.NoError(t, err)
	run, err := l.Play("", []Setting{{Name: "load", Value: "rate:2000"}})
	require.NoError(t, err)
	drill := run.Stops[0].Drill
	assert.Equal(t, "load tool:KIP-1279/rate:2000", drill.Param+" "+drill.Workload.String())
	_, err = l.Settings("", []Setting{{Name: "load", Value: "rate:0"}})
	assert.ErrorContains(t, err, "from 1 to")
}

func TestARunningClockHasNoScenesOrLateCommands(t *testing.T) {
	const live = "lesson id=x screen=cluster clock=running.|cluster|"
	for lines, want := range map[string]string{
		"scene s|sandbox at=s.": "has no scenes",
		"sandbox at=s.|drill":   "go before the sandbox stop",
	} {
		_, err := Parse("x", []byte(blocks(live+lines)))
		assert.ErrorContains(t, err, want)
	}
}
