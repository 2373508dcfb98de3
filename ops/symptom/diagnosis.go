package symptom

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"highwater/explain/forecast"
	"highwater/ops/causescene"
	"highwater/text/amount"
	"highwater/viz/form"
)

// Diagnosis is the check and the remedy on a cause's card.
type Diagnosis struct {
	// Check says what confirms the cause. Command changes nothing, and may be "".
	Check   string `json:"check"`
	Command string `json:"command"`
	// Remedy is nil if the cause needs none, or its explanation has it.
	Remedy *form.Part `json:"remedy,omitempty"`
}

// Figure is the scene that plays in an answer.
type Figure struct {
	// Name is that of a causescene.Scene.
	Name string `json:"name"`
	// Note says whether it has the reader's values. Own, if not nil, is a lesson that takes them.
	Note string      `json:"note"`
	Own  *form.Scene `json:"own,omitempty"`
}

// FigureOfStop is nil if no scene stands for the stop to which a log message links.
func FigureOfStop(lesson, stop string, lang amount.Lang) *Figure {
	scene, ok := causescene.OfStop(lesson, stop)
	if !ok {
		return nil
	}
	return &Figure{Name: scene.Name, Note: forecast.Say("box.scene.example").In(lang)}
}

// Diagnose words the card of a cause, which must be one of the symptom's. The figure may be nil.
func (c Case) Diagnose(symptom, key string, lang amount.Lang) (*form.Answer, *Diagnosis, *Figure) {
	ranked := c.rankAll(c.lists(lang), symptom)
	l := ranked[slices.IndexFunc(ranked, func(r candidate) bool { return r.key == key })].list
	cause := causes()[key]
	a := &form.Answer{Title: l.label("seen-" + symptom), Explanation: l.say(key),
		Conditions: l.label(cause.like + ".if"),
		Headline:   l.label("possible", "cause", l.label(cause.like+".title"))}
	d := &Diagnosis{Check: l.say(cause.like + ".check"), Command: cause.command}
	if texts().Has("symptoms." + key + ".cure") {
		d.Remedy = &form.Part{Lines: []string{l.say(key + ".cure")}}
		d.Remedy.Procedures = l.notes.Procedures()
		d.Remedy.Links = l.notes.Links()
	} else if links := l.notes.Links(); links != nil {
		a.Parts = []form.Part{{Links: links}}
	}
	basis := []string{l.label("basis-chosen")}
	figure := c.figure(cause.scenes, l)
	if figure != nil {
		if l.isPasted && l.unread == nil {
			figure.Own = l.ownScenes[key]
		}
		basis = append(basis, l.label("basis-scene"))
	}
	a.Basis = strings.Join(append(basis, l.notes.Basis()), " ")
	return a, d, figure
}

// figure takes the scene that has most of the reader's values, and says which those are.
func (c Case) figure(scenes []string, l *list) (figure *Figure) {
	var most []string
	for _, name := range scenes {
		scene, _ := causescene.Named(name)
		if shared := c.sharedValues(scene, l.lang); figure == nil || len(shared) > len(most) {
			figure, most = &Figure{Name: name}, shared
		}
	}
	switch {
	case most != nil:
		figure.Note = l.label("scene-has", "values", strings.Join(most, ", "))
	case figure != nil:
		figure.Note = forecast.Say("box.scene.example").In(l.lang)
	}
	return figure
}

// sharedValues are those of a scene that the reader has stated too.
func (c Case) sharedValues(scene causescene.Scene, lang amount.Lang) (shared []string) {
	for _, value := range scene.Has {
		name, words, _ := strings.Cut(value, "=")
		i := slices.IndexFunc(c.Pasted, func(s form.Setup) bool {
			own := listOf(s, amount.EN).values[name]
			return s.States(name) && slices.Equal(strings.Fields(own), strings.Fields(words))
		})
		if i >= 0 {
			shared = append(shared, "`"+name+"` ("+listOf(c.Pasted[i], lang).values[name]+")")
		}
	}
	return shared
}

func capitalised(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	return string(unicode.ToUpper(first)) + text[size:]
}
