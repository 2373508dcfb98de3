package events

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/cluster"
)

// Short returns the text key of the event's sentence in a caption.
func (e Event) Short() string {
	for _, v := range byKind[e.Kind].variants {
		if v.short && v.matches(e) {
			return "event." + v.key
		}
	}
	return "event." + e.Kind.String()
}

// Long returns the text key and the tone of the event's entry in the event list.
func (e Event) Long(texts *i18n.Texts) (key, tone string) {
	r := &byKind[e.Kind]
	key, tone = "event."+e.Kind.String(), cmp.Or(r.tone, Plain)
	i := slices.IndexFunc(r.variants, func(v variant) bool { return v.tone != "" && v.matches(e) })
	if i >= 0 {
		key, tone = "event."+r.variants[i].key, r.variants[i].tone
	}
	if texts.Has(key + "-long") {
		return key + "-long", tone
	}
	return e.Short(), tone
}

// Capital begins a text with a capital letter.
func Capital(text string) string {
	initial, size := utf8.DecodeRuneInString(text)
	if size == 0 {
		return ""
	}
	return string(unicode.ToUpper(initial)) + text[size:]
}

// List joins the first few names, and counts the others.
func List(t *i18n.Texts, lang i18n.Lang, names []string) string {
	const namedMax = 3
	switch last := len(names) - 1; {
	case len(names) > namedMax:
		return t.Say(lang, "incident.and-more", "list", strings.Join(names[:namedMax], ", "),
			"n", len(names)-namedMax)
	case last > 0:
		return t.Say(lang, "incident.and", "list", strings.Join(names[:last], ", "),
			"last", names[last])
	}
	return strings.Join(names, "")
}

// NodeName names a node with its noun, and with its cluster if there were several at the time. form
// is "" or, for the genitive, "-gen".
func NodeName(t *i18n.Texts, lang i18n.Lang, w *world.World, id api.NodeID, form string,
	clusters int) string {
	noun := func(kind string) string { return "noun." + kind + form }
	var name string
	switch {
	case id.IsMaker():
		return "MirrorMaker"
	case cluster.Producer(w, id) != nil:
		return t.Say(lang, noun("producer"), "name", w.Name(id))
	case cluster.Consumer(w, id) != nil, w.MemberByID(id) != nil:
		return t.Say(lang, noun("consumer"), "name", w.Name(id))
	case id.IsController():
		name = t.Say(lang, noun("controller"))
	case id.IsBroker():
		name = t.Say(lang, noun("broker"), "name", id.Local())
	default:
		return t.Say(lang, noun("client"))
	}
	if clusters < 2 {
		return name
	}
	return t.Say(lang, "noun.in-cluster", "node", name, "cluster", cluster.Letter(id.Cluster()))
}
