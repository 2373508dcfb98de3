package network

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/why"
)

const ms = api.Time(api.Millisecond)

// play is a wire with a clock, on which c101 and c102 are clients and b1 and b2 brokers. A message
// takes a millisecond.
type play struct {
	t   *testing.T
	n   Net
	now api.Time
	// told is what has happened on the wire: the moment in milliseconds, and what.
	told []string
}

func newPlay(t *testing.T) *play {
	p := &play{t: t, n: New(), now: ms}
	p.n.Latency = api.Millisecond
	return p
}

// open opens a connection.
func (p *play) open(client, node api.NodeID) int64 {
	return p.n.Open(client, node, api.FetchChannel).ID
}

// send puts requests on a connection and returns their messages.
func (p *play) send(conn int64, requests ...api.RequestID) (ids []int64) {
	for _, r := range requests {
		ids = append(ids, p.n.Send(p.now, conn, api.Request{ID: r}).ID)
	}
	return ids
}

// answer puts the answer to a request on its way.
func (p *play) answer(id int64) bool {
	m := p.n.Message(id)
	_, sent := p.n.Answer(p.now, id, api.Response{Request: m.Request.ID})
	return sent
}

// read takes the next request in hand, 0 if there is none.
func (p *play) read(conn int64) (id int64) {
	if m, ok := p.n.Read(conn); ok {
		id = m.ID
	}
	return id
}

// wait lets everything fall due up to a moment, in milliseconds.
func (p *play) wait(until api.Time) {
	for d := p.n.Next(); d.What != Nothing && d.At <= until*ms; d = p.n.Next() {
		require.GreaterOrEqual(p.t, d.At, p.now)
		p.now = d.At
		say := func(text string) {
			p.told = append(p.told, fmt.Sprintf("%g %s", float64(p.now)/float64(ms), text))
		}
		switch d.What {
		case Standing:
			if c, open := p.n.Ready(d.ID, true); open {
				say(fmt.Sprintf("%s-%s stands", c.Client, c.Node))
			}
		case Resetting:
			for _, m := range p.n.Reset(d.ID) {
				say(fmt.Sprintf("request %d unread", m.Request.ID))
			}
			say("reset")
		default:
			m, arrived := p.n.Deliver(d.ID)
			text := fmt.Sprintf("%s>%s %d", m.From, m.To, m.Request.ID)
			if !arrived {
				text += " " + m.Lost.String()
			}
			say(text)
		}
	}
	p.now = max(p.now, until*ms)
}

// want compares what has been told since the last time.
func (p *play) want(told ...string) {
	p.t.Helper()
	require.Equal(p.t, strings.Join(told, "\n"), strings.Join(p.told, "\n"))
	p.told = nil
}

// TestAPipeKeepsItsOrder: what is sent later does not arrive before, whatever holds up the first.
func TestAPipeKeepsItsOrder(t *testing.T) {
	p := newPlay(t)
	a, b := p.open(101, 1), p.open(102, 1)
	first := p.send(a, 1, 2)[0]
	p.n.Hold(a, false, p.n.Message(first).Due, 6*ms)
	p.wait(3)
	p.send(a, 3)
	p.send(b, 9)
	p.wait(9)
	p.want("4 c102>b1 9", "6 c101>b1 1", "6 c101>b1 2", "6 c101>b1 3")
	p.send(a, 4)
	p.wait(12)
	p.want("10 c101>b1 4")
}

// TestOnlyWhatIsDueLaterIsHeld: a message that is delayed does not hold up those in front of it.
func TestOnlyWhatIsDueLaterIsHeld(t *testing.T) {
	p := newPlay(t)
	a := p.open(101, 1)
	p.send(a, 1)
	p.now += ms / 2
	second := p.send(a, 2)[0]
	p.n.Hold(a, false, p.n.Message(second).Due, 8*ms)
	p.wait(9)
	p.want("2 c101>b1 1", "8 c101>b1 2")
}

// TestAServerHasOneRequestOfAConnectionInHand: the next is read when the answer is written.
func TestAServerHasOneRequestOfAConnectionInHand(t *testing.T) {
	p := newPlay(t)
	a, b := p.open(101, 1), p.open(102, 1)
	p.send(a, 1, 2)
	p.send(b, 9)
	p.wait(2)
	p.want("2 c101>b1 1", "2 c101>b1 2", "2 c102>b1 9")
	one := p.read(a)
	require.EqualValues(t, 1, p.n.Message(one).Request.ID)
	require.Zero(t, p.read(a), "one is in hand")
	require.NotZero(t, p.read(b), "another connection has its own hand")
	require.True(t, p.answer(one))
	require.EqualValues(t, 2, p.n.Message(p.read(a)).Request.ID)
	p.wait(3)
	p.want("3 b1>c101 1")
}

// TestAStalledConnectionMovesNothing in either direction, and then everything in order.
func TestAStalledConnectionMovesNothing(t *testing.T) {
	p := newPlay(t)
	a, b := p.open(101, 1), p.open(102, 1)
	p.send(a, 1)
	p.wait(2)
	p.send(a, 2)
	p.answer(p.read(a))
	p.n.Stall(a, 7*ms)
	p.n.Stall(a, 5*ms) // a shorter one changes nothing
	p.wait(4)
	p.send(a, 3)
	p.send(b, 9)
	p.wait(9)
	p.want("2 c101>b1 1", "5 c102>b1 9", "7 c101>b1 2", "7 b1>c101 1", "7 c101>b1 3")
}

// TestNothingArrivesBehindALostMessage: TCP delivers in order. The other direction, and other
// connections, go on.
func TestNothingArrivesBehindALostMessage(t *testing.T) {
	p := newPlay(t)
	a, b := p.open(101, 1), p.open(102, 1)
	p.send(a, 1)
	p.wait(2)
	ids := p.send(a, 2, 3, 4)
	p.send(b, 9)
	p.n.Drop(p.now, ids[1])
	require.True(t, p.answer(p.read(a)))
	p.wait(3)
	p.send(a, 5)
	p.wait(6)
	p.want("2 c101>b1 1", "2.5 c101>b1 3 dropped-by-command", "3 c101>b1 2",
		"3 c101>b1 4 behind-lost", "3 c102>b1 9", "3 b1>c101 1", "4 c101>b1 5 behind-lost")
}

// TestWhatIsBehindALostAnswerIsLost, and requests go on.
func TestWhatIsBehindALostAnswerIsLost(t *testing.T) {
	p := newPlay(t)
	a := p.open(2, 1)
	p.send(a, 1, 2)
	p.wait(2)
	p.answer(p.read(a))
	p.n.Drop(p.now, p.n.OnLink(1, 2).ID)
	p.answer(p.read(a))
	p.send(a, 3)
	p.wait(4)
	p.want("2 b2>b1 1", "2 b2>b1 2", "2.5 b1>b2 1 dropped-by-command",
		"3 b1>b2 2 behind-lost", "3 b2>b1 3")
}

// TestACutLinkLosesWhatIsOnIt: also what left before the cut and would arrive after it. A client's
// connection goes on when the link is healed.
func TestACutLinkLosesWhatIsOnIt(t *testing.T) {
	p := newPlay(t)
	a, b := p.open(101, 1), p.open(101, 2)
	p.send(a, 1)
	p.n.Sever(NewCut(1, 101))
	require.True(t, p.n.IsCut(101, 1))
	require.False(t, p.n.IsCut(101, 2))
	p.send(a, 2)
	p.send(b, 9)
	p.wait(3)
	p.want("2 c101>b1 1 link-cut", "2 c101>b1 2 link-cut", "2 c101>b2 9")
	require.Empty(t, p.n.Heal(p.now, NewCut(101, 1)))
	p.send(a, 3)
	p.wait(5)
	p.want("4 c101>b1 3")
}

// TestBrokersConnectionsAreBrokenByACut, if they have lost something: Heal says which.
func TestBrokersConnectionsAreBrokenByACut(t *testing.T) {
	p := newPlay(t)
	quiet, lost, answers := p.open(2, 1), p.open(2, 1), p.open(1, 2)
	p.send(answers, 5)
	p.wait(2)
	p.read(answers)
	p.n.Sever(NewCut(2, 1))
	p.send(lost, 1)
	p.answer(p.n.Conn(answers).Busy)
	p.wait(4)
	p.want("2 b1>b2 5", "3 b2>b1 1 link-cut", "3 b2>b1 5 link-cut")
	var broken []int64
	for _, c := range p.n.Heal(p.now, NewCut(1, 2)) {
		broken = append(broken, c.ID)
	}
	require.Equal(t, []int64{lost, answers}, broken)
	require.False(t, p.n.IsCut(1, 2))
	p.send(quiet, 2)
	p.send(lost, 3)
	p.wait(6)
	p.want("5 b2>b1 2", "5 b2>b1 3 behind-lost")
}

// TestAConnectionStandsAfterARoundTrip; over a cut link it waits for the link to be healed.
func TestAConnectionStandsAfterARoundTrip(t *testing.T) {
	p := newPlay(t)
	p.n.Connect(p.now, 101, 1, api.ClientChannel)
	p.n.Sever(NewCut(102, 1))
	p.n.Connect(p.now, 102, 1, api.ClientChannel)
	p.wait(9)
	p.want("3 c101-b1 stands")
	p.n.Heal(p.now, NewCut(102, 1))
	p.wait(20)
	p.want("11 c102-b1 stands")
	require.Equal(t, Nothing, p.n.Next().What)
	p.n.Connect(p.now, 101, 2, api.ClientChannel)
	p.n.Sever(NewCut(101, 2))
	p.wait(30)
	p.want()
	require.Equal(t, Nothing, p.n.Next().What, "the link was cut while it was being made")
}

// TestAnAnswerToAPeerThatIsGone: the server reads one request more, then it learns of it by a
// reset, and what it has not read is lost.
func TestAnAnswerToAPeerThatIsGone(t *testing.T) {
	p := newPlay(t)
	a := p.open(101, 1)
	p.send(a, 1, 2, 3)
	p.wait(2)
	one := p.read(a)
	p.send(a, 4)
	p.n.Close(a, why.ConnClosedByClient)
	p.wait(3) // what was sent before the close arrives
	require.False(t, p.answer(one), "nobody hears it")
	two := p.read(a)
	require.EqualValues(t, 2, p.n.Message(two).Request.ID, "the reset is still to come")
	p.wait(4)
	require.NotZero(t, p.n.Conn(a).Busy)
	p.wait(6)
	p.want("2 c101>b1 1", "2 c101>b1 2", "2 c101>b1 3", "3 c101>b1 4",
		"5 request 3 unread", "5 request 4 unread", "5 reset")
	require.False(t, p.answer(two))
	require.Zero(t, p.read(a))
	p.wait(20)
	require.Empty(t, p.n.Conns, "nothing is left")
	require.Empty(t, p.n.Messages)
	require.Zero(t, p.n.waiting)
}

// TestAServerThatClosesReadsNoMore, and answers on the way break.
func TestAServerThatClosesReadsNoMore(t *testing.T) {
	p := newPlay(t)
	a := p.open(101, 1)
	p.send(a, 1, 2)
	p.wait(2)
	p.answer(p.read(a))
	p.send(a, 3)
	p.n.Close(a, why.ConnClosedByBroker)
	p.wait(5)
	p.want("2 c101>b1 1", "2 c101>b1 2", "3 b1>c101 1 conn-closed", "3 c101>b1 3 conn-closed")
	require.Empty(t, p.n.Conns)
	require.Empty(t, p.n.Messages)
}

// TestAProcessThatEndsTakesItsConnectionsAlong: what it has received and not answered is gone, what
// is on the way breaks, and who had connected to it is named.
func TestAProcessThatEndsTakesItsConnectionsAlong(t *testing.T) {
	p := newPlay(t)
	a, b, c := p.open(101, 1), p.open(1, 2), p.open(101, 2)
	p.send(a, 1, 2)
	p.wait(2)
	p.answer(p.read(a))
	p.send(a, 3)
	p.send(b, 4)
	p.send(c, 9)
	closed := p.n.ServerGone(1)
	require.Len(t, closed, 1)
	require.Equal(t, a, closed[0].ID)
	p.n.ClientGone(1)
	p.wait(5)
	p.want("2 c101>b1 1", "2 c101>b1 2", "3 b1>c101 1 conn-closed",
		"3 c101>b1 3 broker-is-down", "3 b1>b2 4 broker-is-down", "3 c101>b2 9")
	require.Len(t, p.n.Conns, 1)
}

// TestHeadsAreTheFrontsOfThePipes: what may happen next if everything takes its time.
func TestHeadsAreTheFrontsOfThePipes(t *testing.T) {
	p := newPlay(t)
	a, b := p.open(101, 1), p.open(102, 1)
	one := p.send(a, 1, 2)
	two := p.send(b, 9)
	heads := func() (ids []int64) {
		for _, d := range p.n.Heads() {
			ids = append(ids, d.ID)
		}
		return ids
	}
	require.Equal(t, []int64{one[0], two[0]}, heads())
	p.n.Deliver(one[0])
	require.Equal(t, []int64{one[1], two[0]}, heads(), "what has arrived is in nobody's way")
	p.answer(p.read(a))
	require.Len(t, heads(), 3, "an answer is in another pipe")
}

// TestANodeThatIsSuspendedReadsLater: answers to it wait in the buffer of its socket.
func TestANodeThatIsSuspendedReadsLater(t *testing.T) {
	p := newPlay(t)
	a := p.open(2, 1)
	p.send(a, 1, 2)
	p.wait(2)
	p.want("2 b2>b1 1", "2 b2>b1 2")
	p.answer(p.read(a))
	p.n.Pause(p.n.OnLink(1, 2).ID)
	require.Empty(t, p.n.Heads(), "whatever takes its time, nobody reads it")
	p.wait(9)
	p.want()
	p.answer(p.read(a))
	p.n.Resume(p.now, 2)
	p.wait(12)
	p.want("9 b1>b2 1", "10 b1>b2 2")
}

func TestDelaySparesEarlierMessagesDueAtTheSameTime(t *testing.T) {
	p := newPlay(t)
	ids := p.send(p.open(101, 1), 1, 2, 3)
	p.n.Delay(ids[1], 5*api.Millisecond)
	p.wait(9)
	p.want("2 c101>b1 1", "7 c101>b1 2", "7 c101>b1 3")
}
