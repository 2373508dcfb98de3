package fates

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"highwater/core/api"
	"highwater/explain/fate"
	"highwater/text/i18n"
	"highwater/text/markup"
	"highwater/viz/cluster"
	"highwater/viz/parts/fateview"
	"highwater/viz/words/events"
)

// Words say what a table holds, and add no fact to it.
type Words struct {
	*fate.Table
	Texts *i18n.Texts
	Lang  i18n.Lang
}

func (w Words) say(key string, args ...any) string { return w.Texts.Say(w.Lang, key, args...) }

// View words some sections, without any note. Its rows are numbered from 1.
func (w Words) View(sections []fate.Section) *fateview.Table {
	t := &fateview.Table{Title: w.say("fate.title"), Hint: w.say("fate.hint"),
		Moment:  w.say("fate.moment", "time", coarse(w.World.Now.Since())),
		Earlier: fateview.Link{Label: w.say("fate.earlier")},
		Later:   fateview.Link{Label: w.say("fate.later")}}
	if len(sections) == 0 {
		t.Hint = w.say("fate.empty")
	}
	number := 0
	for i := range sections {
		s := &sections[i]
		senders := w.senders(slices.Concat(s.Lines...))
		worded := fateview.Section{Head: w.head(s, senders)}
		for _, line := range s.Lines {
			cells := []fateview.Cell{w.records(line), w.answer(line, len(senders) > 1)}
			for i := range s.Logs {
				cells = append(cells, w.inLog(&s.Logs[i], line))
			}
			for i := range s.Readers {
				cells = append(cells, w.reading(s, &s.Readers[i], line[0]))
			}
			number++
			worded.Rows = append(worded.Rows,
				fateview.Row{Cells: cells, Line: fmt.Sprint("steps record=", number)})
		}
		t.Sections = append(t.Sections, worded)
	}
	return t
}

// coarse rounds a span down to its two largest units, or to whole seconds. It returns milliseconds.
func coarse(span api.Span) int64 {
	units := []api.Span{api.Day, api.Hour, api.Minute, api.Second, api.Second}
	for i, unit := range units[:len(units)-1] {
		if span >= unit {
			return (span - span%units[i+1]).MS()
		}
	}
	return span.MS()
}

func code(text string) string { return markup.Code(text) }

func joined(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), "; ")
}

func (w Words) senders(rows []*fate.Row) (names []string) {
	var ids []api.NodeID
	for _, row := range rows {
		if id := row.ID.Producer; id.IsClient() && !slices.Contains(ids, id) {
			ids, names = append(ids, id), append(names, code(w.World.Name(id)))
		}
	}
	return names
}

func (w Words) partition(at fate.Place) string {
	if at.Partition < 0 {
		return code(w.TopicName(at.Topic))
	}
	name := code(w.World.PartName(at.Topic, at.Partition))
	if fate.IsDeleted(w.World, at) {
		return w.say("fate.deleted-topic", "name", name)
	}
	return name
}

func (w Words) head(s *fate.Section, senders []string) []fateview.Cell {
	head := []fateview.Cell{{Text: w.say("fate.record"), Note: w.partition(s.Place)},
		{Text: w.say("fate.producer"), Note: w.say("fate.was-told")}}
	if len(senders) == 1 {
		head[1].Text = senders[0]
	}
	for i := range s.Logs {
		l, notes := &s.Logs[i], []string{}
		if len(w.World.Clusters) > 1 {
			notes = append(notes, w.partition(l.Place))
		}
		switch {
		case l.IsOff:
			notes = append(notes, w.say("fate.off", "n", len(l.Brokers)))
		case l.Leader != 0 && !l.IsAll && len(l.Brokers) == 1:
			notes = append(notes, w.say("fate.leader"))
		case l.Leader != 0 && !l.IsAll:
			notes = append(notes, w.say("fate.led-by", "n", l.Leader.Local()))
		}
		head = append(head, fateview.Cell{Text: events.Capital(w.LogName(l)),
			Note: joined(notes...)})
	}
	readsCommitted := func(r fate.Reader) bool { return r.ReadsCommitted }
	for _, r := range s.Readers {
		note := w.say("fate.consumer")
		if len(w.World.Clusters) > 1 {
			note = w.say("fate.reads", "letter", cluster.Letter(r.Cluster))
		}
		if r.ReadsCommitted {
			note = joined(note, code("read_committed"))
		} else if slices.ContainsFunc(s.Readers, readsCommitted) {
			note = joined(note, code("read_uncommitted"))
		}
		head = append(head, fateview.Cell{Text: code(w.World.Name(r.Client)),
			Note: joined(note, w.idleness(r.Client))})
	}
	return head
}

// idleness says why a member does not poll at the end. It is empty for any other consumer.
func (w Words) idleness(client api.NodeID) string {
	switch m := w.World.MemberByID(client); {
	case m == nil:
	case !m.Running:
		return w.say("fate.not-running")
	case m.Hung:
		return w.say("fate.hung")
	case m.Paused:
		return w.say("fate.paused")
	}
	return ""
}

// LogName names the brokers of a column, or their cluster.
func (w Words) LogName(l *fate.Log) string {
	var numbers []string
	for _, id := range l.Brokers {
		numbers = append(numbers, fmt.Sprint(id.Local()))
	}
	name := w.say("fate.brokers", "n", len(numbers), "list", strings.Join(numbers, ", "))
	letter := cluster.Letter(l.Cluster)
	switch {
	case len(w.World.Clusters) == 1:
		return name
	case l.IsAll:
		return w.say("steps.site", "letter", letter)
	default:
		return w.say("steps.of-site", "node", name, "letter", letter)
	}
}

// Number is the grammatical one of a LogName: 1 or 2.
func (w Words) Number(l *fate.Log) int {
	if l.IsAll && len(w.World.Clusters) > 1 {
		return 1
	}
	return min(len(l.Brokers), 2)
}

// Label shortens a key or a value, and escapes what cannot be printed. It is no markup yet.
func Label(text string) string {
	const lengthMax, head, tail, runeMax = 24, 12, 8, 4
	if len(text) > 2*runeMax*lengthMax {
		text = text[:runeMax*lengthMax] + text[len(text)-runeMax*lengthMax:]
	}
	letters := []rune(text)
	if len(letters) > lengthMax {
		letters = slices.Concat(letters[:head], []rune{'…'}, letters[len(letters)-tail:])
	}
	var b strings.Builder
	for _, r := range letters {
		switch {
		case r == unicode.ReplacementChar:
			b.WriteByte('?')
		case !strconv.IsPrint(r):
			fmt.Fprintf(&b, `\x%02x`, r)
		default:
			b.WriteRune(r)
		}
	}
	return b.String()
}

// Name is a record as the table has it, in code.
func Name(r *fate.Record) string {
	if r.Marker != "" {
		return code(r.Marker)
	} else if r.Tombstone {
		return code(strings.TrimSpace(Label(r.Key) + " ∅"))
	}
	return code(Label(r.Key) + "=" + Label(r.Value))
}

func (w Words) records(line fate.Line) fateview.Cell {
	row := line[0]
	c := fateview.Cell{Text: Name(&row.Record)}
	if last := Name(&line[len(line)-1].Record); last != c.Text {
		c.Text += " … " + last
	}
	if len(line) > 1 {
		c.Note = w.say("steps.carried", "n", len(line))
	}
	if row.Tombstone {
		c.Note = joined(c.Note, "tombstone")
	}
	if row.LacksKey {
		c.Note = joined(c.Note, w.say("fate.no-key"))
	}
	if len(line) == 1 && row.Journey.IsFromOutbox {
		c.Note = joined(c.Note, w.say("fate.from-outbox"))
	} else if len(line) == 1 && row.Journey.Repeats {
		c.Note = joined(c.Note, w.say("fate.repeats"))
	}
	for _, harm := range row.Harms {
		switch harm {
		case "reread": // a consumer's cell says that
		case fate.StrandedHarm:
			c.Note = joined(c.Note, w.say("fate.harm-"+harm))
			c.Tone = cmp.Or(c.Tone, fateview.Warn)
		default:
			c.Note, c.Tone = joined(c.Note, w.say("fate.harm-"+harm)), fateview.Bad
		}
	}
	return c
}
