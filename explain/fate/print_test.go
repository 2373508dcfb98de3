package fate_test

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/why"
	"highwater/explain/fate"
	"highwater/sim/world"
)

// printer writes a table as text, and leaves out whatever is zero. A section's heading lists its
// columns, with a star for the leader. Each of its lines has the same columns after the call.
type printer struct {
	*fate.Table
	out strings.Builder
}

func words(parts ...any) string { return strings.Join(strings.Fields(fmt.Sprintln(parts...)), " ") }

func when(isSo bool, parts ...any) string {
	if !isSo {
		return ""
	}
	return words(parts...)
}

func (p *printer) line(parts ...any) {
	const columnsMax = 100
	text := words(parts...)
	for len(text) > columnsMax {
		end := strings.LastIndex(text[:columnsMax], " ")
		p.out.WriteString(text[:end] + "\n")
		text = "     " + text[end:]
	}
	p.out.WriteString(text + "\n")
}

func (p *printer) place(at fate.Place) string {
	return fmt.Sprintf("%c:%s-%d", 'A'+at.Cluster, p.TopicName(at.Topic), at.Partition)
}

func (p *printer) names(rows ...*fate.Row) (names string) {
	for _, row := range rows {
		if row != nil {
			names = words(names, p.Name(row))
		}
	}
	return names
}

func reason(w why.Why) string { return when(w != why.None, w.Key()) }

func answer(a fate.Answer) string {
	return words(a.Told, when(a.Told == fate.Failed, fate.ErrorName(a.Code, a.Why)))
}

func (p *printer) printSections() {
	sections := p.Sections(nil)
	for _, s := range sections {
		heading := "# " + p.place(s.Place)
		for _, l := range s.Logs {
			heading = words(heading, "|", when(l.Place != s.Place, p.place(l.Place)),
				when(l.IsAll && len(l.Brokers) > 1, "all"), when(!l.IsAll, "only"))
			for _, id := range l.Brokers {
				heading = words(heading, id.String()+when(id == l.Leader, "*"))
			}
			heading = words(heading, when(l.IsOff, "off"))
		}
		for _, r := range s.Readers {
			heading = words(heading, "|", p.World.Name(r.Client),
				when(r.Place != s.Place, "in", p.place(r.Place)),
				when(r.ReadsCommitted, "read_committed"))
		}
		p.line(heading)
		for _, line := range s.Lines {
			p.line(p.names(line[0]), when(len(line) > 1, "and", len(line)-1, "more"),
				call(line[0]), p.columns(&s, line[0]))
		}
		for _, c := range s.Conflicts() {
			cause := "has missed the tombstone"
			if c.Aborting != nil {
				cause = words(c.Aborting.Brokers, "has aborted it")
			}
			p.line("! conflict:", c.Giving.Brokers, "gives", p.names(c.Rows...), "but", cause)
		}
	}
	for _, stray := range p.StrayTombstones(sections) {
		p.line("! stray tombstone:", p.names(stray.Tombstone), "misses", p.names(stray.Value))
	}
}

func call(row *fate.Row) string {
	j := row.Journey
	return words(answer(row.Answer), strings.Join(row.Harms, " "),
		when(j.Requests > 1 || j.Requests != j.Appends, "sent", j.Requests, "written", j.Appends),
		when(j.Retry.After != errcode.None, "after", j.Retry.After), when(j.Retry.IsSplit, "split"),
		when(j.WasRecognised, "recognised"), when(j.Repeats, "repeats"),
		when(j.IsFromOutbox, "from-outbox"), when(row.SkewMS != 0, "skew", row.SkewMS),
		when(row.Partitions > 1, "among", row.Partitions),
		when(row.Step == 0, "earlier"))
}

func (p *printer) columns(s *fate.Section, row *fate.Row) (text string) {
	for _, l := range s.Logs {
		text += " |"
		for _, c := range l.Cells(row) {
			text = words(text, p.cell(row, &c))
		}
		text = words(text, when(s.IsAborted(row, l.Place), "(void)"))
	}
	for _, r := range s.Readers {
		miss := s.Missed(&r, row)
		text = words(text, "|", when(r.Times(row) > 0, "read", r.Times(row)),
			miss.Pass, miss.Bar, miss.Idle)
	}
	return text
}

func (p *printer) cell(row *fate.Row, c *fate.Cell) string {
	isWrite := c.State != fate.Never && c.State != fate.Absent
	return words(c.State, when(isWrite && c.Offset != row.Offset, "at", c.Offset), c.Reason(),
		when(c.IsRemote, "remote"), when(c.IsOnDisk, "on-disk"),
		when(c.Successor != nil, "by", p.names(c.Successor)),
		when(c.Missed != nil, "missed", p.names(c.Missed)),
		when(c.AbortedBy != "", "by", c.AbortedBy),
		when(c.Until() != 0, "until", c.Until().Since()/api.Second*api.Second),
		when(c.RollSkewMS != 0, "roll-skew", c.RollSkewMS))
}

func (p *printer) printErrors() {
	p.printEach("error", p.Errors)
	p.printEach("empty commit", p.EmptyCommits)
	p.printEach("unheard", p.Unheard)
}

func (p *printer) printEach(label string, list []fate.Error) {
	for _, e := range list {
		held, ousted := p.Held(e.Rows), e.Ousting
		p.line("!", label+":", when(e.Count > 1, e.Count, "times"), e.Command,
			when(e.Event.Node.IsClient(), p.World.Name(e.Event.Node)), e.Event.Kind,
			fate.ErrorName(e.Event.Code, e.Event.Why), reason(e.Event.Why), p.names(e.Rows...),
			when(e.Cause.Why != why.None, "because", reason(e.Cause.Why)), when(e.Varies, "varies"),
			when(e.LastAttempt != errcode.None, "last", e.LastAttempt),
			when(e.Retries != 0, "retries", e.Retries),
			when(ousted.Why != why.None, "ousted", reason(ousted.Why)),
			when(ousted.By != 0, "by", p.World.Name(ousted.By)),
			when(held != nil, "but a log has", p.names(held...)))
	}
}

func (p *printer) printNotes() {
	for _, key := range p.MovedKeys() {
		p.line("! moved key:", p.names(key.First, key.Later))
	}
	for _, s := range p.StaleValues {
		p.line("! stale:", p.names(s.Older), "at", s.Offset, "follows", p.names(s.Newer))
	}
	for _, input := range p.AbortedInputs {
		p.line("! aborted input of", input.Group+":", p.names(input.Rows...))
	}
	for _, gap := range p.Gaps {
		p.line("! gap from", p.place(gap.Source), "to", string(rune('A'+gap.Target))+":",
			p.names(gap.Rows...), gap.Removal, gap.Obstacle)
	}
	for _, u := range p.Unread {
		p.line("! unread by", u.Group, "in", p.place(u.Place)+":", p.names(u.Rows...), u.Removal)
	}
	for _, e := range slices.Concat(p.Warnings, p.StableStarts, p.FailedUploads) {
		p.line("! note:", e.Kind, when(e.Node.IsClient(), p.World.Name(e.Node)), reason(e.Why))
	}
	p.printDamage(p.World.Damage())
	for _, m := range p.World.Mirroring() {
		if m.StoppedEarly {
			p.line("! stopped early:", words(m.Name, fate.StrandedBehind(p.Table, &m)))
		}
	}
	if p.TimedOut > 0 {
		p.line("! timed out:", p.TimedOut)
	}
	if p.Shortcuts != nil {
		p.line("! shortcuts:", p.Shortcuts)
	}
}

// printDamage explains each entry of the audit, and then all of them together.
func (p *printer) printDamage(all []world.Damage) {
	explain := func(label string, entries []world.Damage) {
		obstacle := p.StoppedBehind(entries)
		cause := words(when(obstacle != "", "stopped behind", obstacle),
			when(p.FollowsAbortedCommit(entries), "follows an aborted commit"))
		if cause != "" {
			p.line("!", label+":", cause)
		}
	}
	for i, d := range all {
		explain(words(d.Kind, "in", p.place(fate.Place{Cluster: d.Cluster, TP: d.TP})), all[i:i+1])
	}
	if len(all) > 1 {
		explain("all damage", all)
	}
}
