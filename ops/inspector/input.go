package inspector

import (
	"fmt"

	"highwater/viz/draw"
)

// Pointer kinds as the page calls them.
const (
	Move  = "move"
	Down  = "down"
	Up    = "up"
	Leave = "leave"
)

// Pointer takes what a pointer does at a place of the frame. A press acts on release; what it rests
// on lights up.
func (d *Desk) Pointer(x, y float32, kind string) {
	d.mu.Lock()
	line := d.pointer(draw.P(x, y), kind)
	d.mu.Unlock()
	if line != "" {
		_ = d.Do(line) // a line of the picture's own is right
	}
}

func (d *Desk) pointer(at draw.Pt, kind string) string {
	if d.frame == nil {
		return ""
	}
	hit := d.frame.HitAt(at)
	d.scene.Look.Keys = d.scene.Look.Keys && kind != Down
	switch kind {
	case Leave:
		d.down = nil
		d.light("")
	case Down:
		if d.down = hit; hit != nil && hit.Drag == draw.DragX {
			return drag(hit, at)
		}
	case Up:
		down := d.down
		d.down = nil
		if down != nil && down.Drag == draw.NoDrag && hit != nil && hit.Line == down.Line {
			return hit.Line
		}
	case Move:
		if d.down != nil && d.down.Drag == draw.DragX {
			return drag(d.down, at)
		}
		if hit != nil {
			d.light(hit.Line)
		} else {
			d.light("")
		}
	}
	return ""
}

func drag(h *draw.Hit, at draw.Pt) string { return fmt.Sprintf("%s %.0f", h.Line, h.At(at)) }

// light lights what a line is about, if it is a record or a field.
func (d *Desk) light(line string) {
	l := nothing()
	_, _ = fmt.Sscanf(line, "record %d", &l.Record)
	_, _ = fmt.Sscanf(line, "field %d", &l.Field)
	if l != d.scene.Over {
		d.scene.Over = l
		d.version++
	}
}

// Type takes letters where there is no field to write into: they are what Enter looks for.
func (d *Desk) Type(letters string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.asking(d.typed + letters)
}

// asking shows what has been typed.
func (d *Desk) asking(text string) {
	d.typed, d.scene.Note = text, ""
	if text != "" {
		d.scene.Note = d.scene.say("files.asking", "text", plain(text))
	}
	d.version++
}

// edit is what a key does to the letters that have been typed, if there are any.
func (d *Desk) edit(code string) (line string, used bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	text := []rune(d.typed)
	if len(text) == 0 {
		return "", false
	}
	switch code {
	case "Enter":
		d.asking("")
		return "find " + string(text), true
	case "Escape":
		d.asking("")
	case "Backspace":
		d.asking(string(text[:len(text)-1]))
	default:
		return "", false
	}
	return "", true
}

// rowKeys are the keys that go on in a list.
var rowKeys = map[string]string{"ArrowDown": "rows 1", "ArrowUp": "rows -1", "PageDown": "rows 10",
	"PageUp": "rows -10"}

// Key performs a shortcut by the name of its physical key, and tells whether it was one.
func (d *Desk) Key(code string) bool {
	if line, used := d.edit(code); used {
		if line != "" {
			_ = d.Do(line) // what is wrong with it stands in the picture
		}
		return true
	}
	line := rowKeys[code]
	d.mu.Lock()
	s := &d.scene
	s.Look.Keys = true
	if (code == "Escape" || code == "Backspace") && s.Look.Segment >= 0 {
		line = "up"
	}
	if step := map[string]int{"ArrowRight": 1, "ArrowLeft": -1}[code]; step != 0 && s.Batch != nil {
		at := (s.Look.Field + step + len(s.Batch.Fields)) % len(s.Batch.Fields)
		if s.Look.Field < 0 && step < 0 {
			at = len(s.Batch.Fields) - 1
		}
		line = fmt.Sprint("field ", at)
	}
	if s.Batch == nil && s.Care.Tab == Copies {
		line = s.Match.key(code)
	} else if code == "Enter" && s.Batch == nil {
		line = fmt.Sprint("batch ", s.Look.Top)
		if s.Look.Segment < 0 {
			line = fmt.Sprint("segment ", s.Look.First)
		}
	}
	if s.overview.visible {
		line = s.overview.key(code)
	} else if line == "" && code == "Escape" && len(s.overview.rows) > 0 {
		line = "overview"
	}
	d.mu.Unlock()
	if line == "" {
		return false
	}
	_ = d.Do(line) // there may be no batch to open
	return true
}

// key is what a key does where two copies lie beside each other: from difference to difference, and
// along the offsets.
func (m *Match) key(code string) string {
	switch code {
	case "ArrowDown":
		return fmt.Sprint("differ ", m.Chosen+1)
	case "ArrowUp":
		return fmt.Sprint("differ ", m.Chosen-1)
	case "ArrowRight":
		return "rows 1"
	case "ArrowLeft":
		return "rows -1"
	}
	return rowKeys[code]
}

// Wheel goes on in the list, and tells that it did.
func (d *Desk) Wheel(_, _, _, dy float32) bool {
	if dy == 0 {
		return false
	}
	line := "rows 3"
	if dy < 0 {
		line = "rows -3"
	}
	return d.Do(line) == nil
}
