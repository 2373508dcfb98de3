package app

import (
	"cmp"
	"testing"

	"highwater/viz/app/actions"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/machine"
	"highwater/viz/view"
)

// stageSizes are the stage of a desktop window, of a figure and of a phone.
var stageSizes = []draw.Pt{{X: 1440, Y: 560}, {X: 760, Y: 250}, {X: 390, Y: 440}}

func checkNamed(t *testing.T, s *Session, where string) {
	for _, size := range stageSizes {
		if s.drawsTimeBar() {
			size.Y += machine.BarRow // the sandbox's page gives its stage that much more
		}
		f, cue := stageFrame(s, size), s.cue(s.run(), s.playhead.Beat)
		for _, subject := range cue.Subjects {
			written := s.run().Overview().Written(subject.Name, cue.To)
			if subject.Kind == view.SubjectKey && !written {
				continue // a subject lists the keys of every variant
			}
			if !view.Spells(f.Ops, subject.Name) {
				t.Errorf("%s %v: `%s` is not shown", where, size, subject.Name)
			}
		}
		if q := &cue.Focus; s.run().Lesson.Screen == "mirror" && q.Kind == view.SelectRecord {
			if p := cluster.PartitionIn(cue.End, q.Node.Cluster(), q.Topic, q.Part); p != nil {
				q.Node = cmp.Or(p.Leader, p.Replicas[0]) // this screen draws one log per cluster
			}
		}
		if focusHasCell(s, &cue) &&
			len(s.called(actions.TargetNames(s.playhead.World(), &cue.Focus)[0])) == 0 {
			t.Errorf("%s %v: the record in focus is not shown", where, size)
		}
	}
}

// focusHasCell reports whether the focus is an existing record on a screen with an offset axis.
func focusHasCell(s *Session, cue *view.Cue) (found bool) {
	q, screen := cue.Focus, s.run().Lesson.Screen
	if q.Kind != view.SelectRecord || screen != "replicas" && screen != "mirror" ||
		len(cue.End.Makers) > 0 {
		return false
	}
	l := cluster.Log(cue.End, q.Node, q.Topic, q.Part)
	for i := 0; l != nil && i < len(l.Segments); i++ {
		s.run().Records().Each(&l.Segments[i], q.ID, q.ID+1, func(*view.Record) { found = true })
	}
	return found
}
