package api

import "highwater/core/key"

// Every body hands all that it says to a key. A test holds each to its struct.

func mixAll(k *key.Key, n int, mix func(i int)) {
	k.Int(int64(n))
	for i := range n {
		mix(i)
	}
}

// Mix hands what is said to a key.
func (b *FetchRequest) Mix(k *key.Key) {
	k.Int(int64(b.Replica))
	k.Int(int64(b.Epoch))
	k.Int(int64(b.MaxWaitMS))
	k.Int(key.Flag(b.Steady) | key.Flag(b.ReadCommitted)<<1)
	mixAll(k, len(b.Parts), func(i int) { b.Parts[i].Mix(k) })
}

// Mix hands what is said to a key.
func (b *FetchResponse) Mix(k *key.Key) {
	mixAll(k, len(b.Parts), func(i int) { b.Parts[i].Mix(k) })
}

// Mix hands what is said to a key.
func (b *ListOffsetsRequest) Mix(k *key.Key) {
	b.TP.Mix(k)
	k.Int(int64(b.LeaderEpoch))
	k.Int(key.Flag(b.Earliest) | key.Flag(b.Local)<<1)
}

// Mix hands what is said to a key.
func (b *ListOffsetsResponse) Mix(k *key.Key) {
	b.TP.Mix(k)
	k.Int(int64(b.Code))
	k.Int(key.Flag(b.Earliest) | key.Flag(b.Local)<<1)
	k.Int(int64(b.Offset))
}

// Mix hands what is said to a key.
func (b *RegisterBrokerRequest) Mix(k *key.Key) {
	k.Int(int64(b.Broker))
	k.Int(int64(b.Incarnation))
	k.Int(int64(b.PreviousEpoch))
	if b.Rack != "" {
		k.Text(b.Rack)
	}
}

// Mix hands what is said to a key.
func (b *RegisterBrokerResponse) Mix(k *key.Key) {
	k.Int(int64(b.Code))
	k.Int(int64(b.Epoch))
}

// Mix hands what is said to a key.
func (b *HeartbeatRequest) Mix(k *key.Key) {
	k.Int(int64(b.Broker))
	k.Int(int64(b.Epoch))
	k.Int(int64(b.MetadataOffset))
	k.Bool(b.WantFence)
	k.Bool(b.WantShutDown)
}

// Mix hands what is said to a key.
func (b *HeartbeatResponse) Mix(k *key.Key) {
	k.Int(int64(b.Code))
	k.Bool(b.Fenced)
	k.Bool(b.ShouldShutDown)
	k.Bool(b.Steady)
}

// Mix hands what is said to a key.
func (b *MetadataLogRequest) Mix(k *key.Key) {
	k.Int(int64(b.Broker))
	k.Int(int64(b.Offset))
}

// Mix hands what is said to a key.
func (b *AlterPartitionRequest) Mix(k *key.Key) {
	b.TP.Mix(k)
	k.Int(int64(b.Broker))
	k.Int(int64(b.BrokerEpoch))
	k.Int(int64(b.LeaderEpoch))
	k.Int(int64(b.PartitionEpoch))
	k.Ints(b.ISR)
	k.Ints(b.Epochs)
	k.Bool(b.Recovered)
	k.Int(int64(b.Reason))
}

// Mix hands what is said to a key.
func (b *AlterPartitionResponse) Mix(k *key.Key) {
	b.TP.Mix(k)
	k.Int(int64(b.Code))
	k.Int(int64(b.Leader))
	k.Int(int64(b.LeaderEpoch))
	k.Int(int64(b.PartitionEpoch))
	k.Ints(b.ISR)
}

// Mix hands what is said to a key.
func (b *AllocateProducerIDsRequest) Mix(k *key.Key) {
	k.Int(int64(b.Broker))
	k.Int(int64(b.Epoch))
}

// Mix hands what is said to a key.
func (b *AllocateProducerIDsResponse) Mix(k *key.Key) {
	k.Int(int64(b.First))
	k.Int(int64(b.Count))
}

// Mix hands what is said to a key.
func (b *FindCoordinatorRequest) Mix(k *key.Key) {
	k.Text(b.Key)
	k.Int(int64(b.KeyType))
}

// Mix hands what is said to a key.
func (b *FindCoordinatorResponse) Mix(k *key.Key) {
	k.Int(int64(b.ErrorCode))
	k.Int(int64(b.NodeID))
	k.Int(int64(b.TransactionVersion))
}

// Mix hands what is said to a key.
func (b *InitProducerIDRequest) Mix(k *key.Key) {
	k.Text(b.TransactionalID)
	k.Int(int64(b.TransactionTimeoutMS))
	k.Int(int64(b.ProducerID))
	k.Int(int64(b.ProducerEpoch))
}

// Mix hands what is said to a key.
func (b *ProduceTxn) Mix(k *key.Key) {
	k.Text(b.TransactionalID)
	k.Int(int64(b.Version))
}

// Mix hands what is said to a key.
func (b *AddPartitionsToTxnRequest) Mix(k *key.Key) {
	k.Text(b.TransactionalID)
	k.Int(int64(b.ProducerID))
	k.Int(int64(b.ProducerEpoch))
	mixAll(k, len(b.Partitions), func(i int) { b.Partitions[i].Mix(k) })
	k.Bool(b.VerifyOnly)
	k.Int(int64(b.TransactionVersion))
}

// Mix hands what is said to a key.
func (b *AddPartitionsToTxnResponse) Mix(k *key.Key) {
	k.Text(b.TransactionalID)
	k.Int(int64(b.ErrorCode))
	mixAll(k, len(b.Results), func(i int) { b.Results[i].Mix(k) })
}

// Mix hands what is said to a key.
func (b *AddOffsetsToTxnRequest) Mix(k *key.Key) {
	k.Text(b.TransactionalID)
	k.Int(int64(b.ProducerID))
	k.Int(int64(b.ProducerEpoch))
	k.Text(b.GroupID)
}

// Mix hands what is said to a key.
func (b *AddOffsetsToTxnResponse) Mix(k *key.Key) {
	k.Int(int64(b.ErrorCode))
}

// Mix hands what is said to a key.
func (b *TxnOffsetCommitRequest) Mix(k *key.Key) {
	k.Text(b.TransactionalID)
	k.Text(b.GroupID)
	k.Int(int64(b.ProducerID))
	k.Int(int64(b.ProducerEpoch))
	k.Int(int64(b.GenerationID))
	MixFields(k, b.MemberID)
	k.Text(b.InstanceID)
	mixAll(k, len(b.Offsets), func(i int) { b.Offsets[i].Mix(k) })
	k.Int(int64(b.Version))
}

// Mix hands what is said to a key.
func (b *TxnOffsetCommitResponse) Mix(k *key.Key) {
	mixAll(k, len(b.Results), func(i int) { b.Results[i].Mix(k) })
}

// Mix hands what is said to a key.
func (b *EndTxnRequest) Mix(k *key.Key) {
	k.Text(b.TransactionalID)
	k.Int(int64(b.ProducerID))
	k.Int(int64(b.ProducerEpoch))
	k.Bool(b.Committed)
	k.Int(int64(b.Version))
}

// Mix hands what is said to a key.
func (b *EndTxnResponse) Mix(k *key.Key) {
	k.Int(int64(b.ErrorCode))
	k.Int(int64(b.ProducerID))
	k.Int(int64(b.ProducerEpoch))
}

// Mix hands what is said to a key.
func (b *WriteTxnMarkersRequest) Mix(k *key.Key) {
	mixAll(k, len(b.Markers), func(i int) { b.Markers[i].Mix(k) })
}

// Mix hands what is said to a key.
func (b *WriteTxnMarkersResponse) Mix(k *key.Key) {
	mixAll(k, len(b.Markers), func(i int) { b.Markers[i].Mix(k) })
}

// Mix hands what is said to a key.
func (b *FetchPart) Mix(k *key.Key) {
	b.TP.Mix(k)
	k.Int(int64(b.LeaderEpoch))
	k.Int(int64(b.Offset))
	k.Int(int64(b.LastEpoch))
	k.Two(b.LogStart, b.MaxBytes)
	k.Two(b.MCCO, b.MXFO)
}

// Mix hands what is said to a key.
func (b *FetchedPart) Mix(k *key.Key) {
	k.Two(int64(b.Leader), int64(b.LeaderEpoch))
	b.TP.Mix(k)
	k.Int(int64(b.Code))
	k.Int(int64(b.HW))
	k.Int(int64(b.LogStart))
	k.Bool(b.Diverges)
	k.Int(int64(b.Epoch))
	k.Int(int64(b.EndOffset))
	mixAll(k, len(b.Batches), func(i int) { b.Batches[i].Mix(k) })
	k.Int(int64(b.Size))
	for _, t := range b.Aborted {
		k.Two(t.ProducerID, t.FirstOffset)
	}
	k.Two(b.MTRO, b.MXRO)
}

// Mix hands what is said to a key.
func (b *PartitionError) Mix(k *key.Key) {
	b.TP.Mix(k)
	k.Int(int64(b.ErrorCode))
}

// Mix hands what is said to a key.
func (b *TxnOffset) Mix(k *key.Key) {
	b.TP.Mix(k)
	k.Two(int64(b.CommittedOffset), int64(b.CommittedLeaderEpoch))
}

// Mix hands what is said to a key.
func (b *TxnMarker) Mix(k *key.Key) {
	k.Int(int64(b.ProducerID))
	k.Int(int64(b.ProducerEpoch))
	k.Bool(b.TransactionResult)
	mixAll(k, len(b.Partitions), func(i int) { b.Partitions[i].Mix(k) })
	k.Int(int64(b.CoordinatorEpoch))
	k.Int(int64(b.TransactionVersion))
}

// Mix hands what is said to a key.
func (b *TxnMarkerResult) Mix(k *key.Key) {
	k.Int(int64(b.ProducerID))
	mixAll(k, len(b.Results), func(i int) { b.Results[i].Mix(k) })
}
