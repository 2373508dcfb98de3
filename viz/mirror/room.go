package mirror

import (
	"slices"

	"highwater/core/mirror"
	"highwater/viz/draw"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// room is how the area is divided: the parts of a log from top to bottom, and what is under all of
// them.
type room struct {
	text             float32 // size of words
	side             float32 // width of the names at the left, 0: they stand above
	ruler            float32
	name, flags, box float32
	under            float32 // the epochs of the records
	tail             float32 // height of a follower
	tails, groups    float32 // of all followers, of the groups' positions
	gap, space       float32 // between two logs, and above what is under them
	notes, scale     float32 // what is written, the leader epochs
	top, spared      float32 // free above it all; of flags, which the first log does without
	abreast          bool    // these two are side by side
}

func (r *room) lane() float32 {
	return r.name + r.flags + r.box + r.under + r.tails + r.groups
}

// apart is what is between the two things under the logs if they stand under each other.
func (r *room) apart() float32 { return r.space / 2 }

// wideLeast is the width from which names stand beside the logs.
const wideLeast = 620

// steps are the heights of the parts, from plenty of room to hardly any: what matters least shrinks
// first, then goes.
var steps = []room{
	{text: theme.Lead, ruler: 24, flags: 26, box: 84, under: 22, tail: 14, groups: 20, gap: 52,
		space: 26, notes: 74, scale: 84},
	{text: theme.Body, ruler: 22, flags: 24, box: 64, under: 20, tail: 13, groups: 19, gap: 42,
		space: 20, notes: 66, scale: 76},
	{text: theme.Body, ruler: 20, flags: 22, box: 50, under: 18, tail: 6, groups: 18, gap: 36,
		space: 14, notes: 62, scale: 77},
	{text: theme.Small, ruler: 18, flags: 20, box: 40, under: 17, tail: 5, groups: 17, gap: 28,
		space: 10, notes: 44, scale: 58},
	{text: theme.Small, ruler: 18, flags: 19, box: 32, under: 0, tail: 4, groups: 17, gap: 24,
		space: 8, notes: 44, scale: 57},
	{text: theme.Small, ruler: 17, flags: 18, box: 30, under: 0, tail: 0, groups: 0, gap: 22,
		space: 6, notes: 26, scale: 46},
	{text: theme.Tiny, ruler: 16, flags: 18, box: 26, under: 0, tail: 0, groups: 0, gap: 18,
		space: 4, notes: 20, scale: 0},
	{text: theme.Tiny, ruler: 16, flags: 0, box: 24, under: 0, tail: 0, groups: 0, gap: 18,
		space: 4, notes: 20, scale: 0},
	{text: theme.Tiny, ruler: 15, flags: 0, box: 24, under: 0, tail: 0, groups: 0, gap: 4,
		space: 4, notes: 18, scale: 0},
}

// wholeStep is the last of the steps that leaves nothing out.
const wholeStep = 2

// trim removes the instruments that the lesson has not introduced. If insist is set, it keeps room
// for what the stop is about.
func (s *scene) trim(r *room, insist, lost bool) {
	cue := &s.in.Cue
	keep := func(part *float32, least float32, shown, wanted bool) {
		if wanted && insist {
			*part = max(*part, least)
		} else if !shown {
			*part = 0
		}
	}
	// A mirror that is not simply running or stopped has no arrow to explain itself.
	busy := s.link != nil && s.link.Copy != nil && s.link.Copy.State != mirror.Mirroring &&
		!s.link.Ended()
	keep(&r.under, 18, cue.Shows(view.EpochBars), lost || s.in.Select.Kind == view.SelectRecord ||
		cue.Wants(view.EpochBars) && r.gap >= 18)
	keep(&r.groups, 17, true, cue.NamesAny(view.SubjectGroup))
	keep(&r.scale, 46, cue.Shows(view.EpochRuler) && r.box >= 50, cue.Wants(view.EpochRuler))
	keep(&r.notes, 24, cue.Shows(view.MirrorStates) || busy && cue.Off&view.MirrorStates == 0,
		cue.Wants(view.MirrorStates) || s.in.Select.Kind == view.SelectMirror)
}

// arrange divides an area: the most generous step that fits, whose logs get what is left.
func (s *scene) arrange(area draw.Box) room {
	if s.hasSubject() {
		return s.arrangeSubject(area)
	}
	followers, ledger := 0, 0
	needs, _ := s.in.Copies.Outline.Of(0, s.topic, s.part)
	flags := needs&(view.NeedsWatermarks|view.NeedsFollowers) != 0 ||
		s.in.Cue.Shows(view.Watermarks)
	for i := range s.lanes {
		flags = flags || len(s.troubles(&s.lanes[i])) > 0
		if needs&view.NeedsFollowers != 0 && s.in.Cue.Parts.Shows("followers") {
			followers = max(followers, len(s.lanes[i].followers))
		}
		if len(s.lanes[i].readers) > 0 ||
			logrow.IsRead(s.in, s.topic, s.part, true, logrow.Anywhere) {
			ledger = 1
		}
	}
	var r room
	n := float32(len(s.lanes))
	rest := float32(0)
	lost := slices.ContainsFunc(s.lanes, func(l lane) bool {
		kept, gone := s.lossesOf(&l)
		return kept.records+gone.records > 0
	})
	for i := range len(steps) + 1 { // the last step is tried again without insisting
		r = steps[min(i, len(steps)-1)]
		if area.W >= wideLeast {
			r.side, r.abreast = 150, true
			if area.W < 900 {
				r.side = 112
			}
		} else {
			r.name, r.text = 20, min(r.text, theme.Small)
		}
		s.trim(&r, i < len(steps), lost)
		r.tails = r.tail * float32(followers)
		r.groups *= float32(ledger)
		if r.flags = max(r.flags-3, 0); !flags {
			r.flags = 0
		}
		used := r.ruler + n*r.lane() + (n-1)*r.gap
		if s.link != nil && r.abreast {
			used += r.space + max(r.notes, r.scale)
		} else if s.link != nil {
			used += r.space + r.notes + r.apart() + r.scale
		}
		if i == wholeStep {
			s.in.Need(area.H, used)
		}
		if rest = area.H - used; rest >= 0 {
			break
		}
	}
	if rest < 0 && r.name > 0 { // names beside the logs take no height
		r.name, r.side = 0, 100
	}
	if rest > 0 {
		box := min(rest/n*0.8, max(140-r.box, 0))
		r.box += box
		r.gap += min((rest-box*n)/n, 30)
	}
	return r
}
