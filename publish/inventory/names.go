package inventory

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/text/brokerids"
	"highwater/viz/app"
)

type texts map[string]bool

// wording is the texts of a figure.
type wording struct {
	// all has those for a screen reader too.
	all, visible texts
	// byWidth has those that are visible with the figure's own value.
	byWidth map[float32]texts
}

func newWording() wording {
	return wording{all: texts{}, visible: texts{}, byWidth: map[float32]texts{wide: {}, phone: {}}}
}

// note adds those of the session's picture.
func (w wording) note(s *app.Session, at sight) {
	show := func(text string) {
		w.all[text], w.visible[text] = true, true
		if !at.aside {
			w.byWidth[at.W][text] = true
		}
	}
	for i := range at.Ops {
		show(at.Ops[i].Text)
	}
	report := s.FigureReport()
	for _, stop := range report.Stops {
		show(stop.Title)
	}
	if report.Control != nil {
		show(report.Control.Label)
		show(report.Control.Value)
	}
	w.all[at.Say] = true
	for i := range at.Groups {
		w.all[at.Groups[i].Say] = true
	}
	for _, move := range report.Offer.Moves {
		w.all[move.Name] = true
	}
}

// listNames keeps those of a lesson's names that the figure has.
func (l *List) listNames(w wording, names []string) {
	l.Names = w.all.among(names)
	l.Unseen = w.visible.lacking(l.Names)
	l.WideOnly = append(l.WideOnly, w.byWidth[phone].lacking(w.byWidth[wide].among(l.Names))...)
	slices.Sort(l.WideOnly)
	l.WideOnly = slices.Compact(l.WideOnly)
}

// clashIn reports the first displaced name that a figure shows.
func clashIn(visible texts, displaced []lesson.Setting) string {
	for _, name := range displaced {
		if len(visible.among([]string{name.Value})) > 0 {
			return fmt.Sprintf("rename: this figure already shows %s; choose another name, or "+
				"add %[1]s=NEW", name.Name)
		}
	}
	return ""
}

// lacking returns the names that among does not.
func (t texts) lacking(names []string) []string {
	found := t.among(names)
	return slices.DeleteFunc(slices.Clone(names),
		func(name string) bool { return slices.Contains(found, name) })
}

// among returns the names that occur in the texts. Brokers count together, since one has to give
// its number up for another to take it.
func (t texts) among(names []string) []string {
	all := strings.Join(slices.Collect(maps.Keys(t)), "|") // no match may span two texts
	hasBroker := numberedBroker.MatchString(all)
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		if strings.HasPrefix(name, brokerids.Prefix) {
			return !hasBroker
		}
		return !strings.Contains(all, strings.TrimPrefix(name, "value:")) ||
			!wholeName(name).MatchString(all)
	})
}

var numberedBroker = regexp.MustCompile(`(?i)(?:broker|брокер)\pL*[\s\x{a0}]\d`)

// wholeName matches a name of a rename as a word, or as the topic of a partition.
func wholeName(name string) *regexp.Regexp {
	const apart = `[^\pL\d_#-]`
	word := regexp.QuoteMeta(strings.TrimPrefix(name, "value:"))
	return regexp.MustCompile(`(?:^|` + apart + `)` + word + `(?:$|-\d|` + apart + `)`)
}
