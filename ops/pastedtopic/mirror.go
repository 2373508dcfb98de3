package pastedtopic

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"highwater/core/configvalue"
	"highwater/explain/drill"
	"highwater/explain/forecast"
	"highwater/ops/kafkaconfig"
	"highwater/viz/form"
)

// emitCheckpoints switches off the checkpoints, and group sync with them.
const emitCheckpoints = "emit.checkpoints.enabled"

var (
	// makerName matches a setting that only MirrorMaker 2 has, and makerSign one of its classes.
	makerName = regexp.MustCompile(`->[\w-]+\.(enabled|topics)$|^(source|checkpoint)connector$|` +
		`^(connectcluster|(topics|groups)pattern)$|source.?cluster.?alias|offset.?lag.?max|` +
		`sync.?group.?offsets.|emit.?checkpoints.|replication.?policy.`)
	makerSign = regexp.MustCompile(`class\W+[\w.]*Mirror\w+Connector|kind\W+KafkaMirrorMaker2|` +
		`(source|checkpoint)Connector["' \t]*:`)
	// connectorSign matches the config of a connector on a Connect cluster.
	connectorSign = regexp.MustCompile(`connector\.class|sourceConnector`)
)

// Mirror reads a config of MirrorMaker 2. A connector's config or an excerpt, which enables no
// flow, gets a note. Any other text gives kafkaconfig.ErrNoFlow.
func Mirror(text *kafkaconfig.Text) (form.Paste, error) {
	entries, n, err := readMirror(text)
	if errors.Is(err, kafkaconfig.ErrNoFlow) {
		return form.Paste{}, err
	} else if err != nil {
		n.flag(noteMalformed)
	}
	return screened(entries, n, form.MirrorValues{}), nil
}

// readMirror leaves the values unchecked. With the error of a malformed document, it also returns
// what the single lines say.
func readMirror(text *kafkaconfig.Text) ([]forecast.Entry, notebook, error) {
	if !text.Matches(makerSign) && !text.Sets(makerName) {
		return nil, nil, kafkaconfig.ErrNoFlow
	}
	names := []string{emitCheckpoints}
	for _, f := range drill.Fields() {
		if f.OfMaker {
			names = append(names, f.Name)
		}
	}
	flow, err := text.Flow(names)
	if errors.Is(err, kafkaconfig.ErrNoFlow) { // an excerpt, which has its note
		err = nil
	}
	n := mirrorNotes(flow, names, text.Matches(connectorSign))
	return withoutCheckpointSwitch(flow.Entries, n), n, err
}

// withoutCheckpointSwitch replaces emit.checkpoints.enabled, which is no field, by its effect.
func withoutCheckpointSwitch(entries []forecast.Entry, n notebook) []forecast.Entry {
	isOff := slices.Contains(n[form.NoteUnread], emitCheckpoints)
	isKnown := !isOff
	entries = slices.DeleteFunc(entries, func(e forecast.Entry) bool {
		if e.Name == emitCheckpoints {
			isOn, isValid := configvalue.Bool(e.Text)
			isOff, isKnown = !isOn, isValid
		}
		return e.Name == emitCheckpoints
	})
	n.remove(form.NoteUnread, emitCheckpoints)
	switch {
	case !isKnown:
		n.add(form.NoteUnread, drill.SyncGroups)
	case isOff:
		n.flag(noteNoCheckpoints)
		entries = append(entries, forecast.Entry{Name: drill.SyncGroups, Text: "false"})
	}
	return entries
}

func mirrorNotes(flow *kafkaconfig.Flow, wanted []string, isConnector bool) notebook {
	n := notesOn(flow.Selection)
	for _, name := range flow.Others {
		setting, ofProducer := strings.CutPrefix(name, "producer.")
		if meant := kafkaconfig.MeantOfMaker(name); meant != "" {
			n.add(noteMisspelt, meant)
		} else if isConnector && ofProducer && !strings.HasPrefix(setting, "override.") {
			n.add(noteNoOverride, name)
		} else if slices.Contains(wanted, name) {
			n.add(noteRelated, name)
		} else {
			n.add(form.NoteOthers, name)
		}
	}
	if flow.Loops {
		n.add(form.NoteLoop, drill.Policy)
	} else if flow.MayLoop {
		n.add(form.NoteMayLoop, drill.Policy)
	}
	for kind, applies := range map[string]bool{form.NotePolicies: flow.PoliciesDiffer,
		form.NoteWrongWorker: flow.WrongWorker, noteSameCluster: flow.SameAddress,
		noteNoFlow: flow.Excerpt && !flow.Loops, noteFlows: flow.Flows > 1 && !flow.Loops,
		form.NoteSkipped: flow.Unnamed > 0} {
		if applies {
			n.flag(kind)
		}
	}
	return n
}
