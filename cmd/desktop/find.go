package main

import (
	"math"

	"highwater/explain/search"
	"highwater/explain/sweep"
	"highwater/viz/app"
)

// finder runs the searches that a session asks for, one at a time, beside the window.
type finder struct {
	id   int
	stop chan struct{}
	news chan app.Trail
}

// follow begins and ends searches as the session wants it, and hands it the news. It runs between
// two pictures.
func (f *finder) follow(s *app.Session) {
	q := s.Status().Quest
	if f.stop != nil && (q == nil || q.ID != f.id) {
		close(f.stop)
		f.stop = nil
	}
	if q != nil && q.ID != f.id {
		f.id, f.stop, f.news = q.ID, make(chan struct{}), make(chan app.Trail, 1)
		if q.Study != "" {
			go count(*q, f.stop, f.news)
		} else {
			go look(*q, f.stop, f.news)
		}
	}
	select {
	case t := <-f.news:
		s.Searched(t)
	default:
	}
}

// look searches until something is found, nothing is left, or it is stopped. News that nobody has
// taken are replaced by newer ones.
func look(q app.Quest, stop chan struct{}, news chan app.Trail) {
	faults, _ := search.ParseFaults("stop=1")
	s, err := search.New(q.Setup, search.Options{Invariants: []string{q.Invariant}, Faults: faults,
		States: math.MaxInt, MemoryMB: search.DefaultMemoryMB})
	if err != nil {
		news <- app.Trail{ID: q.ID, Failed: true}
		return
	}
	for over := false; !over; {
		over = s.Work(200)
		p := s.Progress()
		t := app.Trail{ID: q.ID, Worlds: p.States, Lines: p.Steps, Over: over, Found: s.Story()}
		if p.End == search.MemoryReached {
			t.StoppedAtMB = search.DefaultMemoryMB
		}
		if !tell(t, stop, news) {
			return
		}
	}
}

// count plays the histories of a study.
func count(q app.Quest, stop chan struct{}, news chan app.Trail) {
	study := sweep.Named(q.Study)
	tally := study.NewTally()
	for over := false; !over; {
		over = study.Next(&tally) != nil || tally.Runs == sweep.Enough
		now := tally.Clone()
		if !tell(app.Trail{ID: q.ID, Over: over, Odds: &now}, stop, news) {
			return
		}
	}
}

// tell puts news in the place of older ones that nobody has taken; false if nobody wants any.
func tell(t app.Trail, stop chan struct{}, news chan app.Trail) bool {
	select {
	case <-stop:
		return false
	case <-news:
	default:
	}
	news <- t
	return true
}
