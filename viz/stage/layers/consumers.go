package layers

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/parts/actor"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// reader is a consumer of either kind, in one world.
type reader struct {
	id            api.NodeID
	member        *world.Member // nil for that of a consume command
	readCommitted bool
}

func readerNamed(w *world.World, name string) (r reader, exists bool) {
	if m := w.Member(name); m != nil {
		return reader{id: m.ID, member: m, readCommitted: m.Config.ReadCommitted}, true
	}
	if c := w.Consumer(name); c != nil {
		return reader{id: c.ID, readCommitted: c.Committed}, true
	}
	return r, false
}

// groupTone is the colour of a group's name, links and pointers. Without pointers, all have one.
func (f *flow) groupTone(g *castGroup) stage.Tone {
	tones := [...]stage.Tone{stage.Traffic, stage.Waiting, stage.State, stage.Neutral}
	for i := range f.cast.groups {
		if g == &f.cast.groups[i] && (f.shows(partPositions) || f.shows(partCommits)) {
			return tones[i%len(tones)]
		}
	}
	return tones[0]
}

// group is a frame around its members, or the card of the only one.
func (f *flow) group(g *castGroup) stage.Client {
	if !f.cast.hasFrame(g) {
		return f.consumer(g, g.members[0])
	}
	a := actor.Group(f.in, g.name, g.cluster, f.settled.described(g) != nil)
	frame := stage.Client{Name: f.frameName(g),
		Title: stage.Text{Forms: f.groupTitles(g), Tone: f.groupTone(g), IsBold: true}}
	a.Say = frame.Title.Forms[0]
	frame.Actor = a.Model()
	for _, member := range g.members {
		frame.Members = append(frame.Members, f.consumer(g, member))
	}
	if f.hasGroupLines(g) {
		f.addGroupLines(&frame, f.described(g))
	}
	return frame
}

// groupTitles name a group, the fullest first. A negative lag is left out.
func groupTitles(in *view.Input, group string, lag int64) []string {
	titles := []string{in.Say("cluster.group", "name", group), group}
	if lag >= 0 {
		return slices.Insert(titles, 0, titles[0]+" · "+in.Say("cluster.lag-of", "n", lag))
	}
	return titles
}

func (f *flow) groupTitles(g *castGroup) []string {
	d := f.counted.described(g)
	if d == nil || !f.isWhole && !f.shows(partDetails) && (!f.shows(partCommits) || d.Lag == 0) {
		return groupTitles(f.in, g.name, -1)
	}
	titles := groupTitles(f.in, g.name, d.Lag)
	titles = slices.Insert(titles, 1, g.name+" · "+f.in.Say("cluster.lag-of", "n", d.Lag))
	if f.isWhole && f.shows(partDetails) {
		titles = slices.Insert(titles, 0, titles[0]+" · "+d.State)
	}
	return titles
}

// hasGroupLines reports whether a whole cluster's group has partitions that go unread, or slow
// members.
func (f *flow) hasGroupLines(g *castGroup) bool {
	d := f.described(g)
	return f.isWhole && d != nil &&
		(slices.ContainsFunc(g.members, func(m castMember) bool { return m.isSlow }) ||
			slices.ContainsFunc(d.Partitions,
				func(p world.GroupPartition) bool { return p.Owner == 0 || p.Unread > 0 }))
}

// addGroupLines say what nobody reads or has processed, and for how long each partition had no
// reader.
func (f *flow) addGroupLines(frame *stage.Client, d *world.GroupDescription) {
	const unreadScale = 15 * api.Second // is fixed, so that two runs can be compared
	frame.Lines = make([]stage.Text, 2)
	if d.Unprocessed > 0 {
		frame.Lines[0] = say(stage.Waiting, f.in.Say("damage.unprocessed", "n", d.Unprocessed),
			f.in.Say("damage.unprocessed-short", "n", d.Unprocessed))
	}
	if unassigned := partitionsOf(d, 0); unassigned != nil {
		frame.Lines[0] = say(stage.Bad,
			f.withPartitions(f.in.Say("cluster.unassigned"), unassigned)...)
	}
	if !slices.ContainsFunc(d.Partitions,
		func(p world.GroupPartition) bool { return p.Unread > 0 }) {
		return
	}
	caption := say(stage.Muted, f.in.Say("cluster.unread"), f.in.Say("cluster.unread-short"))
	copy(frame.Lines, toldFirst(frame.Lines[0], caption))
	for _, p := range d.Partitions {
		time, ms := "0", p.Unread.MS()/100*100
		if p.Unread >= api.Minute {
			ms = ms / 1000 * 1000
		}
		if ms > 0 {
			time = f.in.Say("countdown.time", "ms", ms)
		}
		frame.Gauges = append(frame.Gauges,
			stage.Gauge{Amounts: []int64{int64(p.Unread)}, Most: int64(unreadScale),
				Labels: []string{slices.MinFunc(f.partitionForms(p.TP), byLength) + ": " + time,
					time}})
	}
}

func byLength(a, b string) int { return len(a) - len(b) }

// partitionsOf lists those that a group has assigned to a member or, with 0, to none.
func partitionsOf(d *world.GroupDescription, owner api.NodeID) (list []api.TP) {
	for _, p := range d.Partitions {
		if p.Owner == owner {
			list = append(list, p.TP)
		}
	}
	return list
}

// consumer is a flow's, with the records that it has received.
func (f *flow) consumer(g *castGroup, member castMember) stage.Client {
	name, w := member.name, f.settled.World
	c := stage.Client{Name: name, Buttons: f.buttonsOn(name), Lines: make([]stage.Text, 3)}
	r, exists := readerNamed(w, name)
	var hasUndecided bool
	if exists {
		c.Tray.Cells, hasUndecided = f.heldBy(r)
		c.Lines[1], c.SpeaksUp = f.consumerDetail(g, r), true
	}
	c.Lines[0] = f.consumerStatus(g, name, hasUndecided)
	if f.isWhole {
		copy(c.Lines, toldFirst(c.Lines[0], c.Lines[1]))
	}
	if m := r.member; m != nil && f.cast.lane == stage.LedgersLane && len(f.logs) > 0 {
		c.Lines, c.Tray = []stage.Text{say(stage.Muted, f.resultsStatus(m)...), {}, {}},
			f.results(m)
	} else if m != nil && f.cast.tellsProgress(member) {
		c.Lines[2] = f.progressOfMember(g, m)
	}
	if m := r.member; m != nil && m.Busy() && f.live != nil && f.cast.lane != stage.LedgersLane {
		c.Busy = float32(f.live.Now-m.Batch.Start) / float32(m.Batch.End-m.Batch.Start)
	}
	a := actor.Consumer(f.in, w, name).Awaited().Telling(cmp.Or(c.Lines[1].Forms...),
		cmp.Or(c.Lines[0].Forms...), cmp.Or(c.Lines[2].Forms...))
	a.Selected = f.pointsAt(name)
	if !f.cast.hasFrame(g) {
		a.Owners = []string{name, g.name}
	}
	c.Actor = a.Model()
	return c
}

// tellsProgress reports whether a member says what it has fetched, processed and committed. Without
// time for processing, the first two are the same.
func (c *flowCast) tellsProgress(m castMember) bool {
	return m.isSlow && c.lane != stage.LedgersLane
}

// progressOfMember has the offsets up to which a member has come in its only partition. With
// several, it counts the records that it has yet to process.
func (f *flow) progressOfMember(g *castGroup, m *world.Member) stage.Text {
	left, d := f.unprocessed(m), f.settled.described(g)
	hasSkipped := d != nil && slices.ContainsFunc(f.Damage, func(harm world.Damage) bool {
		return harm.Kind == "skipped" && harm.Cause.Group == d.Name
	}) // then no offset parts the processed records from the others
	if len(m.Owned) != 1 || d == nil || !m.Running || m.Owned[0].Offset < 0 || hasSkipped {
		if left == 0 {
			return stage.Text{}
		}
		return say(stage.Waiting, f.in.Say("damage.unprocessed", "n", left),
			f.in.Say("damage.unprocessed-short", "n", left))
	}
	fetched, committed := m.Owned[0].Offset, int64(-1)
	for _, p := range d.Partitions {
		if p.TP == m.TP(m.Owned[0].Partition) {
			committed = p.Committed
		}
	}
	processed := fetched
	if got := f.settled.World.Receipts(m.ID); left > 0 && int(left) <= len(got) {
		processed = got[len(got)-int(left)].Record.Offset
	} else {
		processed -= left
	}
	return say(stage.Muted, f.progressTexts(fetched, processed, committed)...)
}

func (f *flow) progressTexts(fetched, processed, committed int64) []string {
	return []string{f.in.Say("flow.progress", "fetched", number(fetched), "processed",
		number(processed), "committed", cluster.Offset(committed))}
}

// unprocessed counts the records of a member's latest poll that its application has yet to finish.
func (f *flow) unprocessed(m *world.Member) int64 {
	if f.live != nil {
		return m.Unprocessed(f.live.Now)
	}
	return m.Unprocessed(f.settled.World.Now)
}

// consumerDetail is a consumer's isolation level, the group that its card stands for, or its
// partitions in a whole cluster.
func (f *flow) consumerDetail(g *castGroup, r reader) stage.Text {
	switch {
	case f.isWhole && r.member != nil && f.described(g) != nil:
		if owned := partitionsOf(f.described(g), r.id); owned != nil {
			return say(stage.Muted, append(f.partitionForms(owned...), view.Times(len(owned)))...)
		}
	case f.isWhole:
	case f.names(partTransactions) && r.readCommitted:
		return stage.Text{Forms: []string{"read_committed"}, IsData: true}
	case f.names(partTransactions):
		return stage.Text{Forms: []string{"read_uncommitted"}, IsData: true}
	case !f.cast.hasFrame(g) && g.name != "" && !keepsTable(r.member):
		return stage.Text{Forms: f.groupTitles(g), Tone: f.groupTone(g), IsBold: true,
			Line: "select group:" + g.name}
	}
	return stage.Text{}
}

// consumerStatus says why a consumer does not read or else, if it shares a topic, what it reads.
// hasUndecided is set if it holds a record of an open transaction.
func (f *flow) consumerStatus(g *castGroup, name string, hasUndecided bool) stage.Text {
	r, exists := readerNamed(f.settled.World, name)
	m, shares := r.member, f.cast.hasFrame(g) && len(f.cast.partitions) > 1
	if !exists {
		return say(stage.Muted, f.in.Say("flow.not-started"))
	} else if f.names(partFreshTable) {
		return say(stage.Muted, f.in.Say("flow.would-get"))
	} else if m == nil {
		return stage.Text{}
	}
	state, tone := MemberState(f.settled.World, m)
	text := stage.Text{Forms: []string{f.in.Say(state)}, Ink: f.in.Pair(tone).Edge}
	switch {
	case f.isWhole:
		text.Forms = f.memberNotes(m, text.Forms[0])
		if tone == view.ToneLive && len(text.Forms) == 1 {
			return stage.Text{} // its partitions say enough
		}
	case state == "member.no-partitions" && m.Epoch == 0: // it has yet to join its group
		return stage.Text{}
	case state == "member.rebalancing" && m.Records == 0 && !f.shows(partDetails):
		return stage.Text{} // the rebalance interrupts nothing
	case !m.Running && shares && f.layout != nil && len(f.assignedTo(m)) > 0:
		text.Forms = f.withPartitions(text.Forms[0], partitionsOf(f.described(g), m.ID))
	case state == "member.paused" && shares && len(m.Owned) > 0:
		text.Forms = f.withPartitions(text.Forms[0], ownedBy(m))
	case tone != view.ToneLive:
	case f.skippedBy(m) > 0:
		word := f.in.Say("damage.mark.skipped")
		return say(stage.Bad, word+": "+number(f.skippedBy(m)), word)
	case hasUndecided:
		return say(stage.Waiting, f.in.Say("flow.does-not-wait"))
	case keepsTable(m) && len(m.Owned) == 1:
		return say(stage.Plain, f.tableStatus(m))
	case shares:
		return say(f.groupTone(g), f.partitionForms(ownedBy(m)...)...)
	default:
		return stage.Text{}
	}
	return text
}

// memberNotes put what is unusual about a member before its state, the fullest form first.
func (f *flow) memberNotes(m *world.Member, state string) (forms []string) {
	notes := []string{state}
	if m.Processing > 0 {
		notes = slices.Insert(notes, 0, f.in.Say("member.per-record", "ms", m.Processing.MS()))
	}
	if m.Config.InstanceID != "" {
		notes = slices.Insert(notes, 0, f.in.Say("member.static"))
	}
	for i := range notes {
		forms = append(forms, strings.Join(notes[i:], " · "))
	}
	return forms
}

// MemberState is the text key of a consumer's condition, and its tone.
func MemberState(w *world.World, m *world.Member) (string, view.Tone) {
	wait := w.MemberWait(m)
	tone := view.ToneWait
	switch {
	case wait == "" && m.Behind:
		return "member.behind", view.ToneWait
	case wait == "" && m.Busy():
		return "member.processing", view.ToneLive
	case wait == "":
		return "cluster.reading", view.ToneLive
	case !m.Polling() || m.Denied || m.Throws() || m.Rejected:
		tone = view.ToneGone
	}
	return "member." + string(wait), tone
}

func ownedBy(m *world.Member) (list []api.TP) {
	for _, owned := range m.Owned {
		list = append(list, m.TP(owned.Partition))
	}
	return list
}

// skippedBy counts, in the sandbox, the records that a member's group has passed over in the
// partitions that it owns. No log may have them any more, so its card is their only place.
func (f *flow) skippedBy(m *world.Member) (count int64) {
	if f.live == nil || !f.live.KeepsHarm {
		return 0
	}
	for _, d := range f.Damage {
		for _, owned := range m.Owned {
			if d.Kind == "skipped" && d.Cause.Group == m.Group && d.TP == m.TP(owned.Partition) {
				count += d.Count
			}
		}
	}
	return count
}

// partitionForms name some partitions, the fullest form first. With one topic, numbers will do.
func (f *flow) partitionForms(list ...api.TP) []string {
	var names, numbers []string
	for _, tp := range list {
		names = append(names, f.World.PartName(tp.Topic, tp.Partition))
		numbers = append(numbers, number(f.World.PartNumber(tp.Topic, tp.Partition)))
	}
	isOtherTopic := func(tp api.TP) bool { return tp.Topic != f.Partitions[0].Topic }
	if f.isWhole && slices.ContainsFunc(f.Partitions, isOtherTopic) {
		return []string{strings.Join(names, ", ")}
	}
	return []string{
		f.in.Say("cluster.reads", "n", len(numbers), "list", strings.Join(numbers, ", ")),
		"P" + strings.Join(numbers, " P")}
}

// withPartitions writes some partitions after a state, the fullest form first.
func (f *flow) withPartitions(state string, list []api.TP) (forms []string) {
	for _, partitions := range f.partitionForms(list...) {
		forms = append(forms, state+" · "+partitions)
	}
	return append(forms, state)
}
