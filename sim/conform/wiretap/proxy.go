package wiretap

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/network"
	"highwater/sim/world"
)

// proxy is what stood between the client and the brokers.
type proxy struct {
	// blind says that it did not note what passed: the recording begins later. unseen is how many
	// records went by then.
	blind  bool
	unseen int64
	// requests are those that it has seen, in order; told is how many of them a line has told.
	requests []*request
	told     int
	// stuck are connections on which it holds a request: it reads nothing behind that one.
	stuck []stuck
	// gone are the connections that were closed.
	gone []closing
}

// request is a Produce request of the simulated client.
type request struct {
	id   api.RequestID
	conn int64
	from api.NodeID
	to   api.NodeID
	tp   api.TP
	data record.Batch
	// answer is what the broker has said to it, "" before that.
	answer string
	// as is the request of the recording that it stands for; nil if there is none.
	as *exchange
}

// stuck is a connection with a request that does not go on before a moment.
type stuck struct {
	conn   int64
	until  api.Time
	behind []*network.Message
}

type closing struct {
	conn int64
	by   why.Why
}

// asked takes a request of the client: it lets it pass, holds it or loses it, as the proxy did.
func (p *player) asked(m *network.Message) error {
	if p.proxy.blind {
		return nil
	}
	for i := range p.proxy.stuck {
		if s := &p.proxy.stuck[i]; s.conn == m.Conn {
			s.behind = append(s.behind, m)
			return nil
		}
	}
	part := &m.Request.Parts[0]
	q := &request{id: m.Request.ID, conn: m.Conn, from: m.From, to: m.To, tp: part.TP,
		data: part.Data}
	p.proxy.requests = append(p.proxy.requests, q)
	if n := len(p.proxy.requests); n <= len(p.r.exchanges) {
		q.as = &p.r.exchanges[n-1]
	}
	switch {
	case q.as == nil:
		return nil
	case q.as.lost:
		p.proxy.stuck = append(p.proxy.stuck, stuck{conn: m.Conn, until: api.Never})
		return p.do(message(world.DropMessage, m, 0))
	case q.as.held >= 0:
		until := p.when(q.as.held)
		p.proxy.stuck = append(p.proxy.stuck, stuck{conn: m.Conn, until: until})
		return p.hold(m, until)
	}
	return nil
}

// hold keeps a message until just after a moment.
func (p *player) hold(m *network.Message, until api.Time) error {
	if until < m.Due {
		return nil
	}
	return p.do(message(world.DelayMessage, m, api.Span(until-m.Due)+api.Microsecond))
}

// letGo lets the proxy read on where what it held goes on now.
func (p *player) letGo() error {
	for i := 0; i < len(p.proxy.stuck); {
		s := p.proxy.stuck[i]
		if s.until > p.world().Now {
			i++
			continue
		}
		p.proxy.stuck = slices.Delete(p.proxy.stuck, i, i+1)
		for _, m := range s.behind {
			if err := p.asked(m); err != nil {
				return err
			}
		}
	}
	return nil
}

// answered takes an answer of a broker: it reaches the client when it did in the recording.
func (p *player) answered(m *network.Message) error {
	for _, q := range slices.Backward(p.proxy.requests) {
		if q.id != m.Request.ID || q.conn != m.Conn {
			continue
		}
		part := &m.Response.Parts[0]
		q.answer = verdict(part.Code, part.BaseOffset)
		switch {
		case q.as == nil || q.as.answered < 0 || m.Lost != why.None:
			return nil
		case q.as.swallowed:
			return p.do(message(world.DropMessage, m, 0))
		}
		return p.hold(m, p.when(q.as.kept))
	}
	return nil
}

// closed notes that a connection is gone. Where the recording says later that connections are let
// in again, the proxy let none in until then.
func (p *player) closed(e *event.Event) error {
	p.proxy.gone = append(p.proxy.gone, closing{e.A, e.Why})
	if e.Why != why.ConnClosedByClient || p.r.next(p.at, letIn) < 0 ||
		p.world().Net.IsCut(e.Node, e.Peer) {
		return nil
	}
	return p.do(world.Command{Verb: world.CutLink, Who: p.client.name, Peer: e.Peer.String()})
}

const letIn = "connections are let in again"

// letIn joins the links again.
func (p *player) letIn([]string) error {
	for _, c := range slices.Clone(p.world().Net.Cuts) {
		err := p.do(world.Command{Verb: world.HealLink, Who: p.world().Name(c.A),
			Peer: p.world().Name(c.B)})
		if err != nil {
			return err
		}
	}
	return nil
}

// request is a line about a request that the proxy saw. It must come before the next answer passes:
// the client had no need of that one to send it.
func (p *player) request(args []string) error {
	if err := p.identified(); err != nil {
		return err
	}
	limit := p.world().Now.Add(patience)
	if i := p.r.next(p.at, "wire  ←"); i >= 0 && p.r.lines[i].file == p.here().file {
		limit = min(limit, p.when(i))
	}
	err := p.waitUntil(limit, func() bool { return len(p.proxy.requests) > p.proxy.told })
	if err != nil || len(p.proxy.requests) == p.proxy.told {
		p.compare(p.here().text, "")
		return err
	}
	q := p.proxy.requests[p.proxy.told]
	p.proxy.told++
	if p.client.closing == world.CloseConn {
		p.client.closing = 0 // that is over
	}
	p.first(args[1], q)
	p.compare(p.here().text, p.printed(q))
	return nil
}

// first compares the line in which a connection was opened, if a request is the first one on it.
func (p *player) first(conn string, q *request) {
	if _, known := p.names.number("conn" + conn); known {
		return
	}
	p.names.meet("conn"+conn, q.conn)
	back := p.at
	for p.at > 0 && !strings.HasPrefix(p.here().text, "wire  conn"+conn+" to ") {
		p.at--
	}
	p.compare(p.here().text, fmt.Sprintf("wire  %s to %s opened by %s", p.names.of("conn", q.conn),
		q.to, p.world().Name(q.from)))
	p.at = back
}

// printed is a request as the proxy wrote it down.
func (p *player) printed(q *request) string {
	number, recorded := "?", ""
	if q.as != nil {
		number, recorded = q.as.number, q.as.text
	}
	return fmt.Sprintf("wire  →%s %s Produce #%s %s %s", q.to, p.names.of("conn", q.conn), number,
		p.world().PartName(q.tp.Topic, q.tp.Partition), p.contents(&q.data, recorded))
}

// answer is a line about an answer that the proxy saw. The next request of an idempotent client may
// depend on it: then none has come before.
func (p *player) answer(args []string) error {
	i := slices.IndexFunc(p.proxy.requests, func(q *request) bool {
		return q.as != nil && q.as.number == args[2] && p.r.lines[q.as.asked].file == p.here().file
	})
	if i < 0 {
		p.compare(p.here().text, "")
		return nil
	}
	q := p.proxy.requests[i]
	if q.answer == "" {
		// The operator notes afterwards that the followers go on, for which this answer has waited.
		if err := p.goOn(nil); err != nil {
			return err
		}
	}
	if err := p.wait(func() bool { return q.answer != "" }); err != nil {
		return err
	}
	got := fmt.Sprintf("wire  ←%s %s Produce #%s %s %s", q.to, p.names.of("conn", q.conn),
		q.as.number, p.world().PartName(q.tp.Topic, q.tp.Partition), q.answer)
	if early := p.proxy.told; early < len(p.proxy.requests) && q.data.ProducerID >= 0 {
		got = p.printed(p.proxy.requests[early])
	}
	p.compare(p.here().text, got)
	return nil
}

// nothingMore is for the end of a client: it has sent no more than the proxy saw.
func (p *player) nothingMore() {
	for _, q := range p.proxy.requests[p.proxy.told:] {
		p.compare("", p.printed(q))
	}
	p.proxy.told = len(p.proxy.requests)
}
