package txn

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/producer"
	"highwater/core/record"
)

// player plays the steps of a recording with real clients: one broker leads everything.
type player struct {
	*desk
	version  int16
	timeout  string
	clients  map[string]*producer.Client
	leads    string // the broker that held the coordinator when it was recorded
	ends     map[api.TP]int64
	epochs   map[api.TP]map[int64]int16 // producer epochs that the leader knows
	outcomes []producer.Outcome
	calls    []producer.TxnOutcome
}

// ids are the transactional ids of the clients of the recordings.
var ids = map[string]string{"X": "x", "Y": "y", "tx": "t", "tx2": "u", "tx3": "v",
	"first": "t", "second": "t", "third": "t", "fourth": "t"}

func (p *player) client(name string) *producer.Client {
	if c := p.clients[name]; c != nil {
		return c
	}
	config := producer.DefaultConfig()
	for _, s := range [][2]string{{"transactional.id", ids[name]}, {"highwater.jitter", "false"},
		{"transaction.timeout.ms", p.timeout}} {
		var err error
		config, err = config.With(s[0], s[1])
		require.NoError(p.t, err)
	}
	config, _, err := config.Validate()
	require.NoError(p.t, err)
	c := producer.New(name, config, 1)
	c.Warm(p.now, []api.TopicMeta{{Topic: 0, Partitions: 1}, {Topic: 1, Partitions: 1}},
		[]api.Leader{{TP: api.TP{Topic: 0}, Node: 1}, {TP: api.TP{Topic: 1}, Node: 1}}, []int32{1})
	p.clients[name] = &c
	return &c
}

// do carries out one step and tells what the application saw.
func (p *player) do(name, call string) string {
	p.outcomes, p.calls = nil, nil
	words := strings.Fields(call)
	if words[0] == "produce" {
		return p.produce(name, strings.TrimSuffix(words[4], ":"), strings.Count(call, " ts="))
	}
	c := p.client(name)
	call, _, _ = strings.Cut(call, " ")
	_, e := map[string]func(api.Time) (producer.TxnCallID, producer.Effects){
		"initTransactions": c.InitTransactions, "beginTransaction": c.BeginTransaction,
		"commitTransaction": c.CommitTransaction, "abortTransaction": c.AbortTransaction,
	}[call](p.now)
	p.run(c, e, func() bool { return len(p.calls) > 0 })
	if o := p.calls[0]; !o.Ok() {
		return o.Exception()
	}
	return "ok"
}

func (p *player) produce(name, topic string, count int) string {
	i := 0
	for p.c.Topics[i] != topic {
		i++
	}
	tp := api.TP{Topic: int32(i)}
	said := "offsets"
	if name == "plain" {
		p.ends[tp] += int64(count)
		return fmt.Sprint(said, " ", p.ends[tp]-1)
	}
	c := p.client(name)
	for range count {
		_, e := c.Send(p.now, tp, record.Record{Value: []byte("v"), Timestamp: -1})
		p.eat(c, e)
	}
	p.run(c, producer.Effects{}, func() bool { return len(p.outcomes) == count })
	for _, o := range p.outcomes {
		if !o.Ok() {
			return producer.TxnOutcome{Code: o.Code}.Exception()
		}
		said += fmt.Sprint(" ", o.Offset)
	}
	return said
}

// run lets the client act, with time going on, until it has what it waits for.
func (p *player) run(c *producer.Client, e producer.Effects, done func() bool) {
	p.eat(c, e)
	for n := 0; !done(); n++ {
		require.Less(p.t, n, 1000, "%+v", c.Txn)
		if e := c.RunOnce(p.now); !e.None() {
			p.eat(c, e)
			continue
		}
		p.now = c.Wake(p.now)
	}
}

// eat takes what a client has to say; the broker answers each request at once.
func (p *player) eat(c *producer.Client, e producer.Effects) {
	p.outcomes = append(p.outcomes, e.Outcomes...)
	p.calls = append(p.calls, e.TxnOutcomes...)
	for _, q := range e.Requests {
		r := api.Response{Request: q.ID, Kind: q.Kind, Node: q.Node}
		switch body := q.Body.(type) {
		case *api.FindCoordinatorRequest:
			r.Body = &api.FindCoordinatorResponse{NodeID: 1, TransactionVersion: p.version}
		case *api.ProduceTxn:
			for i := range q.Parts {
				r.Parts = append(r.Parts, p.write(body, &q.Parts[i]))
			}
		default:
			a := p.ask(body)
			r.Code, r.ProducerID, r.Body = a.Code, a.ProducerID, a.Body
		}
		p.eat(c, c.OnResponse(p.now, r))
	}
}

// write is the leader: the epoch is checked, and from version 12 on the partition added
// (KIP-890), before the batch goes into the log.
func (p *player) write(txn *api.ProduceTxn, part *api.RequestPart) api.ResponsePart {
	h := part.Data.Header
	require.True(p.t, h.Transactional())
	r := api.ResponsePart{TP: part.TP, LogStartOffset: api.NoOffset}
	if p.epochs[part.TP][h.ProducerID] > h.ProducerEpoch {
		r.Code = errcode.InvalidProducerEpoch
		return r
	}
	if txn.Version >= 12 {
		a := p.ask(&api.AddPartitionsToTxnRequest{TransactionalID: txn.TransactionalID,
			ProducerID: h.ProducerID, ProducerEpoch: h.ProducerEpoch,
			Partitions: []api.TP{part.TP}, TransactionVersion: 2})
		if a.Code != errcode.None {
			require.Equal(p.t, errcode.ProducerFenced, a.Code)
			r.Code = errcode.InvalidProducerEpoch // AddPartitionsToTxnManager says it so
			return r
		}
	}
	p.know(part.TP, h.ProducerID, h.ProducerEpoch)
	r.BaseOffset = p.ends[part.TP]
	p.ends[part.TP] += int64(h.LastOffsetDelta) + 1
	return r
}

func (p *player) know(tp api.TP, pid int64, epoch int16) {
	if p.epochs[tp] == nil {
		p.epochs[tp] = map[int64]int16{}
	}
	p.epochs[tp][pid] = epoch
}

func (p *player) mark(m *api.TxnMarker) {
	for _, tp := range m.Partitions {
		p.know(tp, m.ProducerID, m.ProducerEpoch)
		p.ends[tp]++
	}
}

// failover: the coordinator is read from its log in the next leader epoch.
func (p *player) failover() {
	p.epoch++
	p.c.Resign(0)
	p.c.Elect(0, p.epoch)
	require.True(p.t, p.c.Shard(0).Loading)
	refused := p.ask(&api.EndTxnRequest{TransactionalID: "t"}).Body.(*api.EndTxnResponse)
	require.Equal(p.t, errcode.CoordinatorLoadInProgress, refused.ErrorCode)
	before := len(p.lines)
	p.take(p.c.Load(p.now, 0, p.log))
	require.Len(p.t, p.lines, before, "nothing was left in a Prepare state")
}

var (
	saw      = regexp.MustCompile(`^   -> (ok|offsets|\w+Exception)`)
	step     = regexp.MustCompile(`^\d\d (\w+): (.*)$`)
	settled  = regexp.MustCompile(`^   -> coordinator: (\w+) is (\w+), epoch (\d+)$`)
	measured = regexp.MustCompile(`(start|update)=~?-?\d+`)
)

// shape leaves of the timestamps what a test can compare: none, the start itself, or later.
func shape(line string) string {
	got := measured.FindAllString(line, -1)
	start := strings.TrimLeft(strings.TrimPrefix(got[0], "start="), "~")
	update := strings.TrimLeft(strings.TrimPrefix(got[1], "update="), "~")
	when := " start"
	if start == "-1" {
		when = " no start"
	} else if start != update {
		when = " later"
	}
	return strings.TrimSpace(measured.ReplaceAllString(line, "")) + when
}

// TestHistories plays what was recorded from a real cluster of Kafka 4.2 and compares every record
// of __transaction_state, every offset and exception that an application saw, and the state of the
// coordinator after each commit and abort.
func TestHistories(t *testing.T) {
	files, err := filepath.Glob("testdata/B*.txt")
	require.NoError(t, err)
	require.Len(t, files, 7)
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			play(t, filepath.Base(file), strings.Split(strings.TrimSpace(string(text)), "\n"))
		})
	}
}

func play(t *testing.T, name string, lines []string) {
	p := &player{version: 1, timeout: "60000", leads: "b1", clients: map[string]*producer.Client{},
		ends: map[api.TP]int64{}, epochs: map[api.TP]map[int64]int16{}}
	if strings.Contains(name, "tv2") {
		p.version = 2
	}
	if strings.HasPrefix(name, "B4") {
		p.timeout = "3000"
	}
	p.desk = newDesk(t, strings.ToLower(name[:2])+"-p", strings.ToLower(name[:2])+"-q")
	p.written = p.mark
	var want, got []string
	said := ""
	for _, l := range lines {
		m := settled.FindStringSubmatch(l)
		switch {
		case strings.HasPrefix(l, "txnlog"):
			want = append(want, shape(l))
		case m != nil:
			x := p.c.Txn(m[1])
			assert.Equal(t, m[2]+" "+m[3], fmt.Sprint(x.State, " ", x.Epoch), l)
		case saw.MatchString(l):
			seen, _, _ := strings.Cut(strings.TrimPrefix(l, "   -> "), ":")
			assert.Equal(t, seen, said, l)
		case strings.Contains(l, "wait for the coordinator to abort"):
			p.now += 4 * 1000 * millisecond
			require.LessOrEqual(t, p.c.Wake(p.now), p.now)
			p.take(p.c.RunOnce(p.now))
		case strings.Contains(l, "election: __transaction_state to b2"):
			p.failover()
			p.leads = "b2"
		case strings.Contains(l, "kill -9 "+p.leads):
			p.failover()
		default:
			if s := step.FindStringSubmatch(l); s != nil {
				p.now += 100 * millisecond
				said = p.do(s[1], s[2])
			}
		}
	}
	for _, l := range p.lines {
		got = append(got, shape(l))
	}
	require.Equal(t, want, got)
}
