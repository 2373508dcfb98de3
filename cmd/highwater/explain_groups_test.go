//go:build full

package main

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// explained returns the answer for a line without its line breaks.
func explained(t *testing.T, line string) string {
	status, text := highwater("explain", line)
	require.Equal(t, exitOK, status, text)
	return strings.Join(strings.Fields(text), " ")
}

func TestExplainConsumerGroupLines(t *testing.T) {
	text, err := os.ReadFile("testdata/reports/explain-consumer-groups/lines.txt")
	require.NoError(t, err)
	lines := strings.Split(strings.TrimSpace(string(text)), "\n")
	want := []string{
		`cannot commit or finish a rebalance, so their consumers stop.*group-blocked`,
		`The group is rebalancing.*rebalance-started.*/en/basics-partitions/#at=second-reads`,
		`session has probably expired.*classic-timed-out.*/en/consumer-groups/`,
		`poll c1 hang.*poll-interval-exceeded`,
		`no heartbeat response.*process stalled.*network partition.*/en/consumer-groups/`,
		`may not have been stored.*read again`,
		"`Set\\(2\\)` lists broker IDs.*ISR: 1\\.",
	}
	require.Len(t, lines, len(want))
	for i, line := range lines {
		require.Regexp(t, want[i], explained(t, line))
	}
	require.NotContains(t, explained(t, lines[0]), "Reads still work")
}

func TestGroupSimulationsFailForTheReasonInTheLine(t *testing.T) {
	for line, want := range map[string]string{
		"UNKNOWN_MEMBER_ID":      `1\. A member's heartbeats.*member-left .*classic-timed-out`,
		"UNRELEASED_INSTANCE_ID": "poll-failed UNRELEASED_INSTANCE_ID instance-unreleased",

		"Group g removed dynamic members who haven't joined":  "member-left .*rebalance-timed-out",
		"Static member m temporarily left the consumer group": "member-joined .*static-returned",
		"Removed 3 expired offsets in 1 milliseconds.":        "offset-expired g offsets-retention",
		"Group coordinator lookup failed":                     "group-blocked",
		"Leaving consumer group (g).":                         "member-left .*consumer-closed",
		"Found no committed offset for partition t-0":         "none -> 3 .*no-committed-offset",
	} {
		require.Regexp(t, want, explained(t, line))
	}
	require.NotContains(t, explained(t, "FENCED_INSTANCE_ID"), "simulator")
}

func TestACoordinatorsSimulationFollowsTheClient(t *testing.T) {
	const moved = "] failed: This is not the correct coordinator."
	require.NotRegexp(t, "To learn more|transaction", explained(t, "[Consumer groupId=g"+moved))
	require.Contains(t, explained(t, "[Producer transactionalId=group-1"+moved),
		"txn-coordinator-found")
}

func TestAFailureOnAnInternalTopicSaysWhatItStops(t *testing.T) {
	for topic, want := range map[string]string{
		"__consumer_offsets":    "their consumers stop",
		"__transaction_state":   "cannot begin or end transactions",
		"__share_group_state":   "cannot acknowledge records",
		"__remote_log_metadata": "local disks fill up",
	} {
		line := "Error while rolling log segment for " + topic + "-3 in dir /data"
		require.Contains(t, explained(t, line), want)
	}
}

func TestAGroupsPartitionIsNotBlamedForItsRebalance(t *testing.T) {
	const line = "Preparing to rebalance group g in state PreparingRebalance with old generation 3 " +
		"(__consumer_offsets-4) (reason: removing member c-1-7f on heartbeat expiration)"
	require.Contains(t, explained(t, line), "session timeout")
	require.NotContains(t, explained(t, line), "__consumer_offsets")
}

func TestTheLikeliestCauseComesFirst(t *testing.T) {
	const unknownEpoch = "Based on follower's leader epoch, leader replied with an unknown offset " +
		"in orders-0. The initial fetch offset %d will be used for truncation."
	for line, want := range map[string]string{
		fmt.Sprintf(unknownEpoch, 0):  "The replica is new on this broker",
		fmt.Sprintf(unknownEpoch, 70): "1. The topic uses a record format",
		"INCONSISTENT_GROUP_PROTOCOL": "1. A rolling restart changes `partition.assignment",
	} {
		require.Contains(t, explained(t, line), want)
	}
}

func TestAConsumersLineGetsNothingAboutProducers(t *testing.T) {
	for line, want := range map[string]string{
		"JoinGroup failed: Local: Message timed out":                   "members have rejoined",
		"Offset commit failed: Local: Message timed out":               "commit was not confirmed",
		"[Consumer] Crash: KafkaJSNumberOfRetriesExceeded: x":          "consumer stopped",
		"[Consumer clientId=c] Node 1 disconnected.":                   "was closed",
		"[Consumer clientId=c] NOT_LEADER_OR_FOLLOWER":                 "partition's leader",
		"Fetch from broker 1 failed: Broker: Message size too large":   "Reading may stop",
		"Fetch from broker 1 failed: Broker: Invalid message":          "fetched a batch",
		"Broker: Group coordinator load in progress":                   "reading its offsets",
		"ERROR [Consumer clientId=c] x\nerrors.DisconnectException: x": "No response arrived",
	} {
		text := explained(t, line)
		require.Contains(t, text, want)
		require.NotRegexp(t, "(?i)produce|transaction|lost-response|idempotence", text)
	}
	require.NotContains(t, explained(t, "[Consumer] Topic authorization failed"), "simulator")
	require.Contains(t, explained(t, "Delivery failed: Local: Message timed out"), "The producer")
}

func TestASpecificErrorWinsOverTheMessageAroundIt(t *testing.T) {
	for _, message := range []string{
		"Marking the coordinator dead (node 0) for group g: ",
		"Group coordinator h:1 is unavailable or invalid due to cause: ",
		"OffsetCommit failed for group g due to group error ",
		"Group coordinator lookup for group g failed: ",
		"Heartbeat failed (x); retrying ",
		"[Consumer] Crash: ",
	} {
		for reason, want := range map[string]string{
			"Heartbeat session expired":                "no heartbeat response",
			"IllegalGenerationError":                   "outdated generation",
			"Broker: Unknown member":                   "no longer counts this consumer",
			"[Error 30] GroupAuthorizationFailedError": "`Read` on the `Group`",
			"Broker: Group coordinator not available":  "no working coordinator",
			"NOT_COORDINATOR":                          "not the group's coordinator",
		} {
			require.Contains(t, explained(t, message+reason), want, message)
		}
	}
}

func TestAFatalErrorGetsNoPromiseOfRecovery(t *testing.T) {
	const rebalancing = "The group is rebalancing, so a rejoin is needed."
	require.Contains(t, explained(t, "INFO "+rebalancing), "again. The consumer does so by itself")
	for _, prefix := range []string{"[FATAL] ", "Unexpected error in join group response: ",
		`Exception in thread "main" `, "FATAL Stopping\nKafkaException: "} {
		text := explained(t, prefix+rebalancing)
		require.Contains(t, text, "do not count on an automatic retry")
		require.NotContains(t, text, "by itself")
	}
}

func TestARejectedSettingIsNamed(t *testing.T) {
	for line, want := range map[string]string{
		"Invalid value  for configuration port: Not a number of type INT": "`port` is empty",
		"Invalid value 0 for configuration retries: Value must be at least 1": "`0` of " +
			"`retries`: `Value must be at least 1`",
		"kafka: invalid configuration (Net.MaxOpenRequests must be > 0)": "`Net.MaxOpenRequests",
		"Invalid value \a{name} for configuration acks: x":               "{name}` of `acks`",
	} {
		text := explained(t, line)
		require.Contains(t, text, want)
		require.NotContains(t, text, "\a")
	}
}

func TestOnlyAnUnreleasedInstanceIsBlamedOnARestart(t *testing.T) {
	const restart = "stopped without leaving the group"
	require.Contains(t, explained(t, "UNRELEASED_INSTANCE_ID"), restart)
	require.NotContains(t, explained(t, "FENCED_INSTANCE_ID"), restart)
}

func TestABrokersOwnFailureIsNotBlamedOnAClient(t *testing.T) {
	for line, want := range map[string]string{
		"WARN [GroupCoordinator 1]: Failed to write empty metadata for group g: This is not the " +
			"correct coordinator.": "could not write the group's state",
		"INFO [GroupCoordinator 0]: Group g generation 1 is dead and removed":   "deleted a group",
		"FATAL Exiting because log truncation is not allowed for partition t-0": "exited instead",
	} {
		require.Contains(t, explained(t, line), want)
	}
}
