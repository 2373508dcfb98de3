package inspector

import (
	"cmp"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
	"highwater/ops/logdir"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// key returns the command for a key, or "".
func (o *overview) key(code string) string {
	if code == "Enter" && len(o.rows) > 0 {
		return "directory " + o.rows[o.first].Dir.Path
	}
	return rowKeys[code]
}

// findDirectory scrolls to the next directory whose name contains a text.
func (s *Scene) findDirectory(text string) {
	o := &s.overview
	for i := range o.rows {
		at := (o.first + 1 + i) % len(o.rows)
		if strings.Contains(o.rows[at].Dir.Name, strings.TrimSpace(text)) {
			o.first, s.Look.Keys, s.Note = at, true, ""
			return
		}
	}
	s.Note = s.say("overview.not-found")
}

// label is a directory's path without the part that all rows share.
func (o *overview) label(dir *logdir.Dir) string {
	full := filepath.ToSlash(dir.Path)
	for shared := path.Dir(full); shared != path.Dir(shared); shared = path.Dir(shared) {
		prefix := shared + "/"
		if !slices.ContainsFunc(o.rows, func(r logdir.Summary) bool {
			return !strings.HasPrefix(filepath.ToSlash(r.Dir.Path), prefix)
		}) {
			return strings.TrimPrefix(full, prefix)
		}
	}
	return full
}

// rightChip cuts a button off the right end of a header.
func (p *pic) rightChip(b *draw.Box, key, line string) {
	name := p.say(key)
	button, rest := b.CutRight(p.ChipWidth(name), 8)
	p.Chip(button.Pad(0, 2), name, ui.Say{Line: line, Name: name})
	*b = rest
}

// directories draws one row per directory.
func (p *pic) directories(head, b draw.Box) {
	o := &p.overview
	if len(o.rows) == 0 {
		return
	}
	if p.Busy {
		p.rightChip(&head, "files.stop", "stop")
	} else if o.stopped {
		p.rightChip(&head, "overview.resume", "overview")
	}
	p.TextIn(head, p.say("overview.title"), p.T.Words(theme.Lead).Bold())
	if o.first > 0 || len(o.rows) > fits(b.H) {
		var foot draw.Box
		foot, b = b.CutBottom(30, 2)
		if o.first+fits(b.H) < len(o.rows) {
			p.rightChip(&foot, "overview.next", fmt.Sprint("rows ", fits(b.H)))
		}
		if o.first > 0 {
			p.rightChip(&foot, "overview.previous", fmt.Sprint("rows ", -fits(b.H)))
		}
	}
	var rows []row
	for i := o.first; i < len(o.rows) && len(rows) < fits(b.H); i++ {
		rows = append(rows, p.directoryRow(i))
	}
	p.table(b, []column{{name: p.say("overview.directory")},
		{name: p.say("overview.segments"), rank: 3, right: true},
		{name: p.say("files.size"), rank: 1, right: true}, {name: p.say("files.offsets"), rank: 2},
		{name: p.say("files.state"), words: true}}, rows)
}

func (p *pic) directoryRow(i int) row {
	o := &p.overview
	s := &o.rows[i]
	r := row{line: "directory " + s.Dir.Path, on: p.Look.Keys && i == o.first, pair: p.T.Live,
		cells: []string{shown(o.label(&s.Dir)), "—", "—", "—", p.say("overview.ok")}}
	if s.Segments > 0 {
		r.cells[1], r.cells[2] = i18n.Number(int64(s.Segments)), i18n.Size(p.Lang, s.Bytes)
	}
	if s.End > s.Start {
		r.cells[3] = span(s.Start, s.End-1)
	}
	switch result := cmp.Or(o.agreements[s.Dir.Name], agreed); {
	case i >= o.checked:
		r.pair, r.cells[4] = p.T.Plain, p.say("overview.unchecked")
	case result == diverged:
		r.pair, r.cells[4], r.ink = p.T.Gone, p.say(string(result)), p.T.Gone.Edge
	case s.Level > inspect.Note:
		r.pair, r.cells[4] = p.level(s.Level), p.say("overview."+s.Level.String())
		r.ink = r.pair.Edge
	case s.Incomplete:
		r.pair, r.cells[4] = p.T.Plain, p.say("overview.partial")
	case result == pending:
		r.pair, r.cells[4] = p.T.Plain, p.say(string(result))
	case result != agreed:
		r.pair, r.cells[4], r.ink = p.T.Wait, p.say(string(result)), p.T.Wait.Edge
	}
	return r
}

// problemsListed is how many directories have their worst problem described.
const problemsListed = 50

// aboutDirectories reports the progress, and the worst problem of each directory.
func (p *pic) aboutDirectories() []para {
	o := &p.overview
	if len(o.rows) == 0 {
		return []para{{text: p.say("overview.empty")}}
	}
	list := []para{{text: p.say("overview.progress", "n", o.checked, "all", len(o.rows))}}
	if n := len(o.agreements); n > 0 {
		list[0].text += " " + p.say("overview.compared", "n", n-o.count(pending), "all", n)
	}
	list = append(list, p.aboutAgreements(diverged)...)
	for _, s := range o.rows[:min(o.checked, problemsListed)] {
		var problem string
		switch {
		case s.Err != nil:
			problem = p.say("input.unreadable", "error", plain(s.Err.Error()))
		case len(s.Problems) > 0:
			problem = p.finding(&s.Problems[0])
		default:
			continue
		}
		list = append(list, para{text: "`" + plain(o.label(&s.Dir)) + "`: " + problem,
			pair: p.level(s.Level), line: "directory " + s.Dir.Path})
	}
	if slices.ContainsFunc(o.rows, func(s logdir.Summary) bool { return s.Incomplete }) {
		list = append(list, para{text: p.say("finding.file-gone"), pair: p.T.Wait})
	}
	list = slices.Concat(list, p.aboutAgreements(otherTopics), p.aboutAgreements(unreadable),
		p.aboutAbsent(o.absent))
	if o.checked < len(o.rows) {
		return append(list, para{text: p.say("overview.hint")})
	}
	if len(list) == 1 && o.count(pending) == 0 {
		list = append(list, para{text: p.say("files.healthy"), pair: p.T.Live})
		if len(o.agreements) > 0 {
			list = append(list, para{text: p.say("same.yes"), pair: p.T.Live},
				para{text: p.say("same.scope")})
		}
	}
	return append(append(list, p.uncheckedCounts()...), para{text: p.say("overview.hint")})
}

// aboutAgreements names the partitions whose comparison had a result. A click opens the first.
func (p *pic) aboutAgreements(result agreement) []para {
	o := &p.overview
	var names []string
	x, seen := para{pair: p.T.Wait}, map[string]bool{}
	for i := range o.rows {
		if dir := &o.rows[i].Dir; o.agreements[dir.Name] == result && !seen[dir.Name] {
			seen[dir.Name], names = true, append(names, dir.Name)
			x.line = cmp.Or(x.line, "directory "+dir.Path)
		}
	}
	if names == nil {
		return nil
	}
	if result == diverged {
		x.pair = p.T.Gone
	}
	x.text = p.say(string(result)+"-list", "n", len(names), "items",
		plain(kafkaconfig.Note{Items: names}.Summary()))
	return []para{x}
}

// uncheckedCounts sums up what the listed directories cannot show.
func (p *pic) uncheckedCounts() []para {
	o := &p.overview
	var keys, texts []string
	counts := map[string]int{}
	for i := range o.rows {
		for _, u := range o.rows[i].Unchecked {
			if u.Key == "replicas" && o.agreements[o.rows[i].Dir.Name] != "" {
				continue
			}
			counts[u.Key]++
			if counts[u.Key] == 1 {
				keys = append(keys, u.Key)
			}
		}
	}
	for _, key := range keys {
		texts = append(texts, p.say("unchecked.count", "what", p.say("unchecked."+key), "n",
			counts[key], "all", len(o.rows)))
	}
	if texts == nil {
		return nil
	}
	return []para{{text: p.say("unchecked.list", "items", strings.Join(texts, "; "))}}
}
