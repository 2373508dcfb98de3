package figure

import (
	"fmt"
	"io/fs"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/sim/world"
	"highwater/tests/support/suite"
	"highwater/viz/app"
)

// editor does what the page does.
type editor struct {
	*testing.T
	*app.Session
	draft *Draft
	text  string
}

func open(t *testing.T, id string) *editor {
	text, err := fs.ReadFile(assets.Lessons(), id+".lesson")
	require.NoError(t, err)
	s, err := app.New(app.Options{Texts: assets.Texts, Lang: "en", Chrome: app.Canvas,
		Motion: "none", Lessons: []app.Source{{Name: id + ".lesson", Text: string(text)}}})
	require.NoError(t, err)
	return &editor{T: t, Session: s}
}

func (e *editor) set(text string) *editor {
	e.text, e.draft = text, Check(text, "", nil, "The end.")
	require.NoError(e, e.OpenLesson(app.Source{Name: "draft", Text: e.draft.Preview}), text)
	return e.do("end")
}

func (e *editor) do(lines ...string) *editor {
	for _, line := range lines {
		require.NoError(e, e.Do(line), line)
	}
	return e
}

func (e *editor) now() *world.World { return e.History().Timeline.World(e.Status().Step) }

// record writes what has been done, and checks that the text leads to the same state.
func (e *editor) record() {
	acted := e.History().Timeline
	edit, err := e.draft.Record(acted)
	require.NoError(e, err)
	e.set(edit.Text)
	require.Equal(e, acted.World(acted.Len()).Hash(),
		e.History().Timeline.World(edit.To).Hash(), e.text)
}

func (e *editor) addStop() {
	edit, err := e.draft.AddStop(e.Session, "A caption.")
	require.NoError(e, err)
	require.Equal(e, "en: A caption.", strings.Split(edit.Text, "\n")[edit.Line-1])
	e.set(edit.Text)
}

func TestALostResponseFromAnEmptyCluster(t *testing.T) {
	e := open(t, "basics").set(Empty("en", "Mine"))
	require.NoError(t, Write(e.Session, "shop", "orders", "bob", "order paid $5"))
	e.record()
	assert.Contains(t, e.text, "cluster brokers=3\ntopic orders replicas=3\nproducer shop\n"+
		"send shop orders key=bob value=(order paid $$5)\nwait ")

	for e.do("seek 4"); e.now().Brokers()[0].Replicas[0].Log.HW == 0; {
		e.do("step")
	}
	step, response := e.Status().Step, e.now().Messages()[0].ID
	e.addStop()
	e.do("seek stop=stop-1", fmt.Sprint("drop m", response)).record()
	assert.Regexp(t, `interrupt steps=\d+\nwait .*\n\nsay at=stop-1 why=none\n.*\n\ndrop b1>shop\n`,
		e.text)
	assert.Equal(t, step, e.History().Stops[0].Step)
	assert.Empty(t, e.draft.Problems)
}

func TestADraftPlaysUpToItsFirstError(t *testing.T) {
	for _, slip := range []string{"kil b2", "kill b7", "say at=b\nen: {b9.leo}", "say"} {
		e := open(t, "basics").set(Empty("en", "Mine") + "kill b1\n" + slip + "\n\nkill b3\n")
		require.Len(t, e.draft.Problems, 1, slip)
		assert.Equal(t, 6, e.draft.Problems[0].Line)
		assert.Len(t, e.History().Timeline.Journal().Lines, 2)
		e.do("wait 10s").record()
		assert.Regexp(t, `kill b1\nwait 10s\n+`+slip[:3], e.text, "actions go above the error")
	}
	for _, text := range []string{"", "lesson", "cluster", strings.Repeat("x", 1<<19)} {
		d := Check(text, "", nil, "The end.")
		assert.Empty(t, d.Preview)
		assert.NotEmpty(t, d.Problems)
	}
}

func TestTypedTextIsKeptOrRefused(t *testing.T) {
	for value, kept := range map[string]bool{`{"a":1,"b":"$x"}`: true, `a, b (c)`: true,
		`(a)`: true, `a\`: true, "50%": true, "a,b c": false, "k%d": false, "a) b": false} {
		e := open(t, "basics").set(Empty("en", "Mine"))
		err := Write(e.Session, "app", "t", "k", value)
		if !kept {
			assert.ErrorContains(t, err, "cannot hold the value")
			continue
		}
		require.NoError(t, err)
		e.record()
		assert.Equal(t, value, world.Read(e.now().LeaderReplica(0, 0).Log, false).Rows[0].Value)
	}
	e := open(t, "basics").set(Empty("en", "Mine"))
	assert.ErrorContains(t, Write(e.Session, "app", "заказы", "k", "v"), "Latin letters")
	assert.Error(t, Write(e.Session, "b1", "t", "k", "v"))
	assert.Equal(t, 1, e.History().Timeline.Len(), "a failure leaves no topic behind")
}

func TestASandboxExperimentBecomesALesson(t *testing.T) {
	e := open(t, "sandbox").do("motion full")
	for _, command := range []string{"kill b1", "pause"} {
		e.do("play")
		for range 200 {
			e.Tick(50 * time.Millisecond)
		}
		e.do(command)
	}
	want := e.now().Hash()
	e.set(FromScreen(e.Session, "Mine", "A caption."))
	assert.Regexp(t, `(?s)screen=cluster.*clock \S+\nkill b1\nclock `, e.text)
	assert.Equal(t, want, e.now().Hash())
}

func TestAZoomedScreenIsKept(t *testing.T) {
	e := open(t, "sandbox").do("pause", "view replicas orders-2/b1")
	e.set(FromScreen(e.Session, "Mine", "A caption."))
	assert.Contains(t, e.text, "screen=replicas")
	assert.Contains(t, fmt.Sprint(e.Frame(760, 460).Ops), "orders-2")
}

func TestAnyMomentOfAnyLessonCanBeEdited(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for i, id := range assets.LessonNames() {
		if !suite.Full && i%10 != 0 {
			continue
		}
		e := open(t, id)
		seek := func() int {
			return e.do(fmt.Sprint("seek ", 1+random.IntN(e.Status().Steps))).Status().Step
		}
		seek()
		want := e.now().Hash()
		require.Equal(t, want, e.set(FromScreen(e.Session, "Mine", "A caption.")).now().Hash(), id)
		for _, problem := range e.draft.Problems {
			require.True(t, problem.Warning, problem.Message)
		}
		if i%5 != 0 {
			continue
		}
		e.set(strings.Split(e.text, "\nsay ")[0])
		steps := []int{seek()}
		e.addStop()
		steps = append(steps, seek())
		e.addStop()
		slices.Sort(steps)
		require.Equal(t, steps, []int{e.History().Stops[0].Step, e.History().Stops[1].Step}, e.text)
		seek()
		e.do("wait 2s").record()
	}
}
