package consumer

import (
	"strings"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/assignor"
	"highwater/core/errcode"
	"highwater/core/record"
)

// response reads the words of a recorded response to a request.
func (r *replay) response(q *api.Request, words []string) *api.Response {
	a := &api.Response{Request: q.ID, Kind: q.Kind, Node: q.Node}
	switch q.Kind {
	case api.FetchMetadata:
		a.Brokers, a.Topics = r.numbers(words[0]),
			[]api.TopicMeta{{Partitions: int32(len(words) - 1)}}
		for i, word := range words[1:] {
			leader := api.Leader{TP: r.TP(int32(i))}
			r.scan(word, "%d/%d", &leader.Node, &leader.Epoch)
			a.Leaders = append(a.Leaders, leader)
		}
	case api.FindCoordinator:
		found := &api.FindCoordinatorResponse{ErrorCode: r.code(words[0])}
		if found.ErrorCode == errcode.None {
			r.scan(words[1], "%d", &found.NodeID)
		}
		a.Body = found
	case api.Fetch, api.ListOffsets, api.OffsetForLeaderEpoch:
		body := &api.FetchResponse{}
		for _, word := range words {
			if word != "-" {
				body.Parts = append(body.Parts, r.part(word))
			}
		}
		a.Body = body
	default:
		a.Body = r.groupResponse(q.Kind, r.code(words[0]), words[1:])
	}
	return a
}

func (r *replay) code(name string) errcode.Code {
	code, ok := errcode.Parse(name)
	require.True(r.t, ok, name)
	return code
}

func (r *replay) numbers(list string) (numbers []int32) {
	for _, word := range strings.FieldsFunc(list, func(c rune) bool { return c < '0' }) {
		numbers = append(numbers, 0)
		r.scan(word, "%d", &numbers[len(numbers)-1])
	}
	return numbers
}

func (r *replay) set(list string) (set assignor.Set) {
	for _, partition := range r.numbers(list) {
		set |= 1 << partition
	}
	return set
}

// part reads what a response has for a partition: an offset with its epoch, an error that may name
// a leader, or batches and then aborted transactions.
func (r *replay) part(word string) (part api.FetchedPart) {
	r.scan(word, "p%d", &part.Partition)
	switch fields := strings.Split(word, ":"); {
	case len(fields) == 1:
		r.scan(word, "p%d@%d/%d", &part.Partition, &part.EndOffset, &part.Epoch)
	case fields[1] == "-":
	case fields[1] == strings.ToUpper(fields[1]):
		part.Code = r.code(fields[1])
		if len(fields) > 2 {
			r.scan(fields[2], "%d/%d", &part.Leader, &part.LeaderEpoch)
		}
	default:
		for batch := range strings.SplitSeq(fields[1], ",") {
			part.Batches = append(part.Batches, r.batch(batch))
		}
		part.Aborted = make([]api.AbortedTxn, len(fields)-2)
		for i, aborted := range fields[2:] {
			r.scan(aborted, "%d@%d", &part.Aborted[i].ProducerID, &part.Aborted[i].FirstOffset)
		}
	}
	return part
}

func (r *replay) batch(text string) record.Batch {
	spec, kind := record.NewSpec(record.None), text[0]
	var producer int64
	r.scan(text[1:], "%d/%d@%d-%d", &producer, &spec.LeaderEpoch, &spec.BaseOffset,
		&spec.LastOffset)
	switch kind {
	case 'c', 'a':
		return record.EndMarker(record.Marker{Offset: spec.BaseOffset,
			LeaderEpoch: spec.LeaderEpoch,
			ProducerID:  producer, Commit: kind == 'c'})
	case 't':
		spec.Transactional, spec.ProducerID = true, producer
	}
	_, left, isCompacted := strings.Cut(text, "=")
	var records []record.Record
	for _, offset := range r.numbers(left) {
		records = append(records, record.Record{Offset: int64(offset)})
	}
	for offset := spec.BaseOffset; offset <= spec.LastOffset && !isCompacted; offset++ {
		records = append(records, record.Record{Offset: offset})
	}
	spec.HasLastOffset = true
	return record.Build(spec, records)
}

func (r *replay) groupResponse(kind api.RequestKind, code errcode.Code,
	words []string) *api.GroupResponse {
	a := &api.GroupResponse{Code: code}
	switch {
	case code == errcode.MemberIDRequired:
		a.Member.Number = int64(words[0][0])
	case code != errcode.None:
	case kind == api.JoinGroup:
		r.readJoined(a, words)
	case kind == api.SyncGroup:
		a.Assigned = r.set(words[0])
	case kind == api.OffsetFetch:
		for _, word := range words {
			part := r.part(word)
			if part.Code != errcode.None {
				return &api.GroupResponse{Code: part.Code}
			}
			a.Offsets = append(a.Offsets, api.TxnOffset{TP: part.TP,
				CommittedOffset: part.EndOffset, CommittedLeaderEpoch: part.Epoch})
		}
	}
	return a
}

// readJoined reads the member's ID and generation, the leader, and what only the leader gets.
func (r *replay) readJoined(a *api.GroupResponse, words []string) {
	r.scan(words[0], "%c/%d", &a.Member.Number, &a.Member.Generation)
	a.Assignor = assignor.Vote([]assignor.Strategy{r.Config.Strategy})
	if len(words) == 2 {
		return
	}
	a.SkipsAssignment = words[2] == "skip"
	for _, word := range words[3:] {
		m := api.Subscriber{Subscription: api.Subscription{Name: word[:1], Owned: r.set(word[2:])}}
		if m.Name == memberName(a.Member.Number) && r.Config.InstanceID != "" {
			m.InstanceID = m.Name // a static member's ID begins with its instance ID
		}
		a.Members = append(a.Members, m)
	}
}
