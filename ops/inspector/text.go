package inspector

import (
	"fmt"
	"strings"

	"highwater/text/i18n"
	"highwater/viz/font"
	"highwater/viz/ui"
)

// copying are the choices to take away as text what is seen, if there is somewhere to put it.
func (p *pic) copying() []para {
	if !p.Copying {
		return nil
	}
	list := []ui.Say{{Line: "text", Name: p.say("files.copy")}}
	if p.Batch != nil || p.matching() && len(p.Match.Report.Found) > 0 {
		list = append(list, ui.Say{Line: "text open", Name: p.say("files.copy-open")})
	}
	return []para{{chips: list}}
}

// Text is what Scene.Text is for what lies on the desk.
func (d *Desk) Text(open bool) string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.scene.Text(open)
}

// Text is what the picture says, as lines that can be pasted elsewhere. Keys and values are told by
// number and size only, unless open asks for them.
func (s *Scene) Text(open bool) string {
	p := &pic{Kit: ui.Kit{T: s.Theme}, Scene: s, masked: !open, wholeKeys: open}
	lines := []string{p.Name}
	if p.overview.visible {
		lines[0] = p.say("overview.title")
	} else if p.Look.Segment >= 0 {
		lines[0] += "/" + p.Map.Segments[p.Look.Segment].File.Name
	}
	for _, x := range p.told() {
		switch {
		case x.head:
			lines = append(lines, "", font.Plain(x.text))
		case x.text != "":
			lines = append(lines, font.Plain(x.text))
		}
	}
	if p.Batch != nil {
		lines = append(lines, p.batchText()...)
	}
	return spaces.Replace(strings.Join(lines, "\n")) + "\n"
}

// spaces makes numbers whole and other spaces plain, so that the text can be searched.
var spaces = strings.NewReplacer("\u202f", "", "\u00a0", " ")

// batchText are the header of the open batch and its records, or the one that is chosen.
func (p *pic) batchText() []string {
	b := p.Batch
	lines := []string{"", p.say("files.bytes-of", "n", b.Size(), "at", b.Position)}
	for i := range b.Fields {
		if f := &b.Fields[i]; f.Record < 0 && f.To <= len(b.Bytes) {
			lines = append(lines, "  "+f.Part.String()+" "+p.meaning(f))
		}
	}
	lines = append(lines, "")
	chosen := p.light().Record
	for i := range b.Records {
		if chosen >= 0 && i != chosen {
			continue
		}
		r := &b.Records[i]
		text := p.key(r.Key, b.Tints[i]) + " = " + p.secret(r.Value, -1)
		switch {
		case b.Control():
			text = b.Marker.Type.String()
		case i < len(b.Told) && !p.masked:
			text = shown(b.Told[i])
		}
		lines = append(lines, fmt.Sprintf("offset %d, %s: %s", r.Offset, clock(r.Timestamp), text))
	}
	return lines
}

// secret is a key or a value, or what may be told of it: its size, and the number of a key by which
// equal ones are known.
func (p *pic) secret(x []byte, number int) string {
	switch {
	case !p.masked || x == nil:
		return value(x)
	case number >= 0:
		return fmt.Sprintf("#%d (%s)", number+1, i18n.Bytes(p.Lang, int64(len(x))))
	}
	return "(" + i18n.Bytes(p.Lang, int64(len(x))) + ")"
}
