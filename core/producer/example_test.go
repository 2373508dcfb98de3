package producer_test

import (
	"fmt"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/producer"
	"highwater/core/record"
)

// An idempotent producer gives a batch its producer ID and a sequence number, and keeps both on a
// retry. The leader remembers each producer's last five batches, so it answers the retry with the
// first copy's offset, and writes nothing. The client has no I/O: this loop is its network.
func Example_retryWithoutDuplicate() {
	const broker, producerID, leaderEpoch = 1, 7, 0
	leader, now := log.New("orders-0", log.DefaultConfig(), 0), api.Start
	shop := producer.New("shop", producer.DefaultConfig(), 1)
	shop.Warm(now, []api.TopicMeta{{Partitions: 1}}, []api.Leader{{Node: broker}}, []int32{broker})
	shop.Identify(producerID)
	shop.Send(now, api.TP{}, record.Record{Key: []byte("alice"), Value: []byte("paid")})

	for attempt := 0; shop.Pending() > 0; now = now.Add(api.Second) {
		effects := shop.RunOnce(now)
		for _, node := range effects.Connect { // request.timeout.ms has closed the connection
			shop.OnConnect(now, node)
		}
		for _, request := range effects.Requests {
			if request.Kind != api.Produce {
				continue
			}
			attempt++
			batch := request.Parts[0].Data
			result, code := leader.AppendLeader(batch, leaderEpoch, now.MS())
			fmt.Printf("attempt %d: producer %d, sequence %d: offset %d, duplicate %v\n",
				attempt, batch.ProducerID, batch.BaseSequence, result.First, result.Duplicate)
			if attempt > 1 { // the first response is lost
				parts := []api.ResponsePart{{Code: code, BaseOffset: result.First}}
				shop.OnResponse(now, api.Response{Request: request.ID, Kind: api.Produce,
					Node: broker, Parts: parts})
			}
		}
	}
	fmt.Println("records in the log:", leader.EndOffset)
	// Output:
	// attempt 1: producer 7, sequence 0: offset 0, duplicate false
	// attempt 2: producer 7, sequence 0: offset 0, duplicate true
	// records in the log: 1
}
