package lesson

import (
	"fmt"
	"strings"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/sim/line"
	"highwater/sim/shown"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// linesMax is how many lines one show prints.
const linesMax = 200

// Show prints a part of the world after step n of a timeline: files, batches or records of a
// partition, a consumer's table, what the cleaner thinks of a partition, the whole world; or why
// the latest event of a kind or for a reason came about.
func Show(w *world.World, t *trace.Timeline, n int, ln line.Line) ([]shown.Line, error) {
	var codes []string
	var err error
	switch subject := ln.Value("subject"); ln.Value("what") {
	case "why":
		return because(w, t, n, subject)
	case "client":
		return showClient(w, subject)
	case "world":
		codes = strings.Split(strings.TrimSuffix(w.String(), "\n"), "\n")
	case "table":
		codes, err = table(w, subject)
	case "wire":
		return wireLines(w), nil
	case "traffic":
		codes = w.TrafficLines()
	case "configs":
		codes, err = configs(w, subject, ln)
	default:
		return showReplica(w, ln)
	}
	return shown.Plain(codes...), err
}

// wireLines has the connections, and then a line for each message.
func wireLines(w *world.World) []shown.Line {
	lines := shown.Plain(w.WireLines()...)
	messages := w.Messages()
	first := len(lines) - len(messages)
	for i := range messages {
		if m := &messages[i]; !m.Arrived {
			lines[first+i] = shown.Because(lines[first+i].Codes, m.Lost)
		}
	}
	return lines
}

func showReplica(w *world.World, ln line.Line) ([]shown.Line, error) {
	chosen, err := shown.Choose(w, ln)
	if err != nil {
		return nil, err
	}
	r := chosen.Replica
	var codes []string
	switch what := ln.Value("what"); what {
	case "cleaner":
		return append(shown.Cleaner(r, w.Now.MS()), shown.Plain(world.LimitLines(r)...)...), nil
	case "checklist":
		return checklist(w, r), nil
	case "retention":
		return retention(r.Log, w.Now.MS()), nil
	case "files":
		codes = files(r.Log)
	case "state":
		codes = append(world.StateLines(r), world.LimitLines(r)...)
	default:
		codes = contents(r.Log, what == "records", ln.Number("from", 0), ln.Number("to", 1<<62))
	}
	return shown.Plain(codes...), nil
}

// configs are settings with all values that they were given.
func configs(w *world.World, subject string, ln line.Line) ([]string, error) {
	home := w.Home()
	_, all := ln.Get("all")
	for b := range w.AllBrokers() {
		if b.ID.String() == subject {
			return w.Of(b.ID).Image().Describe(w.Of(b.ID).Config, nil, b.ID, all), nil
		}
	}
	if subject == "" {
		return home.Image().Describe(home.Config, nil, 0, all), nil
	}
	chosen, err := shown.Choose(w, ln)
	if err != nil {
		return nil, err
	}
	cluster, asked := chosen.Cluster, chosen.Broker
	if ln.Value("broker") == "" {
		asked = cluster.Brokers[0].ID
	}
	return cluster.Image().Describe(cluster.Config, chosen.Topic, asked, all), nil
}

func table(w *world.World, name string) ([]string, error) {
	c := w.Consumer(name)
	if c == nil && (w.Producer(name) != nil || w.Member(name) != nil || w.Maker(name) != nil) {
		return nil, &line.Error{Key: line.ErrNoTable, Got: name}
	}
	if c == nil {
		return nil, &line.Error{Key: line.ErrNoClient, Got: clip(name)}
	}
	out := []string{fmt.Sprintf("%d records, %d keys, %d tombstones", c.Reading.Records,
		c.Reading.Keys, c.Reading.Tombstones)}
	for _, r := range c.Reading.Rows {
		out = append(out, fmt.Sprintf("%d %s = %s", r.Offset, r.Key, r.Value))
	}
	if more := c.Reading.Keys - int64(len(c.Reading.Rows)); more > 0 {
		out = append(out, fmt.Sprintf("… and %d more", more))
	}
	return out, nil
}

func files(l *log.Log) []string {
	var out []string
	for i := range l.Segments {
		s := &l.Segments[i]
		state := "closed"
		if i == len(l.Segments)-1 {
			state = "active"
		}
		out = append(out, fmt.Sprintf("%020d.log %d B %s", s.BaseOffset, s.Size, state))
	}
	for i := range l.Staged {
		s := &l.Staged[i]
		out = append(out, fmt.Sprintf("%020d.log%s %d B", s.BaseOffset, s.Suffix, s.Size))
	}
	for _, d := range l.Doomed {
		if strings.HasSuffix(d.Name, ".log"+log.SuffixDeleted) {
			out = append(out, fmt.Sprintf("%s %d B until %s", d.Name, d.Size,
				api.FromMS(d.Due)))
		}
	}
	for i := range l.Remote {
		r := &l.Remote[i]
		out = append(out, fmt.Sprintf("%020d.log %d B in the object store", r.BaseOffset, r.Size))
	}
	return out
}

// contents lists batches or records between two offsets.
func contents(l *log.Log, records bool, from, to int64) []string {
	var out []string
	for i := range l.Segments {
		s := &l.Segments[i]
		for j := range s.Batches {
			b := &s.Batches[j]
			if b.LastOffset() < from || b.BaseOffset > to {
				continue
			}
			if len(out) >= linesMax {
				return append(out, "…")
			}
			if !records {
				out = append(out, batchLine(b))
				continue
			}
			out = append(out, recordLines(b, from, to)...)
		}
	}
	return out
}

func batchLine(b *record.Batch) string {
	s := fmt.Sprintf("%d..%d %d B %s count=%d", b.BaseOffset, b.LastOffset(), b.Size(), b.Codec(),
		b.Count)
	if b.HasProducerID() {
		s += fmt.Sprintf(" pid=%d epoch=%d seq=%d", b.ProducerID, b.ProducerEpoch, b.BaseSequence)
	}
	if h, ok := b.DeleteHorizon(); ok {
		s += " horizon=" + api.FromMS(h).String()
	}
	return s
}

func recordLines(b *record.Batch, from, to int64) []string {
	recs, err := b.Records()
	if err != nil {
		return []string{fmt.Sprintf("%d unreadable: %v", b.BaseOffset, err)}
	}
	if len(recs) == 0 {
		return []string{fmt.Sprintf("%d..%d empty batch", b.BaseOffset, b.LastOffset())}
	}
	var out []string
	for i := range recs {
		r := &recs[i]
		if r.Offset < from || r.Offset > to {
			continue
		}
		key, value := "∅", "∅"
		if r.Key != nil {
			key = clip(string(r.Key))
		}
		if r.Value != nil {
			value = clip(string(r.Value))
		}
		out = append(out, fmt.Sprintf("%d %s = %s", r.Offset, key, value))
	}
	return out
}

func clip(s string) string {
	const most = 32
	if len(s) <= most {
		return s
	}
	return strings.ToValidUTF8(s[:most], "") + fmt.Sprintf("… (%d B)", len(s))
}
