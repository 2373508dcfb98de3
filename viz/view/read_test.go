package view_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/viz/view"
)

func TestBothKindsOfConsumersReadAndAFollowerDoesNot(t *testing.T) {
	polled := eventview.MemberFetchedFields{Records: 3}.Event(
		event.Event{Node: 7, Part: 1, From: 2, To: 5})
	var reads []view.Read
	for _, e := range []event.Event{{Kind: event.Appended, To: 4}, {Kind: event.Fetched}, polled,
		{Kind: event.ConsumerRead, Node: 8, From: 5, To: 5}} {
		if read, isRead := view.ReadOf(&e); isRead {
			reads = append(reads, read)
		}
	}
	assert.Equal(t, []view.Read{
		{Consumer: 7, TP: api.TP{Partition: 1}, From: 2, To: 5, Records: 3, Polled: true},
		{Consumer: 8, From: 5, To: 5},
	}, reads)
}
