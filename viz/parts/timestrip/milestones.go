package timestrip

import (
	"slices"

	"highwater/explain/interval"
	"highwater/viz/draw"
)

// milestone is a labelled moment on the bar of an age.
type milestone struct {
	Tick
	reached bool
}

// isAge reports whether time only passes, and races nothing. The ends of the other intervals are
// then milestones, and have no lanes.
func (r *Race) isAge() bool { return len(r.Intervals) > 0 && r.Intervals[0].Kind == interval.Age }

func (r *Race) ageLane(a axis) Lane {
	lane := r.racingLane(a)
	if age := &r.Intervals[0]; age.From.Known(r.Step) {
		lane.Name = r.Texts.Say(r.Lang, "strip.age-now", "length", r.length(age.From.At, r.Now))
		lane.Details = nil
	}
	for i := range r.Intervals {
		v := &r.Intervals[i]
		if !r.showsEnd(v) {
			continue
		}
		tick := Tick{At: a.at(v.To.At), Label: r.name(i)}
		if v.Configured > 0 {
			tick.Label = oneLine(r.settingLabel(v))
		} else if v.Kind == interval.Compaction {
			tick.Label = r.Texts.Say(r.Lang, "strip.cleaner-runs")
		}
		lane.milestones = append(lane.milestones, milestone{tick, r.Now >= v.To.At})
	}
	return lane
}

// milestones marks those of the last lane on its track, and labels them before any tick. The
// latest that is reached stands out.
func (p *painter) milestones(track, labels draw.Box) {
	stressed := false
	for _, m := range slices.Backward(p.Lanes[len(p.Lanes)-1].milestones) {
		words := p.words
		if m.reached && !stressed {
			words, stressed = words.Bold().In(p.T.Wait.Edge), true
		}
		p.limit(m.At, []draw.Box{track.Pad(0, -laneGap/2)})
		p.label(m.Tick, m.At, labels, words, 0.5, 1, 0)
	}
}
