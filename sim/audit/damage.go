package audit

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
)

// Kind says what happened to records.
type Kind string

// The kinds of damage.
const (
	Lost        Kind = "lost"
	Resurrected Kind = "resurrected"
	Skipped     Kind = "skipped"
	Duplicated  Kind = "duplicated"
	Reordered   Kind = "reordered"
	Blocked     Kind = "blocked"
	Reread      Kind = "reread"
)

// Limits of what is remembered. The totals do not depend on them.
const (
	MaxDamage  = 64 // entries; the oldest one is dropped
	MaxRecords = 16 // records of one entry
	maxText    = 24 // characters of a key or value
)

// episodeGap is how long an entry waits for more records. Later ones start a new entry.
const episodeGap = 30 * api.Second

// Damage is records of one partition that suffered the same damage for the same cause.
type Damage struct {
	Kind    Kind
	Cluster int
	api.TP
	Cause Cause
	// At is when the first record was found.
	At api.Time
	// Count records lie from offset From up to To. Both are -1 for records that reached no log.
	Count, From, To int64
	// Records are the first ones that were found, at least one. They must not be changed.
	Records []Record

	grewAt api.Time
}

// Record is a damaged record, as it was when the damage was found.
type Record struct {
	At api.Time
	// Offset is -1 if it reached no log. Epoch is the leader epoch in which it was written.
	Offset int64
	Epoch  int32
	// Key and Value are shortened. Both are empty if they are unknown.
	Key, Value string
	Tombstone  bool
	// Related is the offset of a duplicate's original, of the record that overtook this one, of the
	// removed tombstone, or of the open transaction's first record. It is -1 otherwise, and if that
	// record is in another partition.
	Related int64
	// Error made the producer retry a duplicated or reordered record.
	Error errcode.Code

	// These are set only where Key and Value differ from them.
	wholeKey, wholeValue string
	// call is set only if the record has reached no log.
	call *Call
	// other is set in place of Related if that record is in another partition.
	other *position
}

// position is an offset of one cluster's partition.
type position struct {
	Place
	Offset int64
}

// Cause is what decided the damage, with the configs as they were then. A field is zero unless the
// Reason uses it.
type Cause struct {
	Reason Reason
	// Client is a producer or a consumer, and Group the consumer's group.
	Client, Group string
	// Acks is the producer's acks, -1 for all.
	Acks int16
	// Broker wrote the lost records, or has the resurrected ones. Leader lacked the lost records.
	// After a failover, Broker is the controller of the source cluster.
	Broker, Leader api.NodeID
	// Disk says how Leader had lost them: "wiped" or "power".
	Disk string
	// Sync says why the group's offset had not been carried over from the cluster whose controller
	// is Broker. It is empty if that is not known. IsCutOff says that MirrorMaker 2 could not reach
	// that cluster.
	Sync     string
	IsCutOff bool
	// Config is the name of the deciding config, and Value its value.
	Config, Value string
}

// Reason is a stable key for the way in which damage came about.
type Reason string

// Reasons for lost records.
const (
	neverWritten     Reason = "never-written"      // acks=0, and the request reached no log
	notReplicated    Reason = "not-replicated"     // acks=0 or 1, and Leader had not copied them
	staleLeader      Reason = "stale-leader"       // acks=0 or 1, and Broker had been replaced
	notFlushed       Reason = "not-flushed"        // acks=0 or 1, and Leader's disk lost them
	onlyCopy         Reason = "only-copy"          // the ISR was Leader alone, which lost them
	uncleanByConfig  Reason = "unclean-config"     // unclean.leader.election.enable
	uncleanForced    Reason = "unclean-forced"     // the operator's unclean election
	lastKnownLeader  Reason = "last-known-leader"  // the ISR and the ELR were empty
	electedAfterLoss Reason = "elected-after-loss" // Leader lacked them, but counted as in sync
	failover         Reason = "failover"           // uncopied, and their source does not serve them
	failback         Reason = "failback"           // the cluster became a mirror, and truncated
)

// Reasons for duplicated and reordered records.
const (
	Retried          Reason = "retry"             // without idempotence
	lateRequest      Reason = "late-request"      // it arrived over an abandoned connection
	lateProcess      Reason = "late-process"      // the request has outlived its process
	newProducerEpoch Reason = "new-epoch"         // the retry had another producer ID or epoch
	noProducerState  Reason = "no-producer-state" // the leader could not check the sequence
	resent           Reason = "resent"            // by the application, after a restart
	outbox           Reason = "outbox"            // by the application, after an error
	makerRestarted   Reason = "maker-restart"     // MirrorMaker 2 went on from its stored offsets
	makerRetried     Reason = "maker-retry"       // its producer is not idempotent
	makerLoop        Reason = "maker-loop"        // two of them copy a topic back and forth
)

// Reasons for skipped records. So are Crashed, Seeked, offsetsReset and otherCluster.
const (
	Retention      Reason = "retention"
	DeleteRecords  Reason = "delete-records"
	logStartMoved  Reason = "log-start" // it followed another cluster, or the cause is forgotten
	resetToLatest  Reason = "reset-latest"
	beyondEnd      Reason = "beyond-end" // the offset was; then as resetToLatest
	newPartition   Reason = "new-partition"
	recreatedTopic Reason = "recreated-topic"
	noOffset       Reason = "no-offset"       // it had been reading, without a commit
	earlyCommit    Reason = "early-commit"    // a crash after a KIP-848 client's auto-commit
	notSynced      Reason = "not-synced"      // it moved to the other end of MirrorMaker 2
	rewritten      Reason = "rewritten"       // other records took offsets that it had passed
	committedAhead Reason = "committed-ahead" // none of the above explains the group's offset
	OffsetsExpired Reason = "offsets-expired" // also of re-read records
)

// Reasons for resurrected records.
const (
	missedDeletion   Reason = "missed-tombstone" // by a replica
	expiredUncopied  Reason = "expired-uncopied" // the source's cleaner has removed the tombstone
	uncopiedDeletion Reason = "deleted-uncopied" // the source's log start offset has passed it
)

// Reasons for re-read records.
const (
	Crashed         Reason = "crash"
	SessionExpired  Reason = "session-timeout"
	PollExpired     Reason = "poll-timeout"
	SlowBatch       Reason = "slow-batch"
	LateRejoin      Reason = "late-rejoin"    // it was busy until the rebalance timed out
	Revoked         Reason = "revoked"        // in a rebalance or at close, without a commit
	NoCoordinator   Reason = "no-coordinator" // likewise, because it could not commit
	Seeked          Reason = "seek"
	offsetsReset    Reason = "offsets-reset"
	ResetToEarliest Reason = "reset-earliest"
	otherCluster    Reason = "other-cluster"
	translated      Reason = "translated" // it moved to the other end of MirrorMaker 2
	commitLost      Reason = "commit-lost"
	uncommitted     Reason = "uncommitted"
)

// Reasons for blocked records.
const (
	OpenTransaction Reason = "open-transaction"
	NoMarker        Reason = "no-marker" // no running coordinator is going to end the transaction
)

// Damage returns the remembered damage, oldest first.
func (a *Audit) Damage() []Damage { return slices.Clone(a.damage) }

func (a *Audit) addToTotal(kind Kind, n int64) {
	switch kind {
	case Lost:
		a.Lost += n
	case Duplicated:
		a.Duplicated += n
	case Reordered:
		a.Reordered += n
	case Reread:
		a.Reread += n
	case Skipped:
		a.Skipped += n
	}
}

func (a *Audit) reportRecord(kind Kind, at Place, now api.Time, cause Cause, r Record) {
	a.report(Damage{Kind: kind, Cluster: at.Cluster, TP: at.TP, Cause: cause, At: now, Count: 1,
		From: r.Offset, To: r.Offset + 1}, r.Epoch, func(int64) []Record { return []Record{r} })
}

// report adds the records that d counts to their total, and to the entry of their kind and cause.
// They are of one leader epoch. records returns up to a number of them.
func (a *Audit) report(d Damage, epoch int32, records func(room int64) []Record) {
	if d.Count <= 0 {
		return
	}
	a.addToTotal(d.Kind, d.Count)
	a.addRun(&d, epoch, records)
	a.visit.include(&d)
	i := slices.IndexFunc(a.damage, func(old Damage) bool {
		samePartition := old.Cluster == d.Cluster && old.TP == d.TP
		isAlike := samePartition && old.Kind == d.Kind && old.Cause == d.Cause
		return isAlike && d.At <= old.grewAt.Add(episodeGap)
	})
	if i < 0 {
		if len(a.damage) == MaxDamage {
			a.damage = slices.Delete(a.damage, 0, 1)
		}
		i, a.damage = len(a.damage), append(a.damage, d)
		a.damage[i].Count = 0
	}
	entry := &a.damage[i]
	entry.Count, entry.grewAt = entry.Count+d.Count, d.At
	entry.From, entry.To = min(entry.From, d.From), max(entry.To, d.To)
	if room := int64(MaxRecords - len(entry.Records)); room > 0 {
		entry.Records = slices.Clip(entry.Records) // clones share them
		for _, r := range records(min(room, d.Count)) {
			r.At = d.At
			entry.Records = append(entry.Records, r)
		}
	}
}
