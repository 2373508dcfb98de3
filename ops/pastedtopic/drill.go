package pastedtopic

import (
	"errors"
	"strings"

	"highwater/explain/drill"
	"highwater/explain/forecast"
	"highwater/ops/kafkaconfig"
	"highwater/text/amount"
	"highwater/text/markup"
	"highwater/viz/form"
)

// DrillCommand is Command for a config of MirrorMaker 2. The command sets all of MirrorMaker's
// fields, to their defaults where the config is silent.
func DrillCommand(text string, lang amount.Lang) (command, note string, err error) {
	scanned, err := kafkaconfig.Scan([]byte(text))
	if err != nil {
		return "", "", err
	}
	entries, notes, err := readMirror(scanned)
	if errors.Is(err, kafkaconfig.ErrNoFlow) {
		err = errors.New(forecast.Say("drill.paste-no-flow", "line", "A->B.enabled=true").In(lang))
	}
	if err != nil {
		return "", "", err
	}
	workload, err := drill.Workload{}.With(entries)
	if refused, ok := errors.AsType[*forecast.Error](err); ok {
		err = errors.New(refused.Text.In(lang))
	}
	if err != nil {
		return "", "", err
	}
	var settings []string
	for _, f := range drill.Fields() {
		if f.OfMaker {
			settings = append(settings, f.Name+"="+workload.Text(f.Name))
		}
	}
	note = forecast.Say("drill.paste-read", "items", strings.Join(settings, ", ")).In(lang)
	for _, n := range notes.public() {
		note += " " + markup.Plain(n.In(lang))
	}
	command = form.DrillVerb + " " + drill.Tool + "=" + drill.MirrorMaker
	return command + " " + strings.Join(settings, " "), note, nil
}
