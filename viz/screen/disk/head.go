package disk

import (
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/metadata"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/node"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
)

// headParts measure the broker's name with its troubles, and the further lines of its configs.
func (l *layout) headParts() (head, configs part) {
	const air = 6
	head = part{Name: headRow, Priority: fit.Essential}
	if l.topics > 1 {
		if !l.wide {
			head.Size, head.Least = nodeview.NameHeight+2, labelHeight+1
		}
		return head, configs
	}
	height := func(s *shot, list []word) float32 {
		return nodeview.NameHeight + float32(len(s.headLines(list, l.headWidth()))-1)*labelHeight
	}
	head.Least = l.most(func(s *shot) float32 { return height(s, s.troubles()) })
	if l.outcomeInHead() {
		head.Least = max(head.Least, l.outcome.Y)
	}
	head.Size = head.Least + air
	whole := l.most(func(s *shot) float32 {
		return height(s, append(s.troubles(), s.settings()...))
	})
	configs = part{Name: "configs", Size: max(whole-head.Least, 0), Least: labelHeight,
		Priority: configsPriority}
	return head, configs
}

// headWidth is what the outcome leaves of the broker's head.
func (l *layout) headWidth() float32 {
	if l.outcomeInHead() && l.outcome.X > 0 {
		return l.innerWidth() - l.outcome.X - settingsGap
	}
	return l.innerWidth()
}

func (s *shot) nameWords() draw.Words { return s.T.Words(nodeview.NameSize).Bold() }

func (s *shot) nameWidth() float32 {
	return nodeview.Server.Width(nodeview.NameSize) + s.nameWords().Width(s.brokerName()) + 1
}

// headLines breaks the words after the broker's name into lines of a width.
func (s *shot) headLines(list []word, width float32) [][]word {
	lines := [][]word{nil}
	x := s.nameWidth() + settingsGap
	for _, w := range list {
		length := w.w.Width(w.text)
		if x+length > width {
			lines, x = append(lines, nil), 0
		}
		lines[len(lines)-1] = append(lines[len(lines)-1], w)
		x += length + settingsGap
	}
	return lines
}

// head writes whose log it is, what is wrong with its replicas and the topic's configs.
func (s *shot) head(target nodeview.Target) {
	if s.layout.topics > 1 {
		s.drawTitle(target)
		return
	}
	b := s.rowBox(headRow)
	b.W = s.layout.headWidth()
	b.H += s.layout.rows.Size("configs")
	row, rest := b.CutTop(nodeview.NameHeight, 0)
	name, row := row.CutLeft(s.nameWidth(), settingsGap)
	s.write(nodeview.Server.Before(s.Kit, name, nodeview.NameSize), s.brokerName(), s.nameWords())
	target.Mark(s.Kit, name.Pad(-4, 0))
	for _, line := range s.headLines(append(s.troubles(), s.settings()...), b.W) {
		s.row(row, settingsGap, line...)
		if rest.H < labelHeight-1 {
			break
		}
		row, rest = rest.CutTop(labelHeight, 0)
	}
}

// current is the world whose broker states are shown. A broker that dies in a pass is online until
// the files of that pass are seen.
func (s *shot) current() *cluster.World {
	const diesAt = 0.75 // of the step
	if len(s.after.Staged) > len(s.before.Staged) && s.t < diesAt {
		return s.in.Before
	}
	return s.in.Current()
}

// troubles tell what is wrong with the broker whose log is drawn, and then with the partition's
// other replicas.
func (s *shot) troubles() (list []word) {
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

const settingsGap = 14

// settings are the partition's name and the topic's own configs, with their values as a person says
// them. Those that a caption quotes come first, because a small stage drops the last ones.
func (s *shot) settings() []word {
	shown := "segment.bytes" // the picture has it
	if s.timeAxis {
		shown = "retention.ms"
	}
	data := s.T.Data(theme.Body)
	quoted := []word{{s.dir(), data.In(s.T.Mute)}}
	var others []word
	for _, set := range metadata.InForce(cluster.Topic(s.in.After, s.topic).Settings) {
		stressed := set.Key == "segment.ms" && s.aboutAge() ||
			set.Key == "cleanup.policy" && s.layout.byPolicy()
		off := set.Value == "-1" && !s.subject.All // a limit that is off explains nothing
		if !s.draws("configs") && !stressed || off || set.Key == shown || set.Key == s.in.Setting {
			continue
		}
		setting := word{set.Key + "=" + s.value(set.Key, set.Value), data}
		if stressed {
			setting.w = data.Bold()
		}
		if s.layout.anyStop(func(stop *shot) bool { return stop.in.Cue.Quotes(set.Key) }) {
			quoted = append(quoted, setting)
		} else {
			others = append(others, setting)
		}
	}
	return append(quoted, others...)
}

func (s *shot) value(key, value string) string {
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
	for _, unit := range [...]int64{dayMS, hourMS, minuteMS, 1000} {
		if ms >= 10*unit {
			return ms / unit * unit
		}
	}
	if ms > 1000 {
		return ms / 100 * 100
	}
	return ms
}
