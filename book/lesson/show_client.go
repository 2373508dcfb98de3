package lesson

import (
	"fmt"

	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/shown"
	"highwater/sim/world"
)

// showClient describes a producer, a group member, a consumer or a MirrorMaker.
func showClient(w *world.World, name string) ([]shown.Line, error) {
	switch {
	case w.Producer(name) != nil:
		return producerLines(w, w.Producer(name)), nil
	case w.Member(name) != nil:
		return memberLines(w, w.Member(name)), nil
	case w.Consumer(name) != nil:
		return shown.Plain(consumerLines(w, w.Consumer(name))...), nil
	case w.Maker(name) != nil:
		return mirrorMakerLines(w, w.Maker(name)), nil
	}
	return nil, &line.Error{Key: line.ErrNoClient, Got: clip(name)}
}

// producerLines has the producer's identity, and then a line for each partition.
func producerLines(w *world.World, p *world.Producer) []shown.Line {
	lines := shown.Plain(w.ClientLines(p)...)
	for i := 1; i < len(lines); i++ {
		if hold := p.Client.Holds(w.Now, p.Client.Partitions[i-1].TP); hold.Batch != 0 {
			lines[i] = shown.Because(lines[i].Codes, hold.Why)
		}
	}
	return lines
}

func memberLines(w *world.World, m *world.Member) []shown.Line {
	g := w.Group(m.Cluster, m.Group)
	head := fmt.Sprintf("group=%s epoch=%d records=%d", m.Group, m.Epoch, m.Records)
	if session := g.Session(m); session != nil {
		head += fmt.Sprintf(" assigned=%d", w.Described(g, session).Len())
	}
	out := []shown.Line{waiting(head, string(w.MemberWait(m)))}
	for _, p := range m.Owned {
		codes := fmt.Sprintf("%s position=%s committed=%s",
			w.PartName(m.Topic, p.Partition), offsetOrNone(p.Offset),
			offsetOrNone(g.Offset(m.TP(p.Partition)).Committed))
		out = append(out, waiting(codes, string(w.PositionWait(m, p))))
	}
	return out
}

func consumerLines(w *world.World, c *world.Consumer) []string {
	if c.Gone {
		return []string{"gone"}
	}
	text := fmt.Sprintf("%s position=%d", w.PartName(c.Topic, c.Part), c.Reading.Next)
	if c.Group != "" {
		text += " group=" + c.Group
	}
	return []string{text}
}

// mirrorMakerLines describes each running producer of a MirrorMaker.
func mirrorMakerLines(w *world.World, m *world.MirrorMaker) []shown.Line {
	if !m.Up {
		return shown.Plain("gone")
	}
	out := shown.Plain(fmt.Sprintf("MirrorMaker from=%d on=%d", m.Ends[0]+1, m.Ends[1]+1))
	for i := range m.Clients {
		if p := &m.Clients[i]; !p.Client.Closed {
			out = append(out, producerLines(w, p)...)
		}
	}
	return out
}

// waiting adds what a member waits for, if anything, to its line.
func waiting(codes, reason string) shown.Line {
	if reason == "" {
		return shown.Line{Codes: codes}
	}
	return shown.Because(codes+" waits="+reason, why.Parse(reason))
}

func offsetOrNone(offset int64) string {
	if offset < 0 {
		return "none"
	}
	return fmt.Sprint(offset)
}
