package pastedtopic

import (
	"errors"
	"strings"

	"highwater/core/amount"
	"highwater/internal/model/drill"
	"highwater/internal/model/forecast"
	"highwater/internal/ops/kafkaconfig"
	"highwater/internal/ui/form"
)

// emitCheckpoints switches off the checkpoints, and group sync with them.
const emitCheckpoints = "emit.checkpoints.enabled"

// DrillCommand is Command for a config of MirrorMaker 2. The command sets all of MirrorMaker's
// fields, to their defaults where the config is silent.
func DrillCommand(text string, lang amount.Lang) (command, note string, err error) {
	var names []string
	for _, f := range drill.Fields() {
		if f.OfMaker {
			names = append(names, f.Name)
		}
	}
	flow, err := kafkaconfig.ParseFlow([]byte(text), append([]string{emitCheckpoints}, names...))
	if errors.Is(err, kafkaconfig.ErrNoFlow) {
		err = errors.New(forecast.Say("drill.paste-no-flow", "line", "A->B.enabled=true").In(lang))
	}
	if err != nil {
		return "", "", err
	}
	if strings.EqualFold(flow.Values[emitCheckpoints], "false") {
		flow.Values[drill.SyncGroups] = "false"
	}
	var entries []forecast.Entry
	for _, name := range names {
		if value, ok := flow.Values[name]; ok {
			entries = append(entries, forecast.Entry{Name: name, Text: value})
		}
	}
	workload, err := drill.Workload{}.With(entries)
	if refused, ok := errors.AsType[*forecast.Error](err); ok { // With has no other errors
		return "", "", errors.New(refused.Text.In(lang))
	}
	var settings []string
	for _, name := range names {
		settings = append(settings, name+"="+workload.Text(name))
	}
	command = form.DrillVerb + " " + drill.Tool + "=" + drill.MirrorMaker + " " +
		strings.Join(settings, " ")
	return command, flowNote(flow, settings, lang), nil
}

func flowNote(flow *kafkaconfig.Flow, settings []string, lang amount.Lang) string {
	var sentences []string
	say := func(key string, args ...any) {
		sentences = append(sentences, forecast.Say(key, args...).In(lang))
	}
	say("drill.paste-read", "items", strings.Join(settings, ", "))
	if flow.Flows > 1 {
		say("drill.paste-flows", "n", flow.Flows)
	}
	if len(flow.Others) > 0 {
		say("drill.paste-others", "items", strings.Join(flow.Others, ", "))
	}
	if flow.Unnamed > 0 {
		say("drill.paste-unnamed", "n", flow.Unnamed)
	}
	return strings.Join(sentences, " ")
}
