package form

import (
	"strings"

	"highwater/book/link"
	"highwater/explain/delivery"
	"highwater/explain/forecast"
	"highwater/text/amount"
)

// ProducerVerb is the command that sets the fields of a simulated producer.
const ProducerVerb = "tune"

// Producer is a reader's producer. The zero value has the Java client's defaults.
type Producer struct{ delivery.Settings }

// With implements Values.
func (p Producer) With(entries []forecast.Entry) (Values, error) {
	settings, err := p.Settings.With(entries)
	return Producer{settings}, err
}

var riskTones = map[delivery.Risk]Tone{delivery.Can: Bad, delivery.Cannot: Good}

// Answer implements Values.
func (p Producer) Answer(lang amount.Lang) *Answer {
	a := p.Settings.Answer()
	out := &Answer{
		Title:       forecast.Say("delivery.answer", "client", p.Client()).In(lang),
		Headline:    a.Headline.In(lang),
		Explanation: a.Explanation.In(lang),
		Conditions:  a.Conditions.In(lang),
		Basis:       forecast.Say("box.basis.unchecked").In(lang),
		Decides:     a.Main.Decides,
		Fields:      p.fields(a.Main.Decides, lang),
	}
	if a.Verdicts == nil {
		out.Title = forecast.Say("box.kind.producer").In(lang)
		return out
	}
	out.Basis = forecast.Say("box.basis.producer").In(lang)
	out.Scene = mainScene(a.Main, lang)
	for _, v := range a.Verdicts {
		part := Part{Title: v.Title().In(lang), Value: v.Value.In(lang), Tone: riskTones[v.Risk],
			Lines: paragraphs(lang, v.Why, v.Cure)}
		if v.Kind == delivery.Outage {
			part.Lines = paragraphs(lang, v.Why, a.Buffer, v.Cure)
		}
		if v.Why == a.Explanation {
			part.Lines = paragraphs(lang, v.Cure)
		}
		if v.Kind != a.Main.Kind && v.Risk != delivery.Cannot && v.Scene.Stop != "" {
			part.Scene = producerScene(v.Scene, lang)
		}
		out.Parts = append(out.Parts, part)
	}
	out.Details = []Section{{Title: forecast.Say("forecast.assumptions").In(lang),
		Lines: paragraphs(lang, a.Assumptions...)}}
	return out
}

// mainScene is nil if no lesson shows the verdict.
func mainScene(main delivery.Verdict, lang amount.Lang) *Scene {
	if main.Decides == delivery.MinISR || main.Decides == delivery.Unclean {
		return Example("#lesson=unclean-election", lang)
	} else if main.Scene.Stop == "" {
		return nil
	}
	scene := producerScene(main.Scene, lang)
	scene.Note = forecast.Say("delivery.scene-note").In(lang)
	if names := strings.Join(main.Scene.Changed, ", "); names != "" {
		scene.Note += " " + forecast.Say("delivery.scene-changed", "names", names).In(lang)
	}
	return scene
}

// paragraphs leaves out the empty texts.
func paragraphs(lang amount.Lang, texts ...forecast.Text) (lines []string) {
	for _, text := range texts {
		if text.EN != "" {
			lines = append(lines, text.In(lang))
		}
	}
	return lines
}

func (p Producer) fields(decides string, lang amount.Lang) (list []Field) {
	for _, f := range delivery.Fields() {
		if p.Matters(f) {
			list = append(list, Field{Name: f.Name, Label: f.Title().In(lang),
				Value: p.Words(f, lang), Hint: f.Takes().In(lang), Verb: ProducerVerb,
				Choices: f.Choices, Advanced: f.Advanced && f.Name != decides})
			if f.Name == delivery.Replicas || f.Name == delivery.MinISR {
				list[len(list)-1].Source = Assumed
			}
		}
	}
	return list
}

func producerScene(scene delivery.Scene, lang amount.Lang) *Scene {
	l := link.To(delivery.Lesson).With("at", scene.Stop)
	for _, p := range scene.Params {
		l = l.With("set."+p.Name, p.Text)
	}
	return &Scene{Label: forecast.Say("box.see").In(lang), Link: l.Readable()}
}
