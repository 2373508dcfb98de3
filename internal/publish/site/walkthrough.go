package site

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path"
	"strings"

	"highwater/viz/app"
	"highwater/viz/svg"
)

// walkthrough lets a lesson's page be read before the simulator has loaded. Its fields are named
// as in app.Status; web/js/walkthrough.js reads it.
type walkthrough struct {
	Variant       string            `json:"variant"`
	Experimenting bool              `json:"experimenting"` // at the first stop
	Incident      bool              `json:"-"`             // the page has its panel
	Experiment    app.Control       `json:"experiment"`
	Themes        []string          `json:"themes"` // that have pictures
	Stops         []walkthroughStop `json:"stops"`
}

type walkthroughStop struct {
	ID          string        `json:"id"`
	Line        string        `json:"line"`
	Aside       bool          `json:"aside,omitempty"`
	Heading     string        `json:"heading"`
	Caption     string        `json:"caption"`
	Description string        `json:"description"`
	Navigation  []app.Control `json:"navigation"`
	Question    *app.Question `json:"question"` // unanswered, but with its solution
}

// JSON is the form in which the page holds it.
func (w walkthrough) JSON() (string, error) {
	text, err := json.Marshal(w)
	return string(text), err
}

// addWalkthrough collects the texts of the default variant, and adds its pictures: for each shape
// and theme, one file with the stage at every stop.
func (s site) addWalkthrough(draw *studio, p still) (w walkthrough, err error) {
	session, err := draw.at(p)
	if err != nil {
		return w, err
	}
	first := session.Status()
	w = walkthrough{Variant: first.Variant, Experimenting: first.Experimenting,
		Experiment: first.Experiment, Themes: []string{},
		Incident: first.Incident != nil}
	for i, stop := range first.Stops {
		if err := session.Do(stop.Line); err != nil {
			return w, err
		}
		st := session.Status()
		if q, ask := st.Question, session.History().Stops[i].Ask; q != nil && ask != nil {
			q.Reveal = ask.Because.In(p.lang)
			for k := range q.Answers {
				q.Answers[k].Right = ask.Answers[k].Right
				q.Answers[k].Reply = ask.Replies[k].In(p.lang)
			}
		}
		w.Stops = append(w.Stops, walkthroughStop{ID: stop.ID, Line: stop.Line, Heading: st.Heading,
			Caption: st.Caption, Description: st.Description, Question: st.Question,
			Navigation: st.Navigation, Aside: stop.Aside})
	}
	if len(w.Stops) < 2 || !draw.content.hasStills(p.lang) {
		return w, nil
	}
	w.Themes = draw.content.stillThemes()
	for _, p.theme = range w.Themes {
		for _, p.shape = range []shape{wideShape, tallShape} {
			name := fmt.Sprintf("stages-%s-%s.json", p.shape.name, p.theme)
			picture, stops := p, w.Stops
			f, err := draw.file(name, func() ([]byte, error) { return draw.stages(picture, stops) })
			if err != nil {
				return w, err
			}
			s[path.Join(p.lang, p.lesson, name)] = &f
		}
	}
	return w, nil
}

// stages draws each stop as SVG without styles, and returns them as a JSON array.
func (s *studio) stages(p still, stops []walkthroughStop) ([]byte, error) {
	var pictures []string
	for _, stop := range stops {
		p.stop = stop.ID
		session, err := s.at(p)
		if err != nil {
			return nil, err
		}
		var out strings.Builder
		frame := session.Frame(p.shape.w, p.shape.h)
		if err := svg.Write(&out, frame, svg.Options{Bare: true}); err != nil {
			return nil, err
		}
		pictures = append(pictures, out.String())
	}
	var body bytes.Buffer
	encoder := json.NewEncoder(&body)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(pictures)
	return body.Bytes(), err
}
