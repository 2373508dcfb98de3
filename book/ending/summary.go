package ending

import (
	"cmp"
	"slices"
	"strings"

	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/text/i18n"
)

// Summary tells one design of a part. Its texts have markup, except Configs.
type Summary struct {
	Title string
	// Tries name the design in each round, and Wins in those where it holds.
	Tries, Wins []string
	Choices     []Choice
	// Threats are the accidents that still beat it.
	Threats []Accident
	// Searched has the limits of each search that has found no accident.
	Searched []string
	Configs  []Block
}

// Choice is the value of a dial, with the accidents that appear if only that dial is turned.
type Choice struct {
	Label    string
	Prevents []Accident
}

// Accident is a stored one.
type Accident struct {
	// Condition is the other value of a dial, or the round of a threat.
	Condition, Name string
	// Address plays it on the level's page. It is relative to a chapter.
	Address string
}

// Text is that of its link.
func (a Accident) Text() string { return a.Condition + " → " + a.Name }

// writer words a design. It keeps the first error of playing an accident.
type writer struct {
	*Part
	design lesson.Design
	texts  *i18n.Texts
	lang   string
	err    error
}

func (w *writer) say(key string, args ...any) string {
	return w.texts.Say(i18n.Lang(w.lang), key, args...)
}

// Summarize plays the accidents that it names.
func (p *Part) Summarize(design lesson.Design, texts *i18n.Texts, lang string) (Summary, error) {
	w := &writer{Part: p, design: design, texts: texts, lang: lang}
	s := Summary{Title: w.title(), Tries: p.triesOf(design), Wins: p.winsOf(design)}
	s.Configs, w.err = w.blocks()
	for dial := range design {
		s.Choices = append(s.Choices, Choice{Label: w.label(dial), Prevents: w.prevented(dial)})
	}
	for _, r := range p.rounds {
		for _, promise := range r.Promises {
			if a, isFound := w.accident(r, design, &promise); isFound {
				a.Condition = w.say("ending.round", "n", r.number)
				s.Threats = withAccident(s.Threats, a)
			}
			limits := w.say("ending.searched", "promise", promise.Title.In(lang),
				"faults", promise.Faults.In(lang), "steps", promise.Steps)
			if r.Verdict(design, &promise).Attacks > 0 && !slices.Contains(s.Searched, limits) {
				s.Searched = append(s.Searched, limits)
			}
		}
	}
	return s, w.err
}

// title tells a level's later parts by their first round.
func (w *writer) title() string {
	title := w.Lesson.Title.In(w.lang)
	if first := w.rounds[0].variant; first.ID != w.Lesson.Variants[0].ID {
		title += " · " + first.Title.In(w.lang)
	}
	return title
}

func (w *writer) valueLabel(dial *lesson.Param, value string) string {
	return cmp.Or(dial.Labels[slices.Index(dial.Values, value)].In(w.lang), value)
}

func (w *writer) label(index int) string {
	dial, value := w.dials()[index], w.design[index]
	label := dial.Title.In(w.lang) + ": " + w.valueLabel(dial, value)
	if value == dial.Config.Lacked {
		return w.say("ending.lacked", "choice", label)
	}
	return label
}

// judgedRound is the last in which the design holds, or else the first.
func (w *writer) judgedRound() round { return w.rounds[max(w.heldIn(w.design), 0)] }

// prevented counts only the promises that the design keeps, and tries the nearest values first.
func (w *writer) prevented(index int) (accidents []Accident) {
	r, dial := w.judgedRound(), w.dials()[index]
	at := slices.Index(dial.Values, w.design[index])
	lower := slices.Clone(dial.Values[:at])
	slices.Reverse(lower)
	for _, value := range append(lower, dial.Values[at+1:]...) {
		other := slices.Clone(w.design)
		other[index] = value
		for _, promise := range r.Promises {
			if r.Verdict(w.design, &promise).Attacks == 0 {
				continue
			}
			if a, isFound := w.accident(r, other, &promise); isFound {
				a.Condition = w.valueLabel(dial, value)
				accidents = withAccident(accidents, a)
			}
		}
	}
	return accidents
}

// withAccident keeps the first of those that have one cause.
func withAccident(list []Accident, a Accident) []Accident {
	if slices.ContainsFunc(list, func(other Accident) bool { return other.Name == a.Name }) {
		return list
	}
	return append(list, a)
}

func (w *writer) accident(r round, design lesson.Design, p *lesson.Promise) (Accident, bool) {
	script := r.Verdict(design, p).Accident
	if script == nil {
		return Accident{}, false
	}
	address := link.Link{Page: "../../" + w.Lesson.ID + "/"}.With("round", r.variant.ID).
		With("design", strings.Join(design, itemSeparator)).With("by", "ghost").
		With("accident", p.Name).String()
	key := w.lang + address
	if w.causes[key] == "" {
		run, err := w.Lesson.Play(r.variant.ID, r.Settings(design))
		if err != nil {
			w.err = cmp.Or(w.err, err)
			return Accident{}, false
		}
		cause, err := gameplay.CauseOf(run, p, script, w.lang)
		w.causes[key] = cause.Name
		w.err = cmp.Or(w.err, err)
	}
	return Accident{Name: w.causes[key], Address: address}, true
}
