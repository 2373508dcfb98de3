package disk

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/metadata"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/i18n"
	"highwater/viz/internal/parts/node"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/view"
)

// head writes whose log it is, what is wrong with its replicas and the topic's configs, and returns
// what is left below. A low picture has it only if something is wrong.
func (s *scene) head(b draw.Box, shown string) draw.Box {
	troubles := s.troubles()
	if b.H < headLeast && len(troubles) == 0 {
		return view.Named(s.Kit, s.in, b)
	}
	row, rest := b.CutTop(max(s.px+11, 24), 4)
	if name := s.in.Name; name != "" {
		words := fitting(name, row.W*0.5, s.T.Words(s.px).Bold())
		s.At(draw.Labels, func() {
			_, row = row.CutLeft(s.Tag(row.X, row.Y+1, row.H-3, name, s.T.State, words), 12)
		})
	}
	who := s.in.Say("stage.broker", "n", cluster.Number(s.node))
	words := s.T.Words(s.px).In(s.T.Mute)
	shape := node.Condition(s.current(), s.node).Shape()
	if width := shape.Width(s.px) + words.Width(who) + 1; width <= row.W {
		var box draw.Box
		box, row = row.CutLeft(width, 19)
		s.write(shape.Before(s.Kit, box, s.px), who, words)
		selected := s.in.Select.Kind == view.SelectBroker && s.in.Select.Node == s.node
		target := nodeview.Target{Object: s.node.String(), Say: who, Tip: who, Selected: selected}
		target.Mark(s.Kit, box.Pad(-4, 0))
	}
	list := slices.Concat(troubles, s.settings(shown))
	s.row(row, settingsGap, list...)
	more := overflow(list, row.W)
	if len(more) > 0 && b.H >= twoRowHeadLeast || len(list)-len(more) < len(troubles) {
		row, rest = rest.CutTop(s.px+4, 6)
		s.row(row, settingsGap, more...)
	}
	return rest
}

// current is the world whose broker states are shown. A broker that dies in a pass is online until
// the files of that pass are seen.
func (s *scene) current() *cluster.World {
	const diesAt = 0.75 // of the step
	if len(s.after.Staged) > len(s.before.Staged) && s.t < diesAt {
		return s.in.Before
	}
	return s.in.Current()
}

// troubles tell what is wrong with the broker whose log is drawn, and then with the partition's
// other replicas.
func (s *scene) troubles() (list []word) {
	w := s.current()
	ids := []api.NodeID{s.node}
	if p := cluster.PartitionIn(w, s.node.Cluster(), s.topic, s.part); p != nil {
		ids = append(ids, p.Replicas...)
	}
	for i, id := range ids {
		if i > 0 && id == s.node || !cluster.HasBroker(w, id) {
			continue
		}
		var prefix string
		if id != s.node {
			prefix = s.in.Say("stage.broker", "n", cluster.Number(id)) + ": "
		}
		for _, state := range statesOf(node.ReplicaOf(w, id, s.topic, s.part)) {
			text := state.Text(s.in, s.T.Words(s.px).Bold())
			list = append(list, word{prefix + text.Forms[0], text.Words})
			prefix = ""
		}
	}
	return list
}

// statesOf lists the states of a replica that are not the usual ones.
func statesOf(r node.Replica) (states []node.State) {
	if r.Condition != node.Online {
		states = append(states, r.Condition)
	}
	switch {
	case r.Condition.Halted():
	case r.Deposed:
		states = append(states, node.Deposed)
	case r.Role == node.OutOfSync:
		states = append(states, node.OutOfSync)
	}
	return states
}

const (
	headLeast       = 130 // the height of a picture that can spare a row for its head
	settingsGap     = 16
	twoRowHeadLeast = 300 // the height of a picture that can spare a second row for configs
)

// overflow returns the settings that do not fit a row.
func overflow(list []word, width float32) []word {
	for i, setting := range list {
		width -= setting.w.Width(setting.text)
		if width < -0.5 {
			return list[i:]
		}
		width -= settingsGap
	}
	return nil
}

// settings are the partition's name and the topic's own configs, with their values as a person says
// them. Those that the caption quotes come first, because a small stage drops the last ones.
func (s *scene) settings(shown string) []word {
	data := s.T.Data(s.px - 1)
	quoted := []word{{s.dir(), data.In(s.T.Mute)}}
	var others []word
	for _, set := range metadata.InForce(cluster.Topic(s.in.After, s.topic).Settings) {
		stressed := set.Key == "segment.ms" && s.aboutAge()
		off := set.Value == "-1" && !s.subject.All // a limit that is off explains nothing
		if !s.draws("configs") && !stressed || off || set.Key == shown || set.Key == s.in.Setting {
			continue
		}
		setting := word{set.Key + "=" + s.value(set.Key, set.Value), data}
		if stressed {
			setting.w = data.Bold()
		}
		if s.in.Cue.Quotes(set.Key) {
			quoted = append(quoted, setting)
		} else {
			others = append(others, setting)
		}
	}
	return append(quoted, others...)
}

func (s *scene) value(key, value string) string {
	n, err := strconv.ParseInt(value, 10, 64)
	switch {
	case err != nil || n < 0:
		return value
	case strings.HasSuffix(key, ".ms"):
		return i18n.Duration(s.in.Lang, n)
	}
	return i18n.Number(n)
}

// calm keeps a running clock readable: three digits are enough.
func calm(ms int64) int64 {
	for _, unit := range [...]int64{86_400_000, 3_600_000, 60_000, 1000} {
		if ms >= 10*unit {
			return ms / unit * unit
		}
	}
	if ms > 1000 {
		return ms / 100 * 100
	}
	return ms
}
