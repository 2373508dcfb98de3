package stage

import (
	"cmp"
	"fmt"
	"strings"
)

// String has a line for each thing in the model, with its fullest words. It leaves out rows that
// only keep room.
func (m *Model) String() string {
	var text strings.Builder
	add := func(depth int, items ...string) {
		if line := join(items...); line != "" {
			text.WriteString(strings.Repeat("  ", depth) + line + "\n")
		}
	}
	addRows := func(depth int, rows []Row) {
		for _, row := range rows {
			add(depth, row.Title.String())
			for _, mark := range row.Marks {
				add(depth, mark.String())
			}
		}
	}
	add(0, m.Header.String())
	add(0, m.Notice.Rules...)
	for _, p := range m.Partitions {
		add(0, "partition", p.Name)
		addRows(1, p.Rows)
	}
	for _, h := range m.Hosts {
		for _, d := range h.Above {
			line := []string{d.Text.String()}
			for _, c := range d.Columns {
				line = append(line, c.Name.String(), c.Note.String())
			}
			add(0, append(line, d.End.String())...)
		}
		add(0, h.Bridge.Label.String())
		add(0, h.Say, h.Memory.String(), quoted(h.Chip.Labels), h.Cut.String(),
			quoted([]string{h.Interim}), h.outcome())
		for _, log := range h.Logs {
			line := []string{m.Partitions[log.Partition].Name + ":", log.State.String(),
				log.Absent.String()}
			for i := range log.Cells {
				line = append(line, log.Cells[i].String())
			}
			add(1, append(line, log.Rest.String(), quoted(log.Asked.Labels))...)
			add(2, log.Shelf.Limit.String())
			for i := range log.Shelf.Files {
				add(2, log.Shelf.Files[i].String())
			}
			addRows(2, log.Rows)
			if log.Visit.Label != "" {
				add(2, log.Visit.String())
			}
		}
	}
	addRows(0, m.Footer)
	for i := range m.Clients {
		add(0, m.Clients[i].String())
		for j := range m.Clients[i].Members {
			add(1, m.Clients[i].Members[j].String())
		}
	}
	for _, link := range m.Links {
		add(0, link.String())
	}
	for _, tie := range m.Ties {
		add(0, "tie", tie.From, "→", tie.To)
	}
	for _, message := range m.Messages {
		add(0, "message", message.From, "→", message.To,
			quoted([]string{message.Label, message.Say, message.Cell.Words()}))
	}
	return text.String()
}

func (c *Client) String() string {
	line := []string{c.Say}
	for i := range c.Tray.Cells {
		held := &c.Tray.Cells[i]
		line = append(line, "["+join(held.Words(), quoted(held.Tag.Labels))+"]")
	}
	return join(append(line, c.Request.Label, c.outcome())...)
}

func (l Link) String() string {
	arrow := [...]string{Writes: "→", Reads: "←", Copies: "↔", Elects: "elects", Feeds: "|"}[l.Kind]
	if l.IsCut || l.Fails {
		arrow += " ✗"
	}
	return join("link", l.From, arrow, l.Host, quoted([]string{l.Refusal}))
}

func (a *Actor) outcome() string { return labelled("⇒", join(a.Outcome.Note, a.Outcome.Text)) }

func (c *Cell) String() string {
	text := "…"
	if c.Count > 0 {
		text = fmt.Sprint("×", c.Count)
	} else if c.Shape == Hole {
		text = cmp.Or(cmp.Or(c.Notes...), "–")
	} else if c.Forms != nil {
		text = cmp.Or(c.Forms[0].Say, c.Forms[0].Words())
	}
	return "[" + join(fmt.Sprint(c.From), text, quoted(c.Timer.Labels), quoted(c.Tag.Labels)) + "]"
}

func (p Place) String() string {
	text := fmt.Sprint(p.Offset)
	for _, leg := range p.Legs {
		text += fmt.Sprint("→", leg.To)
	}
	return text
}

func (l Line) String() string {
	return join("line", l.At.String(), quoted(l.Labels), labelled("untold", join(l.Untold...)))
}

func (s Span) String() string {
	if s.Look == Status {
		return join("status", quoted(s.Labels))
	}
	return join("span", s.From.String()+".."+s.To.String(), quoted(s.Labels), s.After.String())
}

func (c Chip) String() string {
	text := join("chip", fmt.Sprint(c.Offset), quoted(c.Labels))
	if c.Tone == Muted {
		return text + " pale"
	}
	return text
}

func (p Pointer) String() string {
	return join("pointer", p.At.String(), quoted([]string{p.Label}))
}

func (c Cleaner) String() string {
	kind := "cleaner"
	if c.IsLock {
		kind = "lock"
	}
	return join(kind, strings.Replace(c.Way.String(), fmt.Sprint(Home), "home", 1),
		c.Beyond.String())
}

func (t Table) String() string {
	items := []string{"table", t.Instead.String()}
	for _, e := range t.Entries {
		items = append(items, e.Key+"="+strings.Join(e.Values, "/"))
	}
	return join(items...)
}

func (w Words) String() string {
	var items []string
	for _, text := range w.Texts {
		items = append(items, text.String())
	}
	return join(items...)
}

func (text Text) String() string { return quoted(text.Forms) }

// quoted is the fullest of some forms, or empty without any.
func quoted(forms []string) string {
	if first := cmp.Or(forms...); first != "" {
		return `"` + first + `"`
	}
	return ""
}

// labelled is empty without a text.
func labelled(label, text string) string {
	if text == "" {
		return ""
	}
	return label + " " + text
}

// join leaves out the empty items.
func join(items ...string) string {
	return strings.Join(strings.Fields(strings.Join(items, " ")), " ")
}
