package article

import (
	"slices"
	"sync"

	"highwater/viz/app"
)

// retiredMax is how many sessions are kept: enough for the lessons of a long post.
const retiredMax = 16

// Sessions keeps those that have checked or drawn a figure, so that the next figure of the same
// lesson need not play it again. Each is handed to only one successor, so it is safe for concurrent
// use. A nil Sessions keeps nothing.
type Sessions struct {
	mu      sync.Mutex
	retired []retiredSession // the latest last
}

type retiredSession struct {
	source  lessonSource
	session *app.Session
}

// open returns a new session, in which an author's own lesson has yet to be opened.
func (p *Sessions) open(source lessonSource, texts string) (*app.Session, error) {
	return app.New(app.Options{Lessons: []app.Source{source.builtin}, Texts: texts,
		Chrome: app.Plate, Theme: "light", Motion: "none", SharesWith: p.take(source)})
}

func (p *Sessions) take(source lessonSource) *app.Session {
	if p == nil {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for i, retired := range slices.Backward(p.retired) {
		if retired.source == source {
			p.retired = slices.Delete(p.retired, i, i+1)
			return retired.session
		}
	}
	return nil
}

// retire keeps no session of an author's own lesson: opening that plays it anew.
func (p *Sessions) retire(source lessonSource, s *app.Session) {
	if p == nil || source.own.Text != "" {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.retired = append(p.retired, retiredSession{source, s})
	p.retired = slices.Delete(p.retired, 0, max(len(p.retired)-retiredMax, 0))
}
