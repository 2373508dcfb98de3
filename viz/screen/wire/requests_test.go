package wire

import (
	"cmp"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/event"
	"highwater/viz/draw"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// In every scenario, an effect lies after its cause, no two cells of the producer overlap, and
// each record of the log has exactly one place.
func TestThePlotKeepsCausesAndRecords(t *testing.T) {
	trips := 0
	for _, tape := range tapes(t, "s0", "s1", "s2", "e1") {
		for n := 1; n <= tape.Run.Len(); n += 3 {
			in := tape.After(n)
			s := newScene(ui.Kit{Pen: draw.On(&draw.Frame{}), T: in.Theme}, in)
			p := s.newPlot(spacing{cell: 64, gap: 6, slope: 20, wait: 50, tile: 36})
			places, free := map[recordID]int{}, float32(0)
			for _, trip := range p.trips {
				trips++
				require.GreaterOrEqual(t, trip.from, free, "%s step %d", tape.Name, n)
				free = trip.end()
				require.GreaterOrEqual(t, trip.arrives.from, trip.from, "%s step %d", tape.Name, n)
				require.True(t, !trip.closed || trip.returns > trip.arrives.middle()+p.slope,
					"%s step %d", tape.Name, n)
				if v := &trip.Verdict; v.Kind == event.Appended && trip.Handled.Step <= n {
					for offset := v.From; offset <= v.To; offset++ {
						if !p.overwritten(trip, offset) {
							places[recordID{trip.part, offset}]++
						}
					}
				}
			}
			for _, run := range p.stored {
				for _, r := range run.records {
					places[recordID{run.part, r.Offset}]++
				}
			}
			for id, log := range p.logs {
				for _, r := range log.Has {
					require.Equal(t, 1, places[recordID{id, r.Offset}], "%s step %d, offset %d",
						tape.Name, n, r.Offset)
				}
			}
		}
	}
	require.Greater(t, trips, 500)
}

// The broker's verdict on an attempt has the offset that its response brings to the producer.
func TestAVerdictBelongsToItsRequest(t *testing.T) {
	compared := 0
	for _, tape := range tapes(t, "s0", "s1", "s2", "e1") {
		deliveries := tape.After(0).Overview.Deliveries
		for _, r := range deliveries.Requests.Requests {
			b := deliveries.Find(view.BatchKey{Client: r.Client, Life: r.Life, Id: r.Batch})
			if b != nil && b.Fate == view.FateAcked && b.Ended == r.Returned.Step && b.Offset >= 0 {
				require.Equal(t, b.Offset, r.Verdict.From, "%s m%d", tape.Name, r.Message)
				compared++
			}
		}
	}
	require.Greater(t, compared, 100)
}

func TestTheDiagramOfEveryScenarioIsSoundInMotion(t *testing.T) {
	sizes := []draw.Box{draw.B(0, 0, 760, 250), draw.B(0, 0, 360, 330), draw.B(0, 0, 360, 120)}
	for _, tape := range tapes(t, "s0", "s1", "s2", "e1") {
		for n := 0; n < tape.Run.Len(); n += 4 {
			beat, area, frame := tape.Plan.Beats[n], sizes[n%len(sizes)], &draw.Frame{}
			in := tape.At(beat.Start + beat.Dur*0.8)
			frame.Reset(area.W, area.H, in.Theme.Paper)
			kit := ui.Kit{Pen: draw.On(frame), T: in.Theme}
			Screen{}.Draw(kit, in, area, view.FormFigure)
			kit.Done()
			for _, fault := range draw.Check(frame) {
				require.NotEqual(t, draw.Broken, fault.Kind, "%s step %d: %v", tape.Name, n, fault)
			}
		}
	}
}

// A retry shares the column of its batch only where the log then still reads from left to right.
func TestColumnsByBatchKeepTheOrderOfTheLog(t *testing.T) {
	shared, moved := 0, 0
	for _, tape := range tapes(t, "s02", "s03", "s04", "s05") {
		in := tape.After(tape.Run.Len())
		p := newScene(ui.Kit{T: in.Theme}, in).newPlot(
			spacing{cell: 60, tile: 36, untimed: true, byBatch: true})
		free := float32(0)
		for _, trip := range p.trips {
			if trip.replaced {
				shared++
			}
			if !trip.writes() {
				continue
			}
			require.GreaterOrEqual(t, trip.from, free, "%s offset %d", tape.Name, trip.Verdict.From)
			free = trip.end()
			if earlier := p.byRequest[trip.Previous]; earlier != nil && !earlier.replaced {
				moved++
			}
		}
	}
	require.Positive(t, shared)
	require.Positive(t, moved)
}

// Whenever records have come, a log has them side by side, in the order of their offsets.
func TestALogHasNoHoles(t *testing.T) {
	slid := 0
	for _, tape := range tapes(t, "s0", "s1", "s2", "e1") {
		for n := 1; n <= tape.Run.Len(); n += 3 {
			in := tape.After(n)
			p := newScene(ui.Kit{T: in.Theme}, in).newPlot(
				spacing{cell: 64, gap: 6, slope: 20, wait: 50, tile: 36})
			for _, id := range p.parts {
				offsets := map[column]int64{}
				for _, run := range p.stored {
					if run.part == id {
						offsets[run.place] = run.records[0].Offset
					}
				}
				isCut := false // offsets then start again
				for _, trip := range p.trips {
					if trip.part == id && trip.writes() && trip.Handled.Step <= n {
						offsets[trip.place] = trip.Verdict.From
						isCut = isCut || p.logs[id].Has.At(trip.Verdict.From) == nil ||
							p.overwritten(trip, trip.Verdict.From)
						if trip.place.from < trip.arrives.from {
							slid++
						}
					}
				}
				free, last := float32(0), int64(-1)
				for _, place := range slices.SortedFunc(maps.Keys(offsets),
					func(a, b column) int { return cmp.Compare(a.from, b.from) }) {
					require.Equal(t, free, place.from, "%s step %d", tape.Name, n)
					require.True(t, isCut || offsets[place] > last, "%s step %d", tape.Name, n)
					free, last = place.end()+p.gap, offsets[place]
				}
			}
		}
	}
	require.Greater(t, slid, 100)
}
