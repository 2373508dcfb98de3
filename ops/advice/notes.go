package advice

import (
	"regexp"
	"slices"
	"strings"

	"highwater/text/amount"
	"highwater/text/i18n"
	"highwater/viz/form"
)

var reference = regexp.MustCompile(`\{((procedure|docs)-([a-z0-9-]+))\}`)

// Notes collects what the texts of one piece of advice refer to, and what they rest on.
type Notes struct {
	Lang amount.Lang
	// Simulated says that the simulator reproduces the message that the advice is about.
	Simulated bool

	procedures []*Procedure
	links      []form.Link
	sources    []string
	unchecked  bool
}

// Say is Texts.Say with the references filled in. It finds them before the arguments are, so a
// pasted value cannot pose as one.
func (n *Notes) Say(from *i18n.Texts, key string, args ...any) string {
	lang := i18n.Lang(n.Lang)
	args = slices.Concat(args, n.refer(from.Say(lang, key)))
	if from.Has(key + ".source") {
		for source := range strings.SplitSeq(from.Say(lang, key+".source"), ", ") {
			n.sources = appendOnce(n.sources, source)
		}
	} else {
		n.unchecked = true
	}
	return from.Say(lang, key, args...)
}

// refer notes the references of a text, and returns the arguments that fill them in.
func (n *Notes) refer(text string) (args []any) {
	for _, found := range reference.FindAllStringSubmatch(text, -1) {
		placeholder, kind, name := found[1], found[2], found[3]
		if p := Find(name); kind == "procedure" && p != nil {
			n.Add(p)
			args = append(args, placeholder, quoted(n.Lang, p.Title(n.Lang)))
		}
		if link, known := documentation[name]; kind == "docs" && known {
			n.links = appendOnce(n.links, link)
			args = append(args, placeholder, link.Label)
		}
	}
	return args
}

// Add notes a procedure, and all that its own texts refer to.
func (n *Notes) Add(p *Procedure) {
	if slices.Contains(n.procedures, p) {
		return
	}
	n.procedures = append(n.procedures, p)
	n.referFrom(p)
}

func (n *Notes) referFrom(p *Procedure) {
	for _, key := range texts().Keys() {
		if strings.HasPrefix(key, p.Name+".") {
			n.refer(texts().Say(i18n.Lang(n.Lang), key))
		}
	}
}

func quoted(lang amount.Lang, title string) string {
	if lang == amount.RU {
		return "«" + title + "»"
	}
	return "“" + title + "”"
}

func appendOnce[T comparable](list []T, item T) []T {
	if slices.Contains(list, item) {
		return list
	}
	return append(list, item)
}

// Procedures are those that the texts have named.
func (n *Notes) Procedures() (list []form.Procedure) {
	for _, p := range n.procedures {
		list = append(list, p.In(n.Lang))
	}
	return list
}

// Links lead to the documentation that the texts have named.
func (n *Notes) Links() (list []form.Link) {
	for _, link := range n.links {
		link.Label = say(n.Lang, "documentation", "product", link.Label)
		list = append(list, link)
	}
	return list
}

// Annotate gives a part the procedures, the links and the basis of its lines.
func (n *Notes) Annotate(part *form.Part) {
	part.Procedures, part.Links, part.Basis = n.Procedures(), n.Links(), n.Basis()
}

// Sources are the places in Kafka's source that the texts were read against.
func (n *Notes) Sources() []string { return slices.Clone(n.sources) }

// Grounds lists what the texts rest on, the firmest first: tried, simulated, read or unchecked.
func (n *Notes) Grounds() (list []string) {
	add := func(holds bool, ground string) {
		if holds {
			list = append(list, ground)
		}
	}
	add(slices.ContainsFunc(n.procedures, (*Procedure).hasSteps), "tried")
	add(n.Simulated, "simulated")
	add(len(n.sources) > 0, "read")
	add(n.unchecked, "unchecked")
	return list
}

// Basis says the Grounds in sentences.
func (n *Notes) Basis() string {
	var sentences []string
	for i, ground := range n.Grounds() {
		if ground == "unchecked" && i > 0 {
			ground = "rest-unchecked"
		}
		sentences = append(sentences, say(n.Lang, "basis."+ground, "release", Release,
			"sources", "`"+strings.Join(n.sources, "`, `")+"`"))
	}
	return strings.Join(sentences, " ")
}
