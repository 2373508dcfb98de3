//go:build full

package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestDescriptionTellsTheSubjectWhereItIsAndTheOutcome(t *testing.T) {
	for _, c := range []struct {
		lesson, stop string
		want         []string
	}{
		{"deleted-comes-back", "back", []string{"Outcome: alice = 100.",
			"Broker 1: alice 100 (removed), bob 250, tombstone (expired), carol 75.",
			"Broker 3 (leader, was offline): alice 100, bob 250, missed the delete, carol 75."}},
		{"failover", "reopened", []string{"Cluster A, offline", "bob #5", "Cluster B, writable",
			"carol #6, alice #7", "billing, in cluster B"}},
		{"failover", "billed", []string{"2 only in A"}},
		{"tombstone-calendar", "quiet", []string{"alice 100 (removed), alice tombstone"}},
		{"reorder", "final-order", []string{"alice placed, 2nd, alice sent, 1st, alice paid"}},
	} {
		s := builtinLesson(t, c.lesson)
		do(t, s, "seek stop="+c.stop)
		for _, want := range c.want {
			assert.Contains(t, plainSpaces(s.Status().Description), want)
		}
		assert.NotContains(t, s.Status().Description, "offsets 0 to")
	}
}

func TestABrokerThatOnlyStalledIsNotSaidToHaveBeenOffline(t *testing.T) {
	s := builtinLesson(t, "in-sync-is-safe")
	do(t, s, "set pause=30s")
	do(t, s, "seek stop=caught")
	assert.Contains(t, plainSpaces(s.Status().Description), "had stalled")
	assert.NotContains(t, plainSpaces(s.Status().Description), "offline")
}
