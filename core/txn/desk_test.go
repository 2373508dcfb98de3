package txn

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/errcode"
)

// desk is a coordinator with a log and leaders that do at once what they are asked for, unless a
// test holds them back.
type desk struct {
	t       *testing.T
	c       Coordinator
	now     api.Time
	epoch   int32
	log     []Logged
	lines   []string
	names   map[int64]string
	answers map[ReplyID]Answer
	next    ReplyID
	notes   []Note

	holdLog, holdMarkers bool
	written              func(*api.TxnMarker) // what a leader does with a marker
	appends              []Append
	markers              []Markers
}

func newDesk(t *testing.T, topics ...string) *desk {
	config := defaultConfig()
	config.LogPartitions, config.AbortIntervalMS = 1, 1000
	config.OffsetsTopic, config.OffsetsPartitions = int32(len(topics)), 50
	d := &desk{t: t, now: api.Start, names: map[int64]string{}, answers: map[ReplyID]Answer{}}
	topics = append(topics, "__consumer_offsets")
	d.c = New(d.now, config, topics)
	d.c.GivePIDs(7000, 1000)
	var leaders []api.Leader
	for i := range topics {
		for p := range int32(2) {
			leaders = append(
				leaders,
				api.Leader{TP: api.TP{Topic: int32(i), Partition: p}, Node: 1},
			)
		}
	}
	d.take(d.c.LearnLeaders(d.now, leaders))
	d.c.Elect(0, 0)
	d.take(d.c.Load(d.now, 0, nil))
	return d
}

// take carries out what the coordinator asks for.
func (d *desk) take(e Effects) {
	for _, a := range e.Answers {
		d.answers[a.Reply] = a
	}
	d.notes = append(d.notes, e.Notes...)
	for _, a := range e.Appends {
		if d.holdLog {
			d.appends = append(d.appends, a)
			continue
		}
		d.log = append(d.log, Logged{Key: a.Key, Value: a.Value})
		d.lines = append(d.lines, d.line(&a))
		d.now += millisecond
		d.take(d.c.OnAppended(d.now, a.ID, errcode.None))
	}
	for _, m := range e.Markers {
		if d.holdMarkers {
			d.markers = append(d.markers, m)
			continue
		}
		d.now += millisecond
		for i := range m.Body.Markers {
			if d.written != nil {
				d.written(&m.Body.Markers[i])
			}
		}
		d.take(d.c.OnMarkers(d.now, m.ID, allWritten(m.Body)))
	}
}

func allWritten(r *api.WriteTxnMarkersRequest) *api.WriteTxnMarkersResponse {
	answer := &api.WriteTxnMarkersResponse{}
	for _, m := range r.Markers {
		result := api.TxnMarkerResult{ProducerID: m.ProducerID}
		for _, tp := range m.Partitions {
			result.Results = append(result.Results, api.PartitionError{TP: tp})
		}
		answer.Markers = append(answer.Markers, result)
	}
	return answer
}

func (d *desk) ask(body api.Body) Answer {
	d.next++
	d.take(d.c.Handle(d.now, d.next, body))
	return d.answers[d.next]
}

// line is a record as the recordings show it, read back from its bytes.
func (d *desk) line(a *Append) string {
	h := a.Batch(0).Header
	id, err := DecodeKey(a.Key)
	require.NoError(d.t, err)
	if a.Value == nil {
		return "tombstone " + id
	}
	v, err := DecodeValue(id, a.Value)
	require.NoError(d.t, err)
	require.Equal(d.t, a.Entry, v)
	if _, ok := d.names[v.ProducerID]; !ok {
		d.names[v.ProducerID] = fmt.Sprintf("P%d", len(d.names))
	}
	none := func(id int64) string {
		if id == api.NoProducerID {
			return "-"
		}
		return fmt.Sprint(id)
	}
	var parts []string
	for _, t := range v.Partitions {
		for _, p := range t.Partitions {
			parts = append(parts, fmt.Sprintf("%s[%d]", t.Topic, p))
		}
	}
	return fmt.Sprintf("txnlog le=%d batchpid=%d batchpe=%d %s v%d state=%s pid=%s pe=%d prev=%s "+
		"next=%s nextpe=%d timeout=%d clienttv=%d partitions=%s start=%d update=%d", a.Epoch,
		h.ProducerID, h.ProducerEpoch, id, a.Value[1], v.State, d.names[v.ProducerID],
		v.ProducerEpoch, none(v.PrevProducerID), none(v.NextProducerID), v.NextProducerEpoch,
		v.TimeoutMS, v.ClientVersion, strings.Join(parts, ","), v.StartMS, v.UpdateMS)
}

// defaultConfig is the configuration of a 4.2 broker that was told nothing.
func defaultConfig() Config {
	return Config{MaxTimeoutMS: 900_000, AbortIntervalMS: 10_000, IDExpirationMS: 604_800_000,
		ExpireIntervalMS: 3_600_000, LogPartitions: 50, OffsetsPartitions: 50}
}
