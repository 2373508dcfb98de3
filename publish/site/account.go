package site

import (
	"cmp"
	"html/template"

	"highwater/publish/contactsheet"
	"highwater/viz/app"
)

// account is what a lesson says and shows of itself in one language. The cache keeps it, so all
// its fields are exported.
type account struct {
	ID, Title, Claim        string
	Alt                     string // its first picture in words
	Moments                 []moment
	Stops                   map[string][]string // by variant
	Experimenting, Incident bool                // at the first stop
	Sandbox                 bool
	Wide, Tall, Card        picture // only a partial site has cards
	// Sheet has its rows, unless the server lists them when it is asked for the page.
	Sheet contactsheet.Sheet
}

// moment is a stop of a lesson.
type moment struct {
	ID, Title string
	Caption   template.HTML
	Plain     string // the caption without marks
	Alt       string // the picture in words
	Asks      bool   // it is the lesson's question
	Advises   bool   // it is the advice for production
}

// Tale is the lesson without its question and without the stop where the reader is on his own.
func (a account) Tale() (list []moment) {
	for i, m := range a.Moments {
		if !m.Asks && !m.Advises && i < len(a.Moments)-1 {
			list = append(list, m)
		}
	}
	return list
}

// Finding is the last stop of the tale: the picture by which the lesson is known.
func (a account) Finding() string {
	id := ""
	for _, m := range a.Tale() {
		id = m.ID
	}
	return id
}

func (s site) account(draw *studio, p still) (a account, err error) {
	session, err := draw.at(p)
	if err != nil {
		return a, err
	}
	st := session.Status()
	a = account{ID: st.Lesson, Title: st.Title, Claim: st.Claim,
		Alt: st.Description, Experimenting: st.Experimenting, Incident: st.Incident != nil,
		Sandbox: st.Sandbox != nil}
	err = s.addStills(draw, p, &a)
	if err != nil {
		return a, err
	}
	for _, stop := range st.Stops {
		p.stop = stop.ID
		m, err := s.moment(draw, p)
		if err != nil {
			return a, err
		}
		m.Title = cmp.Or(stop.Title, stop.ID)
		a.Moments = append(a.Moments, m)
	}
	wide, tall := wideShape, tallShape
	if st.Incident != nil { // the page has its lines beside the stage, and fewer words under it
		wide.w, wide.h, tall.h = 1022, 704, 500
	}
	for _, want := range []struct {
		to    *picture
		stop  string
		shape shape
	}{{&a.Wide, "", wide}, {&a.Tall, "", tall}, {&a.Card, a.Finding(), cardShape}} {
		if want.shape == cardShape && !draw.content.partial() {
			continue
		}
		if want.to != &a.Wide && draw.content.Lang != "" && draw.content.Lang != p.lang {
			*want.to = a.Wide // one picture is enough for the language that was not asked for
			continue
		}
		p.stop, p.shape = want.stop, want.shape
		*want.to, err = s.picture(draw, p)
		if err != nil {
			return a, err
		}
	}
	return a, nil
}

func (s site) moment(draw *studio, p still) (m moment, err error) {
	var session *app.Session
	session, err = draw.at(p)
	if err != nil {
		return m, err
	}
	st := session.Status()
	m = moment{ID: p.stop, Caption: rich(st.Caption), Plain: plain(st.Caption),
		Alt: st.Description, Asks: st.Question != nil, Advises: st.Heading != ""}
	return m, nil
}
