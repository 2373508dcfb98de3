package site

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"slices"

	"highwater/book/lessonsearch"
	"highwater/book/link"
	"highwater/publish/contactsheet"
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

// addStills draws every stop of every variant of a lesson, and notes the runs and stops. The
// files of aliases, and of the default variant under its name, are copies.
func (s site) addStills(draw *studio, p still, a *account) error {
	if draw.content.forArticle {
		return nil
	}
	entries, runs, err := draw.stillEntries(p)
	if err != nil {
		return err
	}
	a.Stops = map[string][]string{}
	for _, entry := range entries {
		for _, variant := range entry.Variant {
			a.Stops[variant] = append(a.Stops[variant], entry.Stop[0])
		}
	}
	index := stillIndex{Title: plain(a.Title), Stills: []stillEntry{},
		Dark: draw.content.HasDarkStills()}
	if draw.content.hasStills(p.lang) {
		entries = draw.content.withStills(entries)
		draw.addFormerNames(p.lesson, entries)
		index.Stills = entries
		err := errors.Join(s.addEntries(draw, p, entries), s.addMovedStills(draw, p, entries),
			s.addSceneStills(draw, p, runs, a))
		if err != nil {
			return err
		}
		s.addFormerVariants(draw, p)
	}
	body, err := json.Marshal(index)
	s.page(path.Join(p.lang, p.lesson, "stills.js"),
		fmt.Appendf([]byte("\ufeff"), "document.currentScript.index = %s;\n", body))
	return err
}

// stillEntries lists every stop of every variant.
func (s *studio) stillEntries(p still) (entries []stillEntry, runs []contactsheet.Run, err error) {
	p.shape, p.stop = figureShape, ""
	session, err := s.at(p)
	if err != nil {
		return nil, nil, err
	}
	variants := [][]string{{""}} // the names of each variant
	for i, v := range session.History().Lesson.Variants {
		if i > 0 {
			variants = append(variants, nil)
		}
		variants[i] = append(variants[i], v.ID)
	}
	for _, variantNames := range variants {
		p.variant = variantNames[0]
		session, err = s.at(p)
		if err != nil {
			return nil, nil, err
		}
		run := session.History()
		runs = append(runs, contactsheet.Keep(run))
		for i, stop := range run.Stops {
			stopNames := append([]string{stop.ID}, stop.Aliases...)
			if i == 0 {
				stopNames = append(stopNames, "")
			}
			entries = append(entries, stillEntry{Variant: variantNames, Stop: stopNames,
				Caption: plain(stop.Say.In(p.lang))})
		}
	}
	return entries, runs, nil
}

// withStills removes the entries that the site has no stills of.
func (c Content) withStills(entries []stillEntry) []stillEntry {
	return slices.DeleteFunc(entries,
		func(e stillEntry) bool { return c.FewerStills && e.Variant[0] != "" })
}

// addEntries draws stops in each theme, under all their names. Those stay the same from
// build to build.
func (s site) addEntries(draw *studio, p still, entries []stillEntry) error {
	for _, entry := range entries {
		p.variant, p.stop = entry.Variant[0], entry.Stop[0]
		if err := s.addEntry(draw, p, p.lesson, entry); err != nil {
			return err
		}
	}
	return nil
}

// addEntry puts a picture into the folder of a lesson.
func (s site) addEntry(draw *studio, p still, lesson string, entry stillEntry) error {
	if draw.content.FewerStills {
		entry.Variant = entry.Variant[:1] // no copy under the variant's name
	}
	for _, theme := range draw.content.stillThemes() {
		picture := p
		picture.shape, picture.theme = figureShape, theme
		f, err := draw.file(".svg", func() ([]byte, error) { return draw.svg(picture) })
		if err != nil {
			return err
		}
		for _, stop := range entry.Stop {
			for _, variant := range entry.Variant {
				s[path.Join(p.lang, lesson, stillName(stop, variant, theme))] = new(f)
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
func (p sheet) summarize(lessons []account, place lessonsearch.Place) (summary, error) {
	lang := p.Lang
	if s := place.Section; s != nil {
		return summary{Title: place.Heading(p.texts, lang, ""),
			Caption: plain(place.Summary.In(lang)), Href: lang + "/" + s.Address(lang)}, nil
	}
	i := slices.IndexFunc(lessons, func(a account) bool { return a.ID == place.Lesson })
	if i < 0 {
		return summary{}, fmt.Errorf("there is no lesson %q", place.Lesson)
	}
	a := &lessons[i]
	page := link.Link{Page: path.Join(lang, a.ID) + "/"}.WithOptional("at", place.Stop)
	page = page.WithOptional("variant", place.Variant)
	if p.isInLibrary(a.ID) {
		page = lessonsearch.SceneLink(link.To(a.ID).Merge(page)).On(scenePageOf(lang))
	}
	out := summary{Title: place.Heading(p.texts, lang, a.Title),
		Caption: cmp.Or(plain(place.Summary.In(lang)), a.Claim), Href: page.String()}
	if place.Stop != "" && !slices.Contains(a.Stops[place.Variant], place.Stop) {
		return out, fmt.Errorf("lesson %s has no stop %q in variant %q", a.ID, place.Stop,
			cmp.Or(place.Variant, "default"))
	}
	return out, nil
}
