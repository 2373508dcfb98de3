package stage

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

var keys = []string{"alice", "bob", "carol"}

// modelOf has some brokers with the same three records, and the given rows on each.
func modelOf(brokers int, rows ...Row) *Model {
	m := &Model{Partitions: []Partition{{Name: "orders-0", Ruler: []string{"offset"},
		Offsets: Offsets{End: 3, To: 3}}}}
	for n := 1; n <= brokers; n++ {
		id, name := fmt.Sprint("b", n), fmt.Sprint("Broker ", n)
		log := Log{End: 3, Rows: rows}
		for offset, key := range keys {
			column := Column{From: int64(offset), To: int64(offset + 1)}
			log.Cells = append(log.Cells, Cell{Column: column,
				Forms: []Form{{Cell: logview.Cell{ID: fmt.Sprint(offset), Key: key}}}})
		}
		m.Hosts = append(m.Hosts, Host{Logs: []Log{log},
			Actor: Actor{ID: id, Say: name, Owners: []string{id}, IsServer: true},
			Label: nodeview.Label{Name: name, Px: nodeview.NameSize}})
	}
	return m
}

func barRowOf(name string, keep int, to Place) Row {
	return Row{Name: name, Shape: Bars, Rank: 1, Keep: keep,
		Marks: []Mark{Span{Tag: Tag{ID: name}, Look: Rail, To: to, Labels: []string{name}}}}
}

func sceneOf(height float32, stops ...*Model) Scene {
	return Scene{Apart: stops,
		Stage: planner.Stage{Area: draw.B(10, 0, 700, height), Theme: theme.Light()}}
}

func painted(t *testing.T, l *Layout, m *Model) (*draw.Frame, Painted) {
	f := draw.New(720, 600, theme.Light().Paper)
	pen := draw.On(f)
	result := Paint(ui.Kit{Pen: pen, T: theme.Light()}, l, m)
	pen.Done()
	assert.Empty(t, draw.Check(f))
	return f, result
}

// boxOf is empty if the frame has no such group.
func boxOf(f *draw.Frame, path string) draw.Box {
	for i := range f.Groups {
		if f.Path(i) == path {
			return f.Groups[i].Box
		}
	}
	return draw.Box{}
}

func TestARowOfALaterStopHasItsRoomFromTheStart(t *testing.T) {
	first, later := modelOf(2), modelOf(2, barRowOf("compacted", KeepSpans, At(2)))
	layout := Plan(sceneOf(600, first, later))
	before, _ := painted(t, layout, first)
	after, _ := painted(t, layout, later)
	assert.Equal(t, boxOf(before, "b2/orders-0/1"), boxOf(after, "b2/orders-0/1"))
	assert.True(t, boxOf(before, "b1/compacted").Empty())

	bar, second := boxOf(after, "b1/compacted"), boxOf(after, "b1/orders-0/1")
	assert.GreaterOrEqual(t, bar.Y, second.Bottom())
	assert.InDelta(t, second.Right(), bar.Right(), 4, "it ends after the second record")
}

func TestAMarkOnItsWayStandsBetweenItsEnds(t *testing.T) {
	layout := Plan(sceneOf(600, modelOf(1, barRowOf("bar", KeepSpans, At(1)))))
	endAt := func(to Place) float32 {
		f, _ := painted(t, layout, modelOf(1, barRowOf("bar", KeepSpans, to)))
		return boxOf(f, "b1/bar").Right()
	}
	assert.InDelta(t, endAt(At(2)), endAt(At(1).Toward(3, 0.5)), 0.01)
	assert.Equal(t, At(3), At(1).Toward(3, 1))
	assert.Equal(t, endAt(At(3)), endAt(At(9)), "it stays on the columns")
}

func TestALowStageDropsTheLowestKeepFirstAndReportsANamedRow(t *testing.T) {
	named := barRowOf("named", KeepBackground, At(3))
	named.Named = true
	m := modelOf(3, barRowOf("minor", KeepBackground, At(3)),
		barRowOf("major", KeepLines, At(3)), named)
	shown := func(height float32) (rows []string, dropped []string) {
		layout := Plan(sceneOf(height, m))
		f, _ := painted(t, layout, m)
		for _, name := range []string{"minor", "major", "named"} {
			if !boxOf(f, "b1/"+name).Empty() {
				rows = append(rows, name)
			}
		}
		return rows, layout.Dropped
	}
	rows, dropped := shown(600)
	assert.Equal(t, []string{"minor", "major", "named"}, rows)
	assert.Empty(t, dropped)
	rows, dropped = shown(340)
	assert.Equal(t, []string{"major", "named"}, rows)
	assert.Empty(t, dropped)
	rows, dropped = shown(170)
	assert.Empty(t, rows)
	assert.Contains(t, dropped, "named")
}

func TestEqualReplicasMergeOnlyWhereRoomIsShort(t *testing.T) {
	for height, isMerged := range map[float32]bool{600: false, 150: true} {
		scene := sceneOf(height, modelOf(3))
		scene.Merged = []*Model{modelOf(2)}
		assert.Equal(t, isMerged, Plan(scene).IsMerged, height)
	}
}

func TestASpanWithoutRoomForItsWordsSpillsThemAndAsksForTheLegend(t *testing.T) {
	const symbol = 7
	span := Span{Look: Rail, Labels: []string{"MCCO 0"}, Spills: true, Legend: symbol}
	m := modelOf(1, Row{Name: "rail", Shape: Bars, Rank: 1, Marks: []Mark{span}})
	f, result := painted(t, Plan(sceneOf(600, m)), m)
	assert.Equal(t, []Symbol{symbol}, result.Legend)
	assert.True(t, slices.ContainsFunc(f.Ops, func(o draw.Op) bool { return o.Text == "MCCO 0" }))
}

func TestACopyTravelsFromTheLogThatItIsFetchedFrom(t *testing.T) {
	m := modelOf(2)
	layout := Plan(sceneOf(600, m))
	m.Hosts[1].Logs[0].Cells[2].Motion = Motion{Kind: Arrives, Done: 0.5, From: "b1"}
	f, _ := painted(t, layout, m)
	source, target := boxOf(f, "b1/orders-0/2"), boxOf(f, "b2/orders-0/1")
	assert.InDelta(t, (source.Y+target.Y)/2, boxOf(f, "b2/orders-0/2").Y, 0.01)
}

func TestALongLogFoldsAroundWhatMatters(t *testing.T) {
	offsets := &Offsets{End: 1000, To: 1000, Cuts: []Cut{{Offset: 999, Weight: CutRecent},
		{Offset: 501, Weight: CutFocus}, {Offset: 500, Weight: CutFocus}}}
	axis := Stops{List: []*Offsets{offsets}, Theme: theme.Light()}.Axis(0, 170)
	assert.Equal(t, []Column{{From: 0, To: 500}, {From: 500, To: 501}, {From: 501, To: 1000}},
		axis.Cols, "no offset is left out, and a recent record gives way")
}

func TestAModelPrintsAsText(t *testing.T) {
	m := modelOf(1, barRowOf("compacted", KeepSpans, At(1).Toward(2, 0.5)),
		Row{Shape: Pointers, Marks: []Mark{Pointer{At: At(3), Label: "billing"}}})
	require.Equal(t, `partition orders-0
Broker 1
  orders-0: [0 alice] [1 bob] [2 carol]
    span 0..1→2 "compacted"
    pointer 3 "billing"
`, m.String())
}
