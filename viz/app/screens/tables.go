package screens

import (
	"cmp"
	"fmt"
	"strings"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/cluster"
)

// rowsMax is how many records of a replica a table lists.
const rowsMax = 200

// replicaTables are the states of the replicas.
func (d Moment) replicaTables(w *world.World) []Table {
	var out []Table
	for _, r := range cluster.ReplicasIn(w, d.Cluster) {
		if cluster.Topic(w, r.Topic).Internal() {
			continue
		}
		name := w.PartName(r.Topic, r.Part)
		t := Table{Title: d.say("stage.broker", "n", cluster.Number(r.Node)) + " · " + name,
			Columns: []string{d.say("table.offset"), d.say("table.kind"), d.say("table.key"),
				d.say("table.value"), d.say("table.batch")}}
		l := r.Log
		t.Watermarks = [][2]string{{d.say("mark.start"), fmt.Sprint(l.LogStart)},
			{d.say("mark.lso"), fmt.Sprint(l.LastStableOffset())},
			{d.say("mark.hw"), fmt.Sprint(l.HW)}, {d.say("mark.leo"), fmt.Sprint(l.EndOffset)}}
		thing := name + "/" + r.Node.String() + "/"
		d.rows(&t, l, thing)
		t.Files = d.files(l, thing)
		out = append(out, t)
	}
	return out
}

// rows lists the records of a log from its beginning.
func (d Moment) rows(t *Table, l *log.Log, thing string) {
	left := int64(0)
	for i := range l.Segments {
		for j := range l.Segments[i].Batches {
			b := &l.Segments[i].Batches[j]
			if len(t.Rows) >= rowsMax {
				left += int64(b.Count)
				continue
			}
			d.batchRows(t, b, thing)
		}
	}
	if left > 0 {
		t.More = d.say("table.more", "n", left)
	}
}

func (d Moment) batchRows(t *Table, b *record.Batch, thing string) {
	size := i18n.Bytes(d.Lang, int64(b.Size()))
	add := func(off int64, kind, key, value string) {
		t.Rows = append(t.Rows, d.objectRow(fmt.Sprintf("%s%d", thing, off),
			fmt.Sprint(off), d.say(kind), key, value, size))
	}
	if b.Control() {
		kind := "table.empty"
		switch c, _ := record.ParseControl(*b); {
		case c.Type == record.ControlCommit:
			kind = "table.commit"
		case c.Type == record.ControlAbort:
			kind = "table.abort"
		case b.ResetsProducers():
			kind = "table.reset"
		}
		add(b.LastOffset(), kind, "", "")
		return
	}
	recs, err := b.Records()
	if err != nil || len(recs) == 0 {
		add(b.LastOffset(), "table.empty", "", "")
		return
	}
	for i := range recs {
		kind := "table.value-kind"
		if recs[i].Value == nil {
			kind = "table.tombstone"
		}
		value := text(recs[i].Value, 24)
		if len(recs[i].Value) > 60 {
			value = i18n.Bytes(d.Lang, int64(len(recs[i].Value)))
		}
		add(recs[i].Offset, kind, text(recs[i].Key, 32), value)
	}
}

// files lists the .log files of the partition's directory.
func (d Moment) files(l *log.Log, thing string) []FileRow {
	var out []FileRow
	add := func(name string, size int64, state string, base int64) {
		file := fmt.Sprintf("%s%d.log", thing, base)
		out = append(out, FileRow{Name: name, Size: i18n.Bytes(d.Lang, size), State: state,
			Label: d.say("file." + state), Line: "select " + file, On: d.Selected == file})
	}
	for i := range l.Segments {
		seg := &l.Segments[i]
		state := "closed"
		if i == len(l.Segments)-1 {
			state = "active"
		}
		add(log.FilePrefix(seg.BaseOffset)+".log", int64(seg.Size), state, seg.BaseOffset)
	}
	for _, file := range l.Doomed {
		if strings.HasSuffix(file.Name, ".log"+log.SuffixDeleted) {
			add(file.Name, file.Size, "deleted", file.Base)
		}
	}
	for i := range l.Remote {
		r := &l.Remote[i]
		add(log.FilePrefix(r.BaseOffset)+".log", int64(r.Size), "remote", r.BaseOffset)
	}
	return out
}

// Describe puts the picture into words.
func (d Moment) Describe(w *world.World) string {
	var out []string
	for _, r := range cluster.ReplicasIn(w, d.Cluster) {
		l := r.Log
		if cluster.Topic(w, r.Topic).Internal() {
			continue
		}
		out = append(out, d.say("describe.replica", "broker", cluster.Number(r.Node), "part",
			w.PartName(r.Topic, r.Part), "n", len(l.Segments), "size", l.SizeInBytes(),
			"start", l.LogStart, "leo", l.EndOffset))
		if n := len(l.Doomed); n > 0 {
			out = append(out, d.say("describe.doomed", "n", n))
		}
		if n := len(l.Remote); n > 0 {
			out = append(out, d.say("describe.remote", "n", n))
		}
	}
	return cmp.Or(strings.Join(out, " "), d.say("stage.empty"))
}
