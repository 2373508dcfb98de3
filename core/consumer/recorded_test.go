package consumer

import (
	"compress/gzip"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/assignor"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/record"
	"highwater/core/why"
)

var recording = flag.String("recording", "testdata/histories.txt.gz",
	"histories of KafkaConsumer, from tests/record/consumer")

// TestClassicClientMatchesKafka repeats the steps of Kafka 4.2's classic consumer, and compares
// every connection, request, assignment, record, position and exception, and the millisecond of
// each.
func TestClassicClientMatchesKafka(t *testing.T) {
	histories := strings.Split(strings.TrimSpace(readRecording(t)), "\n\n")
	mismatches, shortened := 0, 0
	for n, history := range histories {
		lines := strings.Split(history, "\n")
		r := newReplay(t, lines[0])
		for i, want := range lines[1:] {
			if strings.HasPrefix(want, "#") {
				shortened++
				break
			}
			if n%10 == 0 {
				r.fork().step(want)
			}
			if got := r.step(want); got != want {
				t.Logf("%s\nstep %d\nKafka: %s\nmodel: %s", lines[0], i+1, want, got)
				mismatches++
				break
			}
		}
	}
	require.Zero(t, mismatches, "of %d histories differ", len(histories))
	t.Logf("%d histories are equal, and %d of them end early", len(histories), shortened)
}

func readRecording(t *testing.T) string {
	file, err := os.Open(*recording)
	require.NoError(t, err)
	defer func() { require.NoError(t, file.Close()) }()
	var reader io.Reader = file
	if strings.HasSuffix(*recording, ".gz") {
		reader, err = gzip.NewReader(file)
		require.NoError(t, err)
	}
	text, err := io.ReadAll(reader)
	require.NoError(t, err)
	return string(text)
}

// replay is a client and its application, which take recorded steps.
type replay struct {
	Client
	t   *testing.T
	now api.Time
	// isPolling ends when a poll returns records or throws.
	isPolling, isCommitting, isClosing bool
	// unanswered are the requests on each connection, as its broker sees them.
	unanswered map[string][]api.Request
	positions  string
	events     []string // of this millisecond
}

func newReplay(t *testing.T, header string) *replay {
	r := &replay{t: t, now: api.Start, positions: "at", unanswered: map[string][]api.Request{},
		Client: Client{Group: "g", Config: DefaultConfig()}}
	var seed, count int
	r.scan(header, "history %d brokers=%d", &seed, &count)
	for _, setting := range strings.Fields(header)[3:] {
		name, value, _ := strings.Cut(setting, "=")
		require.NoError(t, r.Config.Set(name, value))
	}
	r.Begin(r.now, []int32{1, 2, 3}[:count])
	return r
}

// fork returns a copy. Its steps would disturb the original if Clone left something shared.
func (r *replay) fork() *replay {
	fork := *r
	fork.Client, fork.unanswered = r.Clone(), maps.Clone(r.unanswered)
	return &fork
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
		r.perform(words)
		return strings.Join(append([]string{step}, r.settle()...), " | ")
	}
	var ms int64
	r.scan(step, "wait %d", &ms)
	out := []string{step}
	start, end := r.now, r.now+api.FromMS(ms)
	for at := r.Wake(r.now, r.isPolling); at <= end; at = r.Wake(r.now, r.isPolling) {
		r.now = at
		if events := r.settle(); len(events) > 0 {
			out = append(out, fmt.Sprint("+", (at-start).MS()))
			out = append(out, events...)
		}
	}
	r.now = end
	return strings.Join(append(out, r.settle()...), " | ") // nothing, unless Wake has left it out
}

// settle runs the client until it is at rest, and returns the events of this millisecond.
func (r *replay) settle() []string {
	for turns := 0; ; turns++ {
		require.Less(r.t, turns, 100, "the client does not come to rest")
		e := r.RunOnce(r.now, r.isPolling)
		if e.None() {
			break
		}
		r.observe(&e)
	}
	positions := "at"
	for _, o := range r.Consumed() {
		positions += fmt.Sprintf(" p%d@%d", o.Partition, o.CommittedOffset)
	}
	if positions != r.positions && !r.Closed && !r.Rejected {
		r.positions, r.events = positions, append(r.events, positions)
	}
	events := r.events
	r.events = nil
	slices.SortStableFunc(events, func(a, b string) int {
		return strings.Compare(strings.Fields(a)[0], strings.Fields(b)[0])
	})
	return events
}

func (r *replay) perform(words []string) {
	if len(words) == 1 {
		r.call(words[0])
		return
	}
	name, node := words[1], nodeNamed(words[1])
	switch words[0] {
	case "accept":
		r.OnConnect(node)
	case "drop":
		r.OnDisconnect(node)
	case "answer":
		q := r.unanswered[name][0]
		r.unanswered[name] = r.unanswered[name][1:]
		r.OnResponse(node, r.response(&q, words[2:]))
	default:
		r.t.Fatalf("unknown step %q", words)
	}
}

func (r *replay) call(name string) {
	r.isPolling = name == "poll"
	switch name {
	case "poll", "busy":
	case "commit":
		r.isCommitting = true
		r.CommitSync(r.now)
	case "close":
		r.isClosing = true
		r.Close(r.now)
	case "pause", "resume":
		for i := range r.Owned {
			r.Owned[i].Paused = name == "pause"
		}
	case Earliest, Latest:
		for i := range r.Owned {
			r.Owned[i].MoveTo(-1, name)
		}
	default:
		r.t.Fatalf("unknown call %q", name)
	}
}

func nodeName(node int32) string {
	broker, channel := api.Address(node)
	letters := map[api.Channel]string{api.BootstrapChannel: "a", api.ClientChannel: "b",
		api.CoordinatorChannel: "c"}
	return fmt.Sprint(letters[channel], broker)
}

func nodeNamed(name string) int32 {
	broker := int32(name[1] - '0')
	return map[byte]int32{'a': api.Bootstrap(broker), 'b': broker,
		'c': api.Coordinator(broker)}[name[0]]
}

func (r *replay) observe(e *Effects) {
	for _, node := range e.Connect {
		r.unanswered[nodeName(node)] = nil
		r.events = append(r.events, nodeName(node)+" connect")
	}
	for _, q := range e.Requests {
		name := nodeName(q.Node)
		r.unanswered[name] = append(r.unanswered[name], q)
		r.events = append(r.events, name+" "+q.Kind.String()+describe(&q))
	}
	for _, node := range e.Close {
		r.events = append(r.events, nodeName(node)+" close")
	}
	r.observeApplication(e)
}

func (r *replay) observeApplication(e *Effects) {
	last := ""
	for i := range e.Events {
		text, isOfPartition := r.describeEvent(&e.Events[i])
		switch {
		case text == "" || text == last && !isOfPartition:
		case text == last:
			r.events[len(r.events)-1] += fmt.Sprint(",", e.Events[i].Part)
		case isOfPartition:
			r.events = append(r.events, fmt.Sprint("app ", text, " ", e.Events[i].Part))
		default:
			r.events = append(r.events, "app "+text)
		}
		last = text
		r.isPolling = r.isPolling && e.Events[i].Kind != event.PollFailed
	}
	if records := describeRecords(e.Polled); records != "" {
		r.isPolling, r.events = false, append(r.events, "app records"+records)
	}
	if r.isCommitting && !r.InCall() {
		r.isCommitting = false
		if r.HasCommitted() {
			r.events = append(r.events, "app commit ok")
		}
	}
	if r.Closed {
		r.events = append(r.events, "app closed")
	}
}

// The Java classes of failures, without "Exception".
var (
	pollExceptions = map[why.Why]string{why.NoCommittedOffset: "NoOffsetForPartition",
		why.PositionOutOfRange: "OffsetOutOfRange", why.PositionTruncated: "LogTruncation",
		why.InstanceFenced: "FencedInstanceId"}
	commitExceptions = map[errcode.Code]string{errcode.UnknownMemberID: "CommitFailed",
		errcode.IllegalGeneration:   "CommitFailed",
		errcode.RebalanceInProgress: "RebalanceInProgress",
		errcode.FencedInstanceID:    "FencedInstanceId", errcode.RequestTimedOut: "Timeout"}
)

// describeEvent returns what the application sees of an event, if anything. A fenced member's
// revocations stand for the end of its process.
func (r *replay) describeEvent(e *event.Event) (text string, isOfPartition bool) {
	switch {
	case e.Kind == event.PollFailed:
		return "poll " + pollExceptions[e.Why], false
	case e.Kind == event.Refused:
		return "commit " + commitExceptions[e.Code], false
	case e.Kind == event.PartitionAssigned:
		return "assigned", true
	case e.Kind != event.PartitionRevoked || e.Why == why.InstanceFenced:
		return "", false
	case r.isClosing || e.Why == why.EagerRebalance || e.Why == why.CooperativeRebalance:
		return "revoked", true
	}
	return "lost", true
}

func describeRecords(polled []Polled) string {
	offsets := map[int32][]int64{}
	for _, got := range polled {
		got.Each(func(r *record.Record, _ int32) {
			offsets[got.Partition] = append(offsets[got.Partition], r.Offset)
		})
	}
	var words []string
	for partition, list := range offsets {
		words = append(words, fmt.Sprintf(" p%d:%s", partition, listOf(list)))
	}
	slices.Sort(words)
	return strings.Join(words, "")
}

func listOf(numbers []int64) string {
	if len(numbers) == 0 {
		return "-"
	}
	return strings.ReplaceAll(strings.Trim(fmt.Sprint(numbers), "[]"), " ", ",")
}

func describeSet(set assignor.Set) string {
	var partitions []int64
	for n := int32(0); set>>n != 0; n++ {
		if set.Has(n) {
			partitions = append(partitions, int64(n))
		}
	}
	return listOf(partitions)
}

// memberName is the letter that stands for a member ID.
func memberName(number int64) string {
	if number == 0 {
		return "-"
	}
	return string(rune(number))
}

func describe(q *api.Request) string {
	switch body := q.Body.(type) {
	case *api.GroupRequest:
		return describeGroupRequest(q.Kind, body)
	case *api.FetchRequest:
		text := map[bool]string{false: " 0", true: " 1"}[body.ReadCommitted]
		if q.Kind == api.OffsetForLeaderEpoch {
			text = ""
		}
		for _, part := range body.Parts {
			if q.Kind == api.OffsetForLeaderEpoch {
				text += fmt.Sprintf(" p%d:%d/%d", part.Partition, part.LastEpoch, part.LeaderEpoch)
			} else {
				text += fmt.Sprintf(" p%d@%d/%d", part.Partition, part.Offset, part.LeaderEpoch)
			}
		}
		return text
	}
	return ""
}

func describeGroupRequest(kind api.RequestKind, q *api.GroupRequest) string {
	text := " " + memberName(q.Number)
	switch kind {
	case api.JoinGroup:
		return text + " " + describeSet(q.Subscription.Owned)
	case api.LeaveGroup:
		return text
	case api.OffsetFetch:
		var partitions []int64
		for _, o := range q.Offsets {
			partitions = append(partitions, int64(o.Partition))
		}
		return " " + listOf(partitions)
	}
	text += fmt.Sprint("/", q.Generation)
	for _, m := range q.Members {
		text += " " + m.Name + ":" + describeSet(m.Assigned)
	}
	for _, o := range q.Offsets {
		text += fmt.Sprintf(" p%d@%d/%d", o.Partition, o.CommittedOffset, o.CommittedLeaderEpoch)
	}
	return text
}
