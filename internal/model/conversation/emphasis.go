package conversation

import (
	"slices"

	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/why"
)

// The same write is about its sequence number in one scene, and about its leader epoch in another.
// These functions rank and word the turns for what the picture shows.

// emphasise adapts every turn to the focus.
func (f *Focus) emphasise(all []Turn) {
	hidesSequences := !f.ShowsRequests && !slices.ContainsFunc(all,
		func(t Turn) bool { return t.turnsOnSequence() && !f.ShowsSites && f.draws(&t) })
	translates := includes(all, "translated")
	for i := range all {
		t := &all[i]
		if hidesSequences {
			t.dropSequence()
		}
		if !f.draws(t) {
			t.rule = rule{}
			t.endRefusals(all[:i])
			continue
		}
		if f.ShowsDisks {
			t.stressTombstones()
		}
		if f.ShowsMarkerLimit {
			t.stressMarkers()
		}
		if t.Name == "limits" {
			t.foldOvertakenLimit(all[:i])
		}
		if f.ShowsSites {
			f.emphasiseSites(t)
			recallCommit(all[:i], t)
		}
		f.explainWrite(t, all[:i])
		switch kind := t.Event.Kind; {
		case i == 0 && t.Name == "ok" && includes(all[1:], "ok"), // its request came before
			t.Name == "synced" && !translates && !slices.Contains(f.Stressed, t.Name):
			t.rule = rule{}
		case f.HarmedAt != 0 && t.At > f.HarmedAt && !t.has(always) &&
			slices.Contains(recovery, t.Name):
			t.rank = housekeeping
		case t.Name == "lost" && t.Wire != nil && t.Wire.Lost == why.BrokerIsDown &&
			slices.ContainsFunc(all[:i], t.wasGivenUpBy):
			t.rule = rule{}
		case f.ShowsProducerExpiry &&
			(kind == event.ProducerExpired || t.Event.Why == why.EmptyForEpoch):
			t.rule = rule{essential, once}
		case t.Name == "append" && t.Case == "plain" &&
			t.After.Of(t.From).Partition(t.Event.Topic, 1) != nil:
			t.Case = "partitioned"
			if f.showsAssignments() {
				t.rank = essential
			}
		case f.showsAssignments() && slices.Contains(aroundAssignments, t.Name) &&
			!slices.Contains(f.Stressed, t.Name):
			t.rule = rule{}
		case f.ShowsRequests && (t.Name == "produce" || t.Name == "produce-numbered" ||
			t.Name == "lost" && t.From.IsClient()):
			t.traits |= perOffset
		case t.rank > housekeeping && kind != event.Fetched && kind != event.Appended &&
			slices.Contains(f.Stressed, t.Name):
			t.rank = min(t.rank+1, essential)
		}
	}
	for i := range all {
		if f.HidesSegments && all[i].Name == "cleaned" {
			f.mergePass(all[i+1-all[i].Address.Cut : i+1])
		}
	}
}

func includes(turns []Turn, name string) bool {
	return slices.ContainsFunc(turns, func(t Turn) bool { return t.Name == name })
}

// wasGivenUpBy reports whether a turn queued a request's batch again while that was on its way.
func (t *Turn) wasGivenUpBy(retry Turn) bool {
	return retry.Name == "p-retry" && retry.From == t.From && retry.At >= t.Wire.Sent
}

func (f *Focus) showsAssignments() bool { return slices.Contains(f.Stressed, "partition-assigned") }

// aroundAssignments is what a scene about who reads which partition does not draw.
var aroundAssignments = []string{"commit", "position-reset", "ok", "ok-leader", "rebalance-started"}

// endRefusals tells an undrawn follower's return to the ISR, if writes were rejected for its lack.
func (t *Turn) endRefusals(earlier []Turn) {
	wasRefused := func(o Turn) bool {
		return o.Name == "refuse" && o.rank > housekeeping && o.Event.Why == why.TooFewInSync &&
			o.partition() == t.partition()
	}
	if t.Name != "isr-joined" {
		return
	}
	if i := slices.IndexFunc(earlier, wasRefused); i >= 0 {
		size := int64(len(t.After.Of(t.From).Partition(t.Event.Topic, t.Event.Part).ISR))
		if least := earlier[i].Event.A; size == least {
			t.Case, t.rule, t.Lit = "enough", rule{essential, 0}, nil
			t.compare("enough-isr", size, least)
		}
	}
}

// stressTombstones tells each cluster's verdicts on tombstones once, and none on values.
func (t *Turn) stressTombstones() {
	if t.Event.Why == why.RecordSuperseded || t.Event.Why == why.ReportMissing {
		t.rank = housekeeping
	} else if t.Name == "drop" || t.Name == "keep" {
		t.traits |= once
	}
}

// recovery is the routine that follows an accident, and explains nothing of it.
var recovery = []string{"produce", "produce-numbered", "append", "ok", "ok-leader", "ok-alone",
	"fetch-behind", "fetched-behind", "fetched", "fetch", "fetch-next", "hw", "hw-waits",
	"caught-up", "alter-partition", "isr-joined", "commit", "p-bump-wanted", "p-rewrite", "p-epoch"}

// turnsOnSequence reports whether a sequence number has changed the course of a write.
func (t *Turn) turnsOnSequence() bool {
	return t.Name == "duplicate" || t.Name == "p-bump-wanted" || t.Name == "append-again" ||
		t.Event.Why == why.SequenceGap || t.Event.Why == why.SequenceBehind ||
		t.Name == "append-first" && t.After.Counters().Duplicated > t.Before.Counters().Duplicated
}

// dropSequence tells a write without its number.
func (t *Turn) dropSequence() {
	switch t.Name {
	case "produce-numbered":
		t.Name = "produce"
	case "append-first":
		t.Name, t.Case = "append", "plain"
	case "append", "append-txn", "append-tombstone":
		if t.Test = nil; t.Case == "" {
			t.Case = "plain"
		}
	case "p-epoch", "init-producer-id":
		t.rule = rule{}
	}
}

// withinSite is what a picture of whole sites does not show of their clients.
var withinSite = []string{"produce", "produce-numbered", "produce-again", "ok", "ok-leader",
	"ok-again", "rejected", "p-retry", "p-rewrite", "p-bump-wanted", "member-joined",
	"rebalance-started", "partition-assigned", "group-blocked", "command-routine", "lso", "hw",
	"commit", "ok-alone"}

// mirrorSetup and epochSetup are told only by a scene that plays a mirror's states or its epochs.
var (
	mirrorSetup = []string{"mirror", "describe-cluster-mirrors",
		"describe-cluster-mirrors-response"}
	epochSetup = []string{"bump-leader-epochs", "epoch-raised"}
)

func (f *Focus) emphasiseSites(t *Turn) {
	if t.From.IsMaker() || t.Event.Peer.IsMaker() {
		return
	}
	if slices.Contains(withinSite, t.Name) || t.Event.Why == why.SequenceGap ||
		t.Event.Code == errcode.NotLeaderOrFollower {
		t.rule = rule{}
	}
	if t.Name == "member-fetched" && t.After.Link.Real(1) > 1 { // amounts have no bookmark
		t.rule = rule{}
	}
	if f.Stressed != nil && !slices.Contains(f.Stressed, "mirror") && t.Case != "retry" &&
		(slices.Contains(mirrorSetup, t.Name) ||
			!f.ShowsEpochs && slices.Contains(epochSetup, t.Name)) {
		t.rank = companion
	}
	if f.ShowsEpochs && t.Name == "command" {
		t.traits &^= upsets
	}
	if t.Name == "append-again" {
		t.call("append")
		t.dropSequence()
	}
	if t.Name == "append" && t.Case == "plain" {
		t.Case = "site"
	}
	if t.Name == "fetched-mirror" {
		t.traits |= once
	}
	if t.Name == "copy-mirror" {
		t.rank = essential
	}
	if f.ShowsEpochs {
		t.stressEpoch()
	}
}

// recallCommit tells the commit whose offset a turn takes to the other cluster.
func recallCommit(earlier []Turn, t *Turn) {
	if t.Name != "group-offset" && t.Name != "translated" {
		return
	}
	for i := range slices.Backward(earlier) {
		if commit := &earlier[i]; commit.Name == "commit" {
			commit.rule = rule{essential, acts | always}
			return
		}
	}
}

// stressEpoch tells a turn by the leader epoch that it passes on.
func (t *Turn) stressEpoch() {
	node, offset := t.From, t.Event.To
	switch t.Name {
	case "leader":
		if t.Event.Why == why.ElectedOnward {
			t.Case = "epoch"
		}
		return
	case "partition-assigned":
		t.compareSeenEpoch()
		return
	case "fetch-mirror":
		t.rank = companion
		return
	case "append", "copy-mirror":
	case "member-fetched":
		node, offset = t.Event.Peer, offset-1
	default:
		return
	}
	if r := replicaOf(t.After, node, t.partition()); r != nil {
		epoch, _ := r.Log.Epochs.EpochAt(offset)
		if t.Case = "epoch"; t.Name == "copy-mirror" && r.LeaderEpoch > epoch {
			t.Case = "ahead"
		}
		t.traits &^= perOffset
		t.note("epoch", int64(epoch))
		t.note("own", int64(r.LeaderEpoch))
	}
}

// mergePass is for a picture without files, in which a swap of segments means nothing. Verdicts of
// one reason become one turn, and the records go with the last removal that is followed.
func (f *Focus) mergePass(pass []Turn) {
	swap, last := &pass[len(pass)-1], -1
	first, others := map[why.Why]*Turn{}, []Record(nil)
	for i := range pass {
		t := &pass[i]
		switch head := first[t.Event.Why]; {
		case t.Name != "drop" && t.Name != "keep" || t.rank == housekeeping:
		case !f.follows(t):
			if t.Name == "drop" {
				others = append(others, t.Records...)
			}
		case head != nil:
			head.Records, head.Lit = append(head.Records, t.Records...), append(head.Lit, t.Lit...)
			if t.rule = (rule{}); t.Event.Why == why.RecordSuperseded {
				head.Case, head.Test = "superseded-several", nil
			}
		default:
			if first[t.Event.Why] = t; t.Name == "drop" {
				last = i
			}
		}
	}
	if last < 0 {
		swap.rank = housekeeping
		return
	}
	for i := range pass {
		if pass[i].Name == "drop" && !f.follows(&pass[i]) {
			pass[i].rule = rule{}
		}
		if i >= last {
			pass[i].After = swap.After
		}
	}
	pass[last].Others, pass[last].Events, swap.Events = others, swap.Events, nil
	pass[last].traits &^= early
	swap.rule = rule{}
}
