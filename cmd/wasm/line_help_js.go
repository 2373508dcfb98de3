//go:build js && wasm

package main

import (
	"strings"
	"syscall/js"

	"highwater/assets"
	"highwater/sim/completion"
	"highwater/sim/kafkacli"
	"highwater/sim/line"
	"highwater/text/i18n"
)

// lineHelp takes a history's text before and after the caret, and a language. It returns the type
// Help of web/js/line-help.js.
func lineHelp(_ js.Value, args []js.Value) any {
	verb, choices := completion.InHistory(args[0].String(), args[1].String())
	words := []any{}
	for _, word := range choices.Words {
		words = append(words, completion.Finished(word))
	}
	form, about := describeVerb(verb, i18n.Lang(args[2].String()))
	return map[string]any{"form": form, "about": about,
		"typed": choices.Typed, "words": words, "common": choices.Common()}
}

func describeVerb(name string, lang i18n.Lang) (form, about string) {
	texts, err := i18n.Parse(assets.Texts) // it remembers the result for the session's texts
	if err != nil {
		panic(err) // the session has started with them
	}
	if verb, isVerb := line.Find(name); isVerb {
		return verb.Usage(), texts.Say(lang, "verb."+name)
	} else if usage := kafkacli.Usage(name); usage != nil {
		return strings.Join(usage, "\n"), texts.Say(lang, "tools.about")
	}
	return "", ""
}
