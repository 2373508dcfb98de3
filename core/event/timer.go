package event

// TimerKind says what falls due.
type TimerKind uint8

// Timers.
const (
	// TimerRetention is kafka-log-retention on a broker.
	TimerRetention TimerKind = iota
	// TimerCleaner is the cleaner thread of a broker waking up.
	TimerCleaner
	// TimerFileDelete removes .deleted files whose delay is over.
	TimerFileDelete
	// TimerProducerExpiry drops idle producers from the producer state.
	TimerProducerExpiry
	// TimerClient is a producer client that has something to do.
	TimerClient
	// TimerMessage is a message that arrives or breaks.
	TimerMessage
	// TimerConnect is a connection that stands or cannot be made; Msg is its id.
	TimerConnect
	// TimerBroker is a request that a broker finishes or gives up.
	TimerBroker
	// TimerFetchWait is when a leader answers a fetch that has waited.
	TimerFetchWait
	// TimerFetch is when a follower tries again to fetch, or gives up a fetch.
	TimerFetch
	// TimerISR is isr-expiration: a leader looks for followers that lag.
	TimerISR
	// TimerLife is a broker that registers, or whose heartbeat is due.
	TimerLife
	// TimerRequest is a request to the controller that is tried again.
	TimerRequest
	// TimerSession is when the controller gives up a broker.
	TimerSession
	// TimerUncleanElection is when the controller looks for partitions without a leader.
	TimerUncleanElection
	// TimerVerify is a question to a transaction coordinator that is asked again or given up.
	TimerVerify
	// TimerTxn is a transaction coordinator that looks for what is too old, or sends markers again.
	TimerTxn
	// TimerCompaction is a leader that asks replicas how far they are clean, or tells them.
	TimerCompaction
	// TimerMirror is the leader of a copy that tries something again, gives it up, or asks the
	// source for news.
	TimerMirror
	// TimerMaker is a MirrorMaker that has something to do or gets an answer.
	TimerMaker
	// TimerRemoteLog is a turn of RemoteLogManager: copies to the object store, and old ones there.
	TimerRemoteLog
	// TimerCopied is the last byte of a segment on its way to the object store.
	TimerCopied
	// TimerLeaderRebalance is the controller's periodic election of preferred leaders.
	TimerLeaderRebalance
	// TimerConsumer is a group member's heartbeat, fetch, commit or timeout.
	TimerConsumer
	// TimerMaintenance is an operator's next look at a rolling restart or a removal.
	TimerMaintenance
	// TimerOffsetExpiry is a group coordinator's check for expired offsets.
	TimerOffsetExpiry

	timerEnd
)

var timerKeys = [timerEnd]string{
	"retention-check", "cleaner", "file-delete", "producer-expiry", "client", "message",
	"connect", "broker", "fetch-wait", "fetch", "isr-expiration", "heartbeat", "request",
	"session", "unclean-election", "verify", "transaction",
	"compaction", "mirror", "mirrormaker", "remote-log", "remote-copy", "leader-rebalance",
	"consumer", "maintenance", "offset-expiry",
}

// String returns the timer's stable key.
func (k TimerKind) String() string {
	if k < timerEnd {
		return timerKeys[k]
	}
	return "timer-" + itoa(int64(k))
}
