package advice

import (
	_ "embed" // for go:embed
	"regexp"
	"slices"
	"strings"
	"sync"

	"highwater/text/amount"
	"highwater/text/i18n"
	"highwater/viz/form"
)

// Release is the Kafka on which rebuild-replica was recorded, and whose source the texts cite.
const Release = "4.2.0"

//go:embed procedures.txt
var textFile string

var texts = sync.OnceValue(func() *i18n.Texts {
	parsed, err := i18n.Parse(textFile)
	if err != nil {
		panic(err) // they ship with the program, and its tests parse them
	}
	return parsed
})

// Procedure is a repair that can lose data. Its words are in procedures.txt, under its name.
type Procedure struct {
	Name string
	// Checks are what to look at first, and Proofs afterwards. Neither changes a cluster.
	Checks, Proofs []Step
	// Steps is nil if the repair is only explained.
	Steps []Step
	// Traps are the keys of the ways in which it is known to go wrong.
	Traps []string
	// Scene makes a link to a moment that shows a loss. It may be nil.
	Scene func() string
}

// Step is an instruction, or a thing to look at.
type Step struct {
	Key string
	// Commands are lines for a shell in which the procedure's variables are set.
	Commands []string
}

// Find returns the procedure with a name, or nil.
func Find(name string) *Procedure {
	i := slices.IndexFunc(Procedures, func(p *Procedure) bool { return p.Name == name })
	if i < 0 {
		return nil
	}
	return Procedures[i]
}

var variable = regexp.MustCompile(`\$([A-Z_]+)`)

// Variables lists the shell variables of the commands, in the order of their first use.
func (p *Procedure) Variables() (names []string) {
	for _, step := range slices.Concat(p.Checks, p.Steps, p.Proofs) {
		for _, use := range variable.FindAllStringSubmatch(strings.Join(step.Commands, " "), -1) {
			if !slices.Contains(names, use[1]) {
				names = append(names, use[1])
			}
		}
	}
	return names
}

// Introduction says what the cards are, and what they rest on.
func Introduction(lang amount.Lang) string { return say(lang, "introduction", "release", Release) }

// Title names the procedure.
func (p *Procedure) Title(lang amount.Lang) string { return say(lang, p.Name+".title") }

// Warning says that the repair can lose data, and how: by its chief trap, or else by its cost.
func (p *Procedure) Warning(lang amount.Lang) string {
	key := "cost"
	if slices.Contains(p.Traps, "skipped") {
		key = "skipped"
	}
	return say(lang, "procedure.warning") + " " + p.say(lang, key)
}

// hasSteps reports whether the repair is prescribed, and not only explained.
func (p *Procedure) hasSteps() bool { return p.Steps != nil }

// In words the procedure in a language. An explanation has the same kinds of stages.
func (p *Procedure) In(lang amount.Lang) form.Procedure {
	stage := func(kind, title string, steps ...Step) form.Stage {
		s := form.Stage{Kind: kind, Title: say(lang, "stage."+title)}
		for _, step := range steps {
			s.Steps = append(s.Steps,
				form.Step{Text: p.say(lang, step.Key), Commands: step.Commands})
		}
		return s
	}
	variables := stage("variables", "variables")
	variables.Steps = p.variablesIn(lang)
	out := form.Procedure{Name: p.Name, Title: p.Title(lang), When: p.say(lang, "when")}
	if p.hasSteps() {
		out.Basis = say(lang, "procedure.basis", "release", Release)
		out.Stages = []form.Stage{variables, stage("checks", "checks", p.Checks...),
			stage("steps", "steps", p.Steps...)}
	} else {
		out.Basis = say(lang, "explanation.basis")
		out.Stages = []form.Stage{stage("steps", "does", step("does")), variables,
			stage("checks", "looks", p.Checks...)}
	}
	var traps []Step
	for _, key := range p.Traps {
		traps = append(traps, step(key))
	}
	out.Stages = append(out.Stages, stage("cost", "cost", step("cost")),
		stage("skipped", "skipped", traps...), stage("proofs", "proofs", p.Proofs...))
	if p.Scene != nil {
		out.Scene = &form.Scene{Label: say(lang, "procedure.scene"), Link: p.Scene()}
	}
	return out
}

// Links lead to the documentation that the card's own texts name.
func (p *Procedure) Links(lang amount.Lang) []form.Link {
	notes := Notes{Lang: lang, procedures: Procedures} // so that no other card is added
	notes.referFrom(p)
	return notes.Links()
}

// say gives the procedure's own text for a key, or else the one that all share.
func (p *Procedure) say(lang amount.Lang, key string) string {
	if texts().Has("shared."+key) && !texts().Has(p.Name+"."+key) {
		return say(lang, "shared."+key)
	}
	return say(lang, p.Name+"."+key)
}

// variablesIn describes each variable.
func (p *Procedure) variablesIn(lang amount.Lang) (list []form.Step) {
	for _, name := range p.Variables() {
		key := "variable." + strings.ToLower(strings.ReplaceAll(name, "_", "-"))
		list = append(list, form.Step{Text: "`" + name + "`: " + p.say(lang, key)})
	}
	return list
}

// say gives a text of procedures.txt, with the titles of the procedures that it names.
func say(lang amount.Lang, key string, args ...any) string {
	return (&Notes{Lang: lang}).Say(texts(), key, args...)
}
