package site

import (
	"cmp"
	"encoding/json"
	"fmt"
	"path"
	"slices"

	"highwater/internal/course/lessonsearch"
	"highwater/internal/publish/contactsheet"
)

// stillName is the file name of a figure's still: STOP[.VARIANT][.dark].svg.
func stillName(stop, variant, theme string) string {
	name := cmp.Or(stop, "index")
	if variant != "" {
		name += "." + variant
	}
	if theme != "light" {
		name += "." + theme
	}
	return name + ".svg"
}

// stillIndex tells embed.js which stills a lesson has. It is a script, which loads across origins
// without CORS headers, and has a byte order mark for hosts that send no charset.
type stillIndex struct {
	Title  string       `json:"title"`
	Dark   bool         `json:"dark"`
	Stills []stillEntry `json:"stills"`
}

// stillEntry has all names of a variant and a stop. The first of each make the file name.
type stillEntry struct {
	Variant []string `json:"variant"`
	Stop    []string `json:"stop"`
	Caption string   `json:"caption"`
}

// addStills draws every stop of every variant of a lesson, and notes the runs and captions. The
// files of aliases, and of the default variant under its name, are copies.
func (s site) addStills(draw *studio, p still, a *account) error {
	if draw.content.forArticle {
		return nil
	}
	session, err := draw.at(p)
	if err != nil {
		return err
	}
	variants := [][]string{{""}} // the names of each variant
	for i, v := range session.History().Lesson.Variants {
		if i > 0 {
			variants = append(variants, nil)
		}
		variants[i] = append(variants[i], v.ID)
	}
	a.Captions = map[lessonsearch.Place]string{}
	index := stillIndex{Title: plain(session.Status().Title), Stills: []stillEntry{},
		Dark: len(draw.content.stillThemes()) > 1}
	for _, variantNames := range variants {
		p.variant, p.stop, p.shape = variantNames[0], "", figureShape
		if session, err = draw.at(p); err != nil {
			return err
		}
		run := session.History()
		a.runs = append(a.runs, contactsheet.Keep(run))
		for i, stop := range run.Stops {
			p.stop = stop.ID
			stopNames := append([]string{stop.ID}, stop.Aliases...)
			if i == 0 {
				stopNames = append(stopNames, "")
			}
			for _, variant := range variantNames {
				place := lessonsearch.Place{Lesson: p.lesson, Variant: variant, Stop: stop.ID}
				a.Captions[place] = plain(stop.Say.In(p.lang))
			}
			if !draw.content.hasStills(p.lang) {
				continue
			}
			index.Stills = append(index.Stills,
				stillEntry{variantNames, stopNames, plain(stop.Say.In(p.lang))})
			if err := s.addStill(draw, p, stopNames, variantNames); err != nil {
				return err
			}
		}
	}
	if draw.content.hasStills(p.lang) {
		if err := s.addSceneStills(draw, p, a.runs[0]); err != nil {
			return err
		}
	}
	body, err := json.Marshal(index)
	s.page(path.Join(p.lang, p.lesson, "stills.js"),
		fmt.Appendf([]byte("\ufeff"), "document.currentScript.index = %s;\n", body))
	return err
}

// addStill draws one stop in each theme, under names that stay the same from build to build.
func (s site) addStill(draw *studio, p still, stopNames, variantNames []string) error {
	for _, p.theme = range draw.content.stillThemes() {
		picture := p
		f, err := draw.file(".svg", func() ([]byte, error) { return draw.svg(picture) })
		if err != nil {
			return err
		}
		for _, stop := range stopNames {
			for _, variant := range variantNames {
				s[path.Join(p.lang, p.lesson, stillName(stop, variant, p.theme))] = new(f)
			}
		}
	}
	return nil
}

// file draws a file now, or leaves it for the server to draw on request.
func (s *studio) file(name string, render func() ([]byte, error)) (f file, err error) {
	f.mime = typeOf(name)
	if !s.onDemand {
		f.body, err = render()
		return f, err
	}
	f.render = func() ([]byte, error) {
		s.mu.Lock()
		defer s.mu.Unlock()
		return render()
	}
	return f, nil
}

// summary describes a lesson, a stop or a scenario wherever a page links to it.
type summary struct {
	Title   string `json:"title"`
	Caption string `json:"text"`
	Href    string `json:"href"` // relative to the root of the site
}

// summarize fails if the place does not exist, so that the site has no dead links.
func summarize(lang string, lessons []account, place lessonsearch.Place) (summary, error) {
	i := slices.IndexFunc(lessons, func(a account) bool { return a.ID == place.Lesson })
	if i < 0 {
		return summary{}, fmt.Errorf("there is no lesson %q", place.Lesson)
	}
	a := &lessons[i]
	question := place.Question.In(lang)
	out := summary{Title: cmp.Or(place.Scenario.In(lang), a.Title),
		Caption: cmp.Or(question, a.Claim), Href: path.Join(lang, a.ID) + "/"}
	if place.Stop == "" {
		if place.Variant != "" {
			out.Href += "#variant=" + place.Variant
		}
		return out, nil
	}
	stop := lessonsearch.Place{Lesson: place.Lesson, Variant: place.Variant, Stop: place.Stop}
	caption, ok := a.Captions[stop]
	if !ok {
		return out, fmt.Errorf("lesson %s has no stop %q in variant %q", a.ID, place.Stop,
			cmp.Or(place.Variant, "default"))
	}
	out.Caption = cmp.Or(question, caption)
	out.Href += "#at=" + place.Stop
	if place.Variant != "" {
		out.Href += "&variant=" + place.Variant
	}
	return out, nil
}
