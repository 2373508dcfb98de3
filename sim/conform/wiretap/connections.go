package wiretap

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/why"
	"highwater/sim/conform/history"
	"highwater/sim/world"
)

// connection is a line about a connection that was closed. Which brokers a client asks for metadata
// is drawn by chance, and the others do not count.
func (p *player) connection(args []string) error {
	switch {
	case !p.used(args[0]):
		return p.leave(nil)
	case p.client.closing != 0 || args[2] == "proxy":
		return p.breaks(args)
	}
	id, _ := p.names.number("conn" + args[0])
	isGone := func() bool {
		return slices.ContainsFunc(p.proxy.gone, func(c closing) bool { return c.conn == id })
	}
	if err := p.wait(isGone); err != nil {
		return err
	}
	got := ""
	for _, c := range p.proxy.gone {
		if c.conn == id && (c.by == why.ConnClosedByClient || c.by == why.ClientIsGone) {
			got = p.here().text
		}
	}
	p.compare(p.here().text, got)
	return nil
}

// breaks closes a connection as the recording did.
func (p *player) breaks(args []string) error {
	c := world.Command{Verb: world.CloseConn, Who: p.client.name}
	if p.client.closing != 0 {
		c.Verb = p.client.closing
	}
	id, used := p.names.number("conn" + args[0])
	if !used || slices.ContainsFunc(p.proxy.gone, func(c closing) bool { return c.conn == id }) {
		return nil
	}
	for _, b := range p.world().Brokers() {
		if b.ID.String() == args[1] {
			c.Node = b.ID
		}
	}
	return p.do(c)
}

// opened is a line about a new connection. It is compared with the first request on it; those for
// metadata have none.
func (p *player) opened(args []string) error {
	if p.used(args[0]) {
		return nil
	}
	return p.leave(nil)
}

// used tells whether a client produced, or was given its id, over a connection of this file.
func (p *player) used(conn string) bool {
	return slices.ContainsFunc(p.r.lines, func(l line) bool {
		_, request, ok := strings.Cut(l.text, " conn"+conn+" ")
		given := strings.HasPrefix(request, "InitProducerId pid=") && !refused(request)
		return ok && l.file == p.here().file && (given || strings.HasPrefix(request, "Produce "))
	})
}

// closes closes the producer: what it holds is sent first.
func (p *player) closes([]string) error {
	p.client.closing = world.CrashClient
	return p.do(world.Command{Verb: world.FlushClient, Who: p.client.name})
}

// dies is the end of the application's process.
func (p *player) dies([]string) error {
	return p.do(world.Command{Verb: world.CrashClient, Who: p.client.name})
}

// broken says that the connections are closed next in the middle of everything.
func (p *player) broken([]string) error {
	p.client.closing = world.CloseConn
	return nil
}

// identity is a producer id that a client was given, and the request for it.
type identity struct {
	request
	id, epoch int64
}

// refused tells an answer without a producer id: the broker had just begun.
func refused(answer string) bool { return strings.Contains(answer, "pid=-1 ") }

// given is a line about a producer id. A client asks for one at a moment of its own, so it is
// compared when the first request needs it.
func (p *player) given(args []string) error {
	if refused(args[2]) {
		p.client.moved = true
		return p.leave(nil)
	}
	p.client.asked = append(p.client.asked, p.at)
	return nil
}

// identified compares the producer ids that a client was given.
func (p *player) identified() error {
	c := &p.client
	err := p.wait(func() bool { return len(c.ids) >= len(c.asked) })
	back := p.at
	for i, at := range c.asked {
		p.at = at
		got := ""
		if i < len(c.ids) {
			got = p.identity(&c.ids[i])
		}
		p.compare(p.here().text, got)
	}
	p.at, c.asked = back, nil
	return err
}

// identity is the answer to a request for a producer id as the proxy wrote it down.
func (p *player) identity(x *identity) string {
	a, _ := history.Match(givenForm, p.here().text)
	recorded, _, _ := strings.Cut(a[2], " ")
	p.names.meet(recorded, x.id)
	conn := "conn" + a[1]
	if !p.client.moved {
		p.first(a[1], &x.request)
		conn = p.names.of("conn", x.conn)
	} else {
		p.report.Masked++ // the connection is taken from the recording
	}
	return fmt.Sprintf("wire  ←%s %s InitProducerId %s epoch=%d NONE", x.to, conn,
		p.names.of("pid=", x.id), x.epoch)
}
