package site

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path"
	"strings"
	"sync"

	"highwater/viz/app"
	"highwater/viz/i18n"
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
	// Only the default variant's has this.
	Variants []string `json:"variants,omitempty"` // that have pictures
}

// stages is a file with a variant's texts, and its stage at every stop as SVG without styles.
type stages struct {
	walkthrough
	Pictures []string `json:"pictures"`
}

type walkthroughStop struct {
	ID          string        `json:"id"`
	Aliases     []string      `json:"aliases,omitempty"`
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

// addWalkthrough returns the texts of the default variant, and adds the stages of every variant.
func (s site) addWalkthrough(draw *studio, p still) (w walkthrough, err error) {
	if w, err = draw.walkthrough(p); err != nil {
		return w, err
	}
	// An article's site has no stills of its own, but its links to the lessons need these.
	if len(w.Stops) < 2 || !draw.content.hasStills(p.lang) && !draw.content.forArticle {
		return w, nil
	}
	w.Themes, w.Variants = draw.content.stillThemes(), []string{w.Variant}
	session, err := draw.at(p)
	if err != nil {
		return w, err
	}
	for _, v := range session.History().Lesson.Variants {
		if v.ID != w.Variant {
			w.Variants = append(w.Variants, v.ID)
		}
	}
	for _, variant := range w.Variants {
		other := p
		other.variant = variant
		if err := s.addStages(draw, other); err != nil {
			return w, err
		}
	}
	return w, nil
}

// addStages adds a variant's file for each shape and theme. They are compressed, because a link to
// a stop waits for one, and not every host compresses.
func (s site) addStages(draw *studio, p still) error {
	texts := sync.OnceValues(func() (walkthrough, error) { return draw.walkthrough(p) })
	for _, theme := range draw.content.stillThemes() {
		for _, shape := range []shape{wideShape, tallShape} {
			picture := p
			picture.theme, picture.shape = theme, shape
			name := fmt.Sprintf("stages-%s-%s-%s.json.gz", p.variant, shape.name, theme)
			f, err := draw.file(name, func() ([]byte, error) {
				w, err := texts()
				if err != nil {
					return nil, err
				}
				return draw.stages(picture, w)
			})
			if err != nil {
				return err
			}
			s[path.Join(p.lang, p.lesson, name)] = &f
		}
	}
	return nil
}

// walkthrough collects the texts of a variant.
func (s *studio) walkthrough(p still) (w walkthrough, err error) {
	session, err := s.at(p)
	if err != nil {
		return w, err
	}
	texts, err := s.parsedTexts()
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
				if !ask.Answers[k].Right {
					q.Answers[k].Reply = texts.Say(i18n.Lang(p.lang), "answer.chosen",
						"chosen", q.Answers[k].Text, "reply", ask.Replies[k].In(p.lang))
				}
			}
		}
		w.Stops = append(w.Stops, walkthroughStop{ID: stop.ID, Line: stop.Line, Heading: st.Heading,
			Caption: st.Caption, Description: st.Description, Question: st.Question,
			Navigation: st.Navigation, Aside: stop.Aside,
			Aliases: session.History().Stops[i].Aliases})
	}
	return w, nil
}

// stages draws each stop of a walkthrough, and returns the file.
func (s *studio) stages(p still, w walkthrough) ([]byte, error) {
	var pictures []string
	for _, stop := range w.Stops {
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
	if err := encoder.Encode(stages{w, pictures}); err != nil {
		return nil, err
	}
	return compress(body.Bytes(), "gzip", standard.gzip)
}
