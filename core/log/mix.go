package log

import (
	"encoding/binary"

	"highwater/core/key"
)

// Mix hands everything that the log is to a key, files and memory. Two logs that differ by a shift
// in time alone have equal keys.
func (l *Log) Mix(k *key.Key) {
	l.mixOffsets(k)
	l.Config.Mix(k)
	k.Two(int64(len(l.Segments)), int64(len(l.Staged)))
	for i := range l.Segments {
		l.Segments[i].mix(k)
	}
	for i := range l.Staged {
		l.Staged[i].mix(k)
	}
	k.Two(int64(len(l.Epochs.Entries)), key.Flag(l.Epochs.Written)|key.Flag(l.hwPlaced)<<1)
	for _, e := range l.Epochs.Entries {
		k.Two(int64(e.Epoch), e.StartOffset)
	}
	l.Producers.mix(k)
	k.Two(int64(len(l.Snapshots)), int64(len(l.Doomed)))
	for i := range l.Snapshots {
		l.Snapshots[i].mix(k)
	}
	for i := range l.Doomed {
		l.Doomed[i].mix(k)
	}
	k.Two(int64(len(l.Remote)), l.HighestRemote)
	for i := range l.Remote {
		l.Remote[i].mix(k)
	}
}

func (l *Log) mixOffsets(k *key.Key) {
	k.Text(l.Name)
	id := binary.BigEndian.Uint64(l.TopicID[:8])
	k.Two(int64(id), int64(binary.BigEndian.Uint64(l.TopicID[8:])))
	k.Two(l.LogStart, l.HW)
	k.Two(l.EndOffset, l.FirstUnstable)
	k.Two(l.RecoveryPoint, l.CleanerCheckpoint)
	k.Two(int64(l.JitterSeed), l.Flushed())
}

func (s *Segment) mix(k *key.Key) {
	k.Two(s.BaseOffset, int64(s.Size)<<32|int64(uint32(s.BytesSinceIndex)))
	k.Two(int64(len(s.Batches))<<32|int64(len(s.TxnIndex)),
		int64(len(s.Index))<<32|int64(len(s.TimeIndex)))
	k.Millis(s.MaxTimestamp)
	k.TwoMillis(s.Created, s.Modified)
	k.Two(s.MaxTimestampOffset, s.RollJitter)
	k.Two(s.IndexInterval, s.IndexMax)
	k.Int(int64(len(s.Suffix))<<32 | key.Flag(s.Indexed) | key.Flag(s.Unordered)<<1 |
		key.Flag(len(s.Tail) > 0)<<2 | key.Flag(s.Compaction != Compaction{})<<3 |
		key.Flag(s.maxUnread)<<4)
	s.Compaction.mix(k)
	if s.Suffix != "" {
		k.Text(s.Suffix)
	}
	if len(s.Tail) > 0 {
		k.Bytes(s.Tail)
	}
	for i := range s.Batches {
		s.Batches[i].Mix(k)
	}
	for _, p := range s.Positions {
		k.Int(int64(p))
	}
	for _, e := range s.Index {
		k.Two(e.Offset, int64(e.Position))
	}
	for _, e := range s.TimeIndex {
		k.Millis(e.Timestamp)
		k.Int(e.Offset)
	}
	for i := range s.TxnIndex {
		t := &s.TxnIndex[i]
		k.Two(t.ProducerID, t.FirstOffset)
		k.Two(t.LastOffset, t.LastStableOffset)
	}
}

// mix takes nothing of a segment of which nothing is known, as all of Kafka's are.
func (c *Compaction) mix(k *key.Key) {
	if *c == (Compaction{}) {
		return
	}
	k.TwoMillis(c.CleanAt, c.RewrittenAt)
	k.Int(key.Flag(c.NoTombstones) | key.Flag(c.NoMarkers)<<1 | key.Flag(c.NoTransactions)<<2)
}

func (s *ProducerState) mix(k *key.Key) {
	k.Two(s.MapEnd, s.SnapEnd)
	k.Two(int64(len(s.Entries))<<32|int64(len(s.Verifications)),
		int64(len(s.Ongoing))<<32|int64(len(s.Unreplicated)))
	for i := range s.Entries {
		s.Entries[i].mix(k)
	}
	for i := range s.Ongoing {
		s.Ongoing[i].mix(k)
	}
	for i := range s.Unreplicated {
		s.Unreplicated[i].mix(k)
	}
	for i := range s.Verifications {
		v := &s.Verifications[i]
		k.Two(v.ProducerID, int64(v.LowestSequence)<<32|int64(uint16(v.Epoch)))
		k.ID(key.Guards, int64(v.Guard))
		k.Millis(v.Timestamp)
		k.Bool(v.EpochBump)
	}
}

func (p *Producer) mix(k *key.Key) {
	k.Two(p.ID, int64(p.CoordinatorEpoch)<<32|int64(uint16(p.Epoch))<<8|int64(p.Count))
	k.Millis(p.LastTimestamp)
	k.Int(p.TxnFirstOffset)
	for i := range p.Batches {
		c := &p.Batches[i]
		if *c == (CachedBatch{}) {
			k.Int(0)
			continue
		}
		k.Two(c.LastOffset, int64(c.LastSequence)<<32|int64(uint32(c.OffsetDelta)))
		k.Millis(c.Timestamp)
	}
}

func (t *Txn) mix(k *key.Key) {
	k.Two(t.ProducerID, t.FirstOffset)
	k.Two(t.LastOffset, key.Flag(t.OffsetOnly))
}

// mix takes a snapshot that can be read by what it says, since it holds times.
func (s *Snapshot) mix(k *key.Key) {
	k.Two(s.Offset, int64(len(s.Data)))
	n, err := checkSnapshot("", s.Data)
	if err != nil {
		k.Bytes(s.Data)
		return
	}
	for i := range n {
		p := decodeProducer(s.Data[snapshotHead+i*snapshotEntrySize:])
		p.mix(k)
	}
	k.Bytes(s.Data[snapshotHead+n*snapshotEntrySize:])
}

func (r *RemoteSegment) mix(k *key.Key) {
	r.Segment.mix(k)
	k.Two(r.Next, int64(len(r.Epochs))<<2|key.Flag(r.Leaving)<<1|key.Flag(r.Unlisted))
	for _, e := range r.Epochs {
		k.Two(int64(e.Epoch), e.StartOffset)
	}
}

func (f *DoomedFile) mix(k *key.Key) {
	k.Text(f.Name)
	k.Two(f.Base, f.Size)
	k.TwoMillis(f.DeletedAt, f.Due)
	k.Int(int64(f.Why))
}

// thaw is a change of a configuration: the key that was made when it was frozen is another's.
func (c *Config) thaw() { c.sum = key.Sum{} }

// Mix hands the configuration to a key; of a frozen one it was made before.
func (c *Config) Mix(k *key.Key) {
	sum := c.sum
	if sum == (key.Sum{}) {
		sum = c.content()
	}
	k.Two(int64(sum.Hi), int64(sum.Lo))
}

// content is the key of every setting.
func (c *Config) content() key.Sum {
	var k key.Key
	k.Begin(0)
	r := &c.Rules
	k.Text(string(r.Version))
	k.Text(c.LeaderThrottled)
	k.Text(c.FollowerThrottled)
	k.Two(r.MinSegmentBytes, int64(r.EmptyLast))
	for _, b := range [...]bool{r.IndexPerBatch, r.SplitOverflow, r.EmptyPolicy,
		r.StrictMarkerEpoch, r.MarkerRetry, r.FirstSequenceZeroTV2, r.FirstSequenceZero,
		r.LastEpochMarker, r.FollowerLargeAppend, r.SkipNewerEpoch, r.PlainInTxn,
		r.Mirrors, r.PersistProducerIDs, r.RecordSizeLimit, c.MirrorUnclean, c.DeadLetterQueue,
		c.HasInternalSegmentBytes, c.Compact, c.Delete, c.Preallocate, c.CompressionProducer,
		c.LogAppendTime, c.UncleanLeaderElection, c.TransactionVerification,
		c.TieredStorage, c.RemoteStorage, c.RemoteCopyDisable, c.RemoteDeleteOnDisable,
		c.CleanerEnabled} {
		k.Bool(b)
	}
	if r.OldMinISR {
		k.Bool(true)
	}
	for _, n := range [...]int64{c.SegmentBytes, c.InternalSegmentBytes, c.SegmentMs,
		c.SegmentJitterMs, c.SegmentIndexBytes, c.IndexIntervalBytes, c.FlushMessages, c.FlushMs,
		c.RetentionMs, c.RetentionBytes, c.MaxMessageBytes, c.DeleteRetentionMs,
		c.MinCompactionLagMs, c.MaxCompactionLagMs, c.MinCleanableDirtyPPM, c.FileDeleteDelayMs,
		int64(c.Compression), c.GzipLevel, c.LZ4Level, c.ZstdLevel, c.TimestampBeforeMaxMs,
		c.TimestampAfterMaxMs, c.MinInSyncReplicas, c.ProducerIDExpirationMs,
		c.TransactionMaxTimeoutMs, c.LocalRetentionMs, c.LocalRetentionBytes,
		c.MaxDecompressedBytes, c.RemoteCopyLagMs, c.RemoteCopyLagBytes} {
		k.Int(n)
	}
	return k.Sum()
}
