package compare

import (
	"fmt"
	"slices"
	"strings"

	"highwater/ops/inspect"
)

var causeTexts = map[Cause]string{
	MissedTombstone: "The key was deleted, but one replica was offline for longer than " +
		"delete.retention.ms and missed the tombstone. The remaining value is then stale.",
	MissedMarker: "A replica was offline for longer than delete.retention.ms, and " +
		"compaction removed a COMMIT or ABORT marker before the replica fetched it.",
	UncleanElection: "There was an unclean leader election. The old leader has not " +
		"truncated yet{compaction}. A remaining value may be {copy}.",
	LostSegment: "A replica lost a segment through a disk fault or manual deletion. The " +
		"other replica may then hold {copy} of those records.",
	WrongTxnIndex: "A .txnindex file was lost or damaged. Consumers skip the transactions " +
		"that it lists, whatever the markers say. A broker rebuilds it only when it recovers " +
		"the segment, and compaction makes the error permanent.",
	StaleCopy: "The directories were copied incompletely, at different times or from " +
		"different partitions, or changed while they were read.",
}

var actionTexts = map[Action]string{
	BackUp: "Back up both directories to a location outside log.dirs.",
	InspectDamage: "Change nothing yet: some data could not be read. Run highwater inspect " +
		"on both directories to locate the damage.",
	ListAll: "Change nothing yet: not all differences are listed. Run highwater compare " +
		"with a higher -limit.",
	ConfirmPolicy: "Change nothing yet: the repair depends on cleanup.policy. Look it up " +
		"with kafka-configs.sh --describe --all and compare again with -set " +
		"cleanup.policy=VALUE.",
	Reconcile: "Pause the producers. Check each listed key against the source system and " +
		"produce its correct value again with acks=all. Write a tombstone only for a " +
		"confirmed delete. If you cannot tell, stop here.",
	CheckTransaction: "Locate the transaction with kafka-transactions.sh find-hanging " +
		"--broker-id and the ID of {copy}'s broker. Check that {other} has those of its " +
		"records that you need. If it hangs, see highwater explain " +
		"abort-transaction; an abort works only while {copy} is the leader.",
	KeepBoth: "Do not delete or rebuild either replica: either may hold data that the other " +
		"lacks. If records that should exist are missing, export them from the backups " +
		"(highwater inspect -records -json) and produce them again. Then repeat the comparison.",
	MoveLeader: "Check that {copy} is in the ISR and make it the leader: a preferred " +
		"election chooses the first broker in the replica list. A rebuilt replica copies the " +
		"leader's log, including any faults.",
	Rebuild: "Rebuild {copy} by the procedure that highwater explain rebuild-replica prints. " +
		"This deletes {copy}'s data.",
	Verify: "Compare again, including any other replicas, before you discard the backups.",
}

// brokerWritten replaces the Reconcile step for the topics that reject producers
// (Topic.isInternal).
var brokerWritten = map[string]string{
	"__consumer_offsets": "Producers cannot write to this topic. Check the offset behind each " +
		"listed key; for a wrong one, see highwater explain reset-offsets. " +
		"If you cannot tell, stop here.",
	"__transaction_state": "Producers cannot write to this topic. Each listed key is a " +
		"transactional.id: check its state with kafka-transactions.sh describe, and restart its " +
		"producer to have the state written again.",
	"__share_group_state": "Producers cannot write to this topic. Check the share group of each " +
		"listed key with kafka-share-groups.sh --describe.",
}

// causeText leaves out what the settings or the other replicas rule out.
func (r *Report) causeText(c Cause) string {
	compaction := ", or it truncated a new value after compaction had removed the old one"
	if r.options.Uncompacted {
		compaction = ""
	}
	survivor := "the last copy"
	if r.grouped { // a third replica may have it too
		survivor = "a correct copy"
	}
	text := strings.NewReplacer("{compaction}", compaction, "{copy}", survivor).
		Replace(causeTexts[c])
	if r.options.Uncompacted && (c == MissedMarker || c == MissedTombstone) {
		text += " This applies only if the topic used to be compacted."
	}
	return text
}

// StepText describes a step in English, with the report's labels for the replicas.
func (r *Report) StepText(s Step) string {
	if text := brokerWritten[r.options.Topic]; text != "" && s.Action == Reconcile {
		return text
	}
	replica := max(s.Replica, 0)
	return strings.NewReplacer("{copy}", r.Label(replica), "{other}", r.Label(1-replica)).
		Replace(actionTexts[s.Action])
}

// adviceLines lists the possible causes of all divergences, then the repair steps.
func (r *Report) adviceLines() []string {
	out := []string{"", "Possible causes (the files do not prove which):"}
	add := func(bullet, text string) {
		lines := inspect.Fold(strings.Repeat(" ", len(bullet)), text)
		lines[0] = bullet + lines[0][len(bullet):]
		out = append(out, lines...)
	}
	var listed []Cause
	for i := range r.Found {
		for _, cause := range r.Found[i].Causes() {
			if !slices.Contains(listed, cause) {
				listed = append(listed, cause)
				add("  - ", r.causeText(cause))
			}
		}
	}
	out = append(out, "", "What to do:")
	for i, step := range r.Advice() {
		add(fmt.Sprintf("%3d. ", i+1), r.StepText(step))
	}
	return out
}
