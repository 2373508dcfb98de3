package turns_test

import (
	"slices"
	"strings"

	"github.com/stretchr/testify/assert"

	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/fate"
)

func commanded(words ...string) func(*evidence) bool {
	return func(v *evidence) bool {
		return slices.ContainsFunc(words,
			func(w string) bool { return strings.Contains(v.commands, w) })
	}
}

func happened(kind event.Kind, reasons ...why.Why) func(*evidence) bool {
	return func(v *evidence) bool { return v.has(kind, reasons...) }
}

var brokerFault = commanded("kill", "stop b", "suspend")

// causes has what the trace must show if a note's cause has some words. Every cause needs an entry.
var causes = []struct {
	words string
	holds func(*evidence) bool
}{
	{`hides aborted records`, commanded("txn ")},
	{`auto.create.topics.enable=true`, happened(event.TopicMade, why.TopicAutoCreated)},
	{`became the leader|had taken over|unclean election|a change of leader|the new leader`,
		happened(event.LeaderChanged)},
	{`the failover to cluster|the mirror is stopped`, commanded("mirror m stop")},
	{`got no acknowledgement and retried|retried a batch`, happened(event.ClientRetry)},
	{`recognised the retry`, happened(event.Duplicate)},
	{`resumed from its stored offsets`, commanded("restart m")},
	{`Retention deleted|^Deleted: `, happened(event.LogStartMoved)},
	{`outbox.* called send again`, commanded("keep=outbox")},
	{`position was no longer in the log|of range`,
		happened(event.PositionReset, why.PositionOutOfRange)},
	{`beyond the end of the log`, happened(event.PositionReset)},
	{`had no (committed )?offset`, happened(event.PositionReset, why.NoCommittedOffset)},
	{`crashed before`, happened(event.PollChanged, why.ConsumerCrashed)},
	{`went silent, and is removed|no consumer of the group was polling`,
		commanded("crash c", "restart c", "processing=")},
	{`gave up the partition`, happened(event.PartitionRevoked)},
	{`had not committed|ahead of what it had process`, happened(event.PartitionAssigned)},
	{`lost its coordinator|not reach a group coordinator|lost that commit`, brokerFault},
	{`over a batch|with an earlier batch|over each record|not called .?poll`,
		commanded("processing=")},
	{`seekToBeginning`, happened(event.PositionReset, why.ApplicationSeeked)},
	{`had (already )?read them in cluster`, commanded("consumer d")},
	{`sync.group.offsets.enabled=false`, commanded("offsets.enabled=false")},
	{`had not found the group`, func(v *evidence) bool {
		return !v.has(event.Translated) || strings.Contains(v.commands, "restart m")
	}},
	{`rounded it down`, happened(event.Synced)},
	{`had translated its commit`, happened(event.Translated)},
	{`and was not running|\(m\) is not running`, func(v *evidence) bool {
		return commanded("crash m")(v) || v.has(event.ClientGone, why.MakerNoSource)
	}},
	{`heartbeats to the source cluster`, commanded("network cut")},
	{`could not reach cluster|link between the clusters`, commanded("network cut")},
	{`link between the client`, commanded("cut p")},
	{`open transaction|transaction was open|An abort does not`, happened(event.TxnState)},
	{`no running coordinator has it open`, commanded("kill", "stop b", "suspend", "network cut")},
	{`unfinished transaction was committing`, commanded("txn x offsets")},
	{`writes aborted records as ordinary`, commanded("mirrormaker")},
	{`broker \d went silent|no broker left|no replica left|no leader`, brokerFault},
	{`previous transaction was unfinished|coordinator of this producer`, brokerFault},
	{`had no metadata for|dropped its (earlier )?metadata`, happened(event.ClientBlocked)},
	{`had been empty`, happened(event.RebalanceStarted)},
	{`had been given the partition`, commanded("protocol=classic")},
	{`The cause was the same`, func(v *evidence) bool { return len(v.table.Errors) > 1 }},
	{`waiting for followers|a follower, broker`, brokerFault},
	{`fewer in-sync replicas`, happened(event.ISRChanged)},
	{`a request got no response`, commanded("drop-response", "suspend", "kill", "cut")},
	{`which was failing|only once it is uploaded`, happened(event.StoreDown)},
	{`longer than remote.fetch.max.wait.ms`, commanded("latency=2s")},
	{`an eager rebalance|a cooperative rebalance`, happened(event.RebalanceStarted)},
	{`a KIP-848 rebalance`, commanded("protocol=consumer", "consumer d")},
	{`higher leader epoch|mirror partition is`, commanded("mirror m start")},
	{`y had called initTransactions`, commanded("txn y init")},
	{`(x|process) had called initTransactions`, commanded("restart x")},
	{`had exceeded transaction.timeout.ms`, happened(event.TxnState, why.TxnTimedOut)},
	{`within delivery.timeout.ms`, happened(event.ClientExpired)},
	{`metadata did not arrive`, happened(event.SendDone, why.MaxBlockMetadata)},
	{`exceeds max.message.bytes`, happened(event.Refused, why.BatchTooLarge)},
	{`in an error state|could not be committed|cannot be committed|is fatal|was aborting`,
		happened(event.ClientTxnState)},
	{`itself rejected this call|call timed out|after max.block.ms`, happened(event.TxnCallDone)},
}

// checkCells wants a cause for every retry, and for every written record that a consumer lacks.
func (v *evidence) checkCells() {
	for _, s := range v.table.Sections {
		for _, row := range slices.Concat(s.Lines...) {
			if row.Journey.Requests > 1 {
				assert.Positive(v, v.count(func(e timedEvent) bool {
					isRetry := e.Kind == event.ClientRetry || e.Kind == event.ClientSplit
					return isRetry && e.Node == row.ID.Producer && e.Code == row.Journey.Retry.After
				}), "the retry of %s", row.Text())
			}
			for _, r := range s.Readers {
				miss := s.Missed(&r, row)
				assert.Equal(v, row.Offset >= 0 && r.Times(row) == 0, miss != fate.Miss{},
					"the cause for which %s was not read", row.Text())
				if miss.Idle == fate.NotRunning {
					assert.True(v, commanded("crash c", "close c", "restart c")(v))
				}
			}
		}
	}
}
