package ledger

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/producer"
	"highwater/core/record"
)

func second(n int) api.Time { return api.Time(api.Span(n) * api.Second) }

// taken has the calls from 0 to count-1, all made in second 1.
func taken(l Sends, count int) *Sends {
	for call := range count {
		l.Take(second(1), producer.SendID(call), api.TP{}, &record.Record{})
	}
	return &l
}

func failure(call producer.SendID) *producer.Outcome {
	return &producer.Outcome{Send: call, Code: errcode.UnknownServerError}
}

func TestWithoutAnOutboxAFailureOrACrashEndsASend(t *testing.T) {
	l := taken(Sends{IsKept: true}, 3)
	l.Settle(second(2), &producer.Outcome{Send: 0})
	l.Settle(second(2), failure(1))
	l.Crash(second(3))
	l.Settle(second(4), &producer.Outcome{Send: 2}) // a call of the next process
	assert.Equal(t, []Send{
		{Call: 0, TakenAt: second(1), AckedAt: second(2)},
		{Call: 1, TakenAt: second(1), Failed: true},
		{Call: 2, TakenAt: second(1), Forgotten: true},
	}, l.List)
	assert.Equal(t, api.Never, l.NextRetry())
}

func TestAnOutboxWaitsAsLongAsTheRecordHas(t *testing.T) {
	for failedAt, retryAt := range map[int]int{1: 2, 11: 21} {
		l := taken(Sends{IsKept: true, IsOutbox: true}, 2)
		l.Settle(second(failedAt), failure(0))
		l.Settle(second(12), failure(1))
		assert.Equal(t, second(retryAt), l.NextRetry())
		assert.True(t, l.List[0].IsOpen())
	}
}

func TestAnOutboxSendsWhatHasNoOKAgainAfterACrash(t *testing.T) {
	l := taken(Sends{IsKept: true, IsOutbox: true}, 2)
	l.Settle(second(2), &producer.Outcome{Send: 0})
	l.Crash(second(3))
	l.Settle(second(3), &producer.Outcome{Send: 1}) // a call of the next process
	assert.Equal(t, []Send{
		{Call: 0, TakenAt: second(1), AckedAt: second(2)},
		{Call: 1, TakenAt: second(1), RetryAt: second(3)},
	}, l.List)
}

func TestARecordIsSentAgainAsItWasTaken(t *testing.T) {
	l := Sends{IsKept: true}
	tombstone := record.Record{Key: []byte("alice"), Timestamp: 7}
	l.Take(second(1), 0, api.TP{}, &tombstone)
	l.Take(second(1), 1, api.TP{}, &record.Record{Value: []byte{}, Timestamp: -1})
	assert.Equal(t, tombstone, l.List[0].Record())
	assert.Equal(t, record.Record{Value: []byte{}, Timestamp: second(1).MS()}, l.List[1].Record())
}

func TestOnlySettledSendsAreForgotten(t *testing.T) {
	assert.Empty(t, taken(Sends{}, 1).List, "the zero value follows none")
	l := taken(Sends{IsKept: true}, settledMax+5)
	assert.Len(t, l.List, settledMax+5)
	l.Crash(second(2))
	assert.Len(t, taken(*l, 1).List, settledMax)
}
