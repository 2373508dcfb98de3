package api

import (
	"testing"

	"highwater/core/key"
	"highwater/core/keytest"
)

// TestEveryBodyShowsInTheKey: whatever a request or response says beyond what all say, the key of a
// message on the wire depends on it.
func TestEveryBodyShowsInTheKey(t *testing.T) {
	for _, b := range []Body{
		&FetchRequest{}, &FetchResponse{}, &ListOffsetsRequest{}, &ListOffsetsResponse{},
		&RegisterBrokerRequest{}, &RegisterBrokerResponse{}, &HeartbeatRequest{},
		&HeartbeatResponse{}, &MetadataLogRequest{}, &AlterPartitionRequest{},
		&AlterPartitionResponse{}, &AllocateProducerIDsRequest{},
		&AllocateProducerIDsResponse{}, &FindCoordinatorRequest{}, &FindCoordinatorResponse{},
		&InitProducerIDRequest{}, &ProduceTxn{}, &AddPartitionsToTxnRequest{},
		&AddPartitionsToTxnResponse{}, &AddOffsetsToTxnRequest{}, &AddOffsetsToTxnResponse{},
		&TxnOffsetCommitRequest{}, &TxnOffsetCommitResponse{}, &EndTxnRequest{},
		&EndTxnResponse{}, &WriteTxnMarkersRequest{}, &WriteTxnMarkersResponse{},
	} {
		s := keytest.Subject{State: b, Mix: func(k *key.Key) { b.Mix(k) }}
		if _, ok := b.(*FetchResponse); ok {
			s.Millis = []string{"Parts.Batches.BaseTimestamp", "Parts.Batches.MaxTimestamp"}
			s.Except = map[string]string{"Parts.Batches.CRC": "follows from the rest of the batch",
				"Parts.LastStable": "no node reads it"}
		}
		keytest.Check(t, s)
	}
}

// TestWhatReplicasAgreeOnShowsInTheKey holds the bodies whose answers are told apart by a number.
func TestWhatReplicasAgreeOnShowsInTheKey(t *testing.T) {
	said := &struct {
		Asked     CollectCleanOffsetsRequest
		Answered  CollectCleanOffsetsResponse
		Announced AnnounceRemovableOffsetsRequest
		Taken     AnnounceRemovableOffsetsResponse
	}{}
	keytest.Check(t, keytest.Subject{
		State: said,
		Mix: func(k *key.Key) {
			said.Asked.Mix(k)
			said.Answered.Mix(k)
			said.Announced.Mix(k)
			said.Taken.Mix(k)
		},
		IDs: map[string]string{"Asked.Number": "call", "Answered.Number": "call",
			"Announced.Number": "call", "Taken.Number": "call"},
	})
}

// TestEveryFieldOfAMessageShowsInTheKey holds the requests and responses to their structs.
func TestEveryFieldOfAMessageShowsInTheKey(t *testing.T) {
	body := func() any { return &EndTxnRequest{} }
	requests := &struct{ List []Request }{}
	keytest.Check(t, keytest.Subject{
		State:     requests,
		Interface: body,
		Mix: func(k *key.Key) {
			k.Int(int64(len(requests.List)))
			for i := range requests.List {
				requests.List[i].Mix(k, 2)
			}
		},
		IDs: map[string]string{"List.ID": "request", "List.Parts.Batch": "batch"},
		Millis: []string{"List.Parts.Data.BaseTimestamp",
			"List.Parts.Data.MaxTimestamp"},
		Micros: []string{"List.SentAt"},
		Except: map[string]string{"List.Parts.Sends": "no node reads it",
			"List.Parts.Data.CRC": "follows from the rest of the batch"},
	})
	responses := &struct{ List []Response }{}
	keytest.Check(t, keytest.Subject{
		State:     responses,
		Interface: body,
		Mix: func(k *key.Key) {
			k.Int(int64(len(responses.List)))
			for i := range responses.List {
				responses.List[i].Mix(k, 2)
			}
		},
		IDs: map[string]string{"List.Request": "request"},
	})
}
