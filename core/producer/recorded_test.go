package producer

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/record"
	"highwater/core/why"
)

var recording = flag.String("recording", "testdata/histories.txt.gz",
	"histories of KafkaProducer, from tests/record/producer")

// TestProducerMatchesKafka repeats the steps of Kafka 4.2's producer, and compares every
// connection, request and result, and the millisecond of each.
func TestProducerMatchesKafka(t *testing.T) {
	histories := strings.Split(strings.TrimSpace(readRecording(t)), "\n\n")
	mismatches := 0
	for _, history := range histories {
		lines := strings.Split(history, "\n")
		r := newReplay(t, lines[0])
		for i, want := range lines[1:] {
			if strings.HasPrefix(want, "#") {
				continue
			}
			if got := r.step(want); got != want {
				t.Logf("%s\nstep %d\nKafka: %s\nmodel: %s", lines[0], i+1, want, got)
				mismatches++
				break
			}
		}
	}
	require.Zero(t, mismatches, "of %d histories differ", len(histories))
	t.Logf("%d histories are equal", len(histories))
}

func readRecording(t *testing.T) string {
	text, err := os.ReadFile(*recording)
	require.NoError(t, err)
	if strings.HasSuffix(*recording, ".gz") {
		reader, err := gzip.NewReader(bytes.NewReader(text))
		require.NoError(t, err)
		text, err = io.ReadAll(reader)
		require.NoError(t, err)
	}
	return string(text)
}

// replay is a client that takes recorded steps.
type replay struct {
	Client
	t                  *testing.T
	now                api.Time
	transactionVersion int16
	events             []string // of this millisecond
}

func newReplay(t *testing.T, header string) *replay {
	r := &replay{t: t, now: 1_000_000 * millisecond}
	var seed, count int32
	r.scan(header, "history %d brokers=%d transaction.version=%d", &seed, &count,
		&r.transactionVersion)
	r.Client = New("p", with(t, strings.Fields(header)[4:]...), 1)
	r.Bootstrap([]int32{1, 2, 3}[:count])
	r.topic(0).usedAt = api.Start
	return r
}

func (r *replay) scan(text, format string, values ...any) {
	_, err := fmt.Sscanf(text, format, values...)
	require.NoError(r.t, err, text)
}

// step takes the step that a line names, and returns the line that the model would record.
func (r *replay) step(line string) string {
	step, _, _ := strings.Cut(line, " | ")
	words := strings.Fields(step)
	if words[0] != "wait" {
		r.observe(r.perform(step, words))
		return strings.Join(append([]string{step}, r.settle()...), " | ")
	}
	var ms api.Time
	r.scan(step, "wait %d", &ms)
	out := []string{step}
	start, end := r.now, r.now+ms*millisecond
	for at := r.Wake(r.now); at <= end; at = r.Wake(r.now) {
		r.now = at
		if events := r.settle(); len(events) > 0 {
			out = append(out, fmt.Sprint("+", (at-start).MS()))
			out = append(out, events...)
		}
	}
	r.now = end
	return strings.Join(out, " | ")
}

// settle runs the sender until it is at rest, and returns the events of this millisecond.
func (r *replay) settle() []string {
	for e := r.RunOnce(r.now); !e.None(); e = r.RunOnce(r.now) {
		r.observe(e)
	}
	events := r.events
	r.events = nil
	slices.SortStableFunc(events, func(a, b string) int {
		return strings.Compare(strings.Fields(a)[0], strings.Fields(b)[0])
	})
	return events
}

func (r *replay) perform(step string, words []string) (e Effects) {
	switch words[0] {
	case "start":
	case "send":
		var number uint16
		var tp api.TP
		var size int
		r.scan(step, "send %d p%d %d", &number, &tp.Partition, &size)
		_, e = r.Send(r.now, tp, record.Record{Timestamp: -1,
			Key: binary.BigEndian.AppendUint16(nil, number), Value: make([]byte, size)})
	case "init":
		_, e = r.InitTransactions(r.now)
	case "begin":
		_, e = r.BeginTransaction(r.now)
	case "commit":
		_, e = r.CommitTransaction(r.now)
	case "abort":
		_, e = r.AbortTransaction(r.now)
	case "offsets":
		_, e = r.SendOffsets(r.now, Group{ID: "g", GenerationID: -1},
			[]api.TxnOffset{{TP: p0, CommittedOffset: 1}})
	case "accept":
		e = r.OnConnect(r.now, r.nodeNamed(words[1]).ID)
	case "drop":
		e = r.OnDisconnect(r.now, r.nodeNamed(words[1]).ID)
	case "answer":
		e = r.OnResponse(r.now, r.response(r.nodeNamed(words[1]).InFlight[0], words[2:]))
	default:
		r.t.Fatalf("unknown step %q", step)
	}
	return e
}

func (r *replay) nodeNamed(name string) *Node {
	i := slices.IndexFunc(r.Nodes, func(n Node) bool { return nodeName(n.ID) == name })
	require.GreaterOrEqual(r.t, i, 0, name)
	return &r.Nodes[i]
}

func nodeName(node int32) string {
	broker, channel := api.Address(node)
	if channel == api.BootstrapChannel {
		return fmt.Sprint("a", broker)
	}
	return fmt.Sprint("b", broker)
}

func (r *replay) code(name string) errcode.Code {
	code, ok := errcode.Parse(name)
	require.True(r.t, ok, name)
	return code
}

func (r *replay) response(q api.Request, words []string) api.Response {
	a := api.Response{Request: q.ID, Kind: q.Kind, Node: q.Node, ProducerID: none()}
	switch q.Kind {
	case api.FetchMetadata:
		r.readMetadata(&a, words)
	case api.Produce:
		parts := sortedParts(q)
		for i, word := range words {
			r.readProduced(&a, parts[i].TP, word)
		}
	default:
		r.readTxnResponse(&a, q, words)
	}
	return a
}

func (r *replay) readMetadata(a *api.Response, words []string) {
	for _, word := range strings.Split(words[0], ",") {
		var id int32
		r.scan(word, "%d", &id)
		a.Brokers = append(a.Brokers, id)
	}
	for i, word := range words[1:] {
		a.Leaders = append(a.Leaders, r.leader(api.TP{Partition: int32(i)}, word))
	}
	a.Topics = []api.TopicMeta{{Partitions: int32(len(a.Leaders))}}
}

func (r *replay) leader(tp api.TP, word string) api.Leader {
	leader := api.Leader{TP: tp}
	r.scan(word, "%d/%d", &leader.Node, &leader.Epoch)
	return leader
}

func (r *replay) readProduced(a *api.Response, tp api.TP, word string) {
	part := api.ResponsePart{TP: tp, BaseOffset: api.NoOffset, LogStartOffset: api.NoOffset}
	name, detail, _ := strings.Cut(word, ":")
	if name[0] == '@' {
		r.scan(name, "@%d", &part.BaseOffset)
	} else {
		part.Code = r.code(name)
	}
	if part.Code == errcode.UnknownProducerID {
		r.scan(detail, "%d", &part.LogStartOffset)
	} else if detail != "" {
		a.Leaders = append(a.Leaders, r.leader(tp, detail))
	}
	a.Parts = append(a.Parts, part)
}

func (r *replay) readTxnResponse(a *api.Response, q api.Request, words []string) {
	a.Code = r.code(words[0])
	if len(words) > 1 && q.Kind != api.FindCoordinator {
		r.scan(words[1], "%d/%d", &a.ProducerID.PID, &a.ProducerID.Epoch)
	}
	switch body := q.Body.(type) {
	case *api.FindCoordinatorRequest:
		found := &api.FindCoordinatorResponse{ErrorCode: a.Code,
			TransactionVersion: r.transactionVersion}
		if a.Code == errcode.None {
			r.scan(words[1], "%d", &found.NodeID)
		}
		a.Body = found
	case *api.AddPartitionsToTxnRequest:
		added := &api.AddPartitionsToTxnResponse{}
		for _, tp := range body.Partitions {
			added.Results = append(added.Results, api.PartitionError{TP: tp, ErrorCode: a.Code})
		}
		a.Body = added
	case *api.AddOffsetsToTxnRequest:
		a.Body = &api.AddOffsetsToTxnResponse{ErrorCode: a.Code}
	case *api.TxnOffsetCommitRequest:
		a.Body = &api.TxnOffsetCommitResponse{
			Results: []api.PartitionError{{TP: p0, ErrorCode: a.Code}}}
	case *api.EndTxnRequest:
		a.Body = &api.EndTxnResponse{ErrorCode: a.Code, ProducerID: a.ProducerID.PID,
			ProducerEpoch: a.ProducerID.Epoch}
	}
}

var recordedCalls = map[TxnOp]string{InitTransactions: "init", BeginTransaction: "begin",
	CommitTransaction: "commit", AbortTransaction: "abort", SendOffsetsToTransaction: "offsets"}

func (r *replay) observe(e Effects) {
	for _, node := range e.Connect {
		r.events = append(r.events, nodeName(node)+" connect")
	}
	for _, q := range e.Requests {
		r.events = append(r.events, nodeName(q.Node)+" "+r.describe(q))
	}
	for _, node := range e.Close {
		r.events = append(r.events, nodeName(node)+" close")
	}
	for _, o := range e.Outcomes {
		result := fmt.Sprint("@", o.Offset)
		if !o.Ok() {
			result = exceptionName(o.Code, o.Why)
		}
		r.events = append(r.events, fmt.Sprint("s", o.Send, " ", result))
	}
	for _, o := range e.TxnOutcomes {
		result := "ok"
		if !o.Ok() {
			result = exceptionName(o.Code, o.Why)
		}
		r.events = append(r.events, recordedCalls[o.Op]+" "+result)
	}
}

// exceptionName is the Java class of a failure, without "Exception".
func exceptionName(code errcode.Code, reason why.Why) string {
	if reason == why.MaxBlockMemory {
		return "BufferExhausted"
	}
	return strings.TrimSuffix(TxnOutcome{Code: code, Why: reason}.Exception(), "Exception")
}

func sortedParts(q api.Request) []api.RequestPart {
	parts := slices.Clone(q.Parts)
	slices.SortFunc(parts, func(a, b api.RequestPart) int { return a.TP.Compare(b.TP) })
	return parts
}

func (r *replay) describe(q api.Request) string {
	switch body := q.Body.(type) {
	case *api.FindCoordinatorRequest:
		return "FindCoordinator " + body.Key
	case *api.InitProducerIDRequest:
		return fmt.Sprintf("InitProducerId %d/%d", body.ProducerID, body.ProducerEpoch)
	case *api.AddPartitionsToTxnRequest:
		var numbers []string
		for _, tp := range body.Partitions {
			numbers = append(numbers, fmt.Sprint(tp.Partition))
		}
		return fmt.Sprintf("AddPartitionsToTxn %d/%d %s", body.ProducerID, body.ProducerEpoch,
			strings.Join(numbers, ","))
	case *api.AddOffsetsToTxnRequest:
		return fmt.Sprintf("AddOffsetsToTxn %d/%d", body.ProducerID, body.ProducerEpoch)
	case *api.TxnOffsetCommitRequest:
		return fmt.Sprintf("TxnOffsetCommit %d/%d v%d", body.ProducerID, body.ProducerEpoch,
			body.Version)
	case *api.EndTxnRequest:
		end := "abort"
		if body.Committed {
			end = "commit"
		}
		return fmt.Sprintf("EndTxn %d/%d v%d %s", body.ProducerID, body.ProducerEpoch,
			body.Version, end)
	}
	switch q.Kind {
	case api.FetchMetadata:
		return "Metadata"
	case api.InitProducerID:
		return "InitProducerId -1/-1"
	}
	return r.describeProduce(q)
}

func (r *replay) describeProduce(q api.Request) string {
	text := "Produce"
	for _, part := range sortedParts(q) {
		records, err := part.Data.Records()
		require.NoError(r.t, err)
		var numbers []string
		for _, sent := range records {
			numbers = append(numbers, strconv.Itoa(int(binary.BigEndian.Uint16(sent.Key))))
		}
		header := part.Data.Header
		text += fmt.Sprintf(" p%d:%d/%d#%d=%s", part.Partition, header.ProducerID,
			header.ProducerEpoch, header.BaseSequence, strings.Join(numbers, ","))
	}
	return text
}
