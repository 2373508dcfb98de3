package drill

import (
	"fmt"
	"slices"

	"highwater/explain/forecast"
	"highwater/sim/world"
)

const (
	// commitSeconds is the consumer's auto.commit.interval.ms.
	commitSeconds = 5
	// translationFactor bounds how much further MirrorMaker 2 sets an old offset back: the offset
	// syncs that it keeps lie ever wider apart.
	translationFactor = 4
	// setupSeconds is for how long Setup lets the traffic run.
	setupSeconds = 11
	// warmUpSecondsMost keeps a drill with very long intervals quick to open.
	warmUpSecondsMost = 300
)

func (w Workload) syncsGroups() bool { return !w.UsesMaker() || w.value(SyncGroups) != 0 }

// syncSeconds is the longest time from a group's commit until the other site has it.
func (w Workload) syncSeconds() int64 {
	if !w.UsesMaker() {
		return mirrorSyncSeconds
	}
	return w.value(CheckpointInterval) + w.value(SyncInterval)
}

// WarmUp returns the commands that follow Setup. That syncs the group's offsets without traffic,
// so they are fresher than in production until a whole round of syncing has passed under traffic.
func (w Workload) WarmUp() []string {
	if !w.syncsGroups() || w.syncSeconds() < setupSeconds {
		return nil
	}
	return []string{fmt.Sprintf("clock %ds", min(w.syncSeconds(), warmUpSecondsMost))}
}

// mostRereads is the upper end, in real records, of what a group with synced offsets rereads when
// it moves under the usual traffic. The timers' phases can give anything from 0 to that.
func (w Workload) mostRereads() int64 {
	rate := w.value(Rate)
	if !w.UsesMaker() {
		return rate * (w.syncSeconds() + commitSeconds)
	}
	perFlush := divideUp(rate*w.value(FlushInterval), secondMS)
	betweenOffsetSyncs := min(w.value(OffsetLagMax)+1, perFlush)
	return rate*(w.syncSeconds()+translationFactor*commitSeconds) + betweenOffsetSyncs
}

func (w Workload) rereadRange() forecast.Text {
	return forecast.Say("drill.reread-range", "n", twoDigits(w.mostRereads()))
}

// Caveat says how a kind of damage would differ outside the drill.
type Caveat struct {
	Kind string
	Text forecast.Text
}

// Caveats are those of the damage in a world: a count that a timer's phase has decided, and one
// that is small only because the drill's topic is.
func (w Workload) Caveats(now *world.World) (list []Caveat) {
	for _, d := range now.Damage() {
		caveat := Caveat{Kind: string(d.Kind)}
		moved := d.Kind == "reread" &&
			(d.Cause.Reason == "translated" || d.Cause.Reason == "other-cluster")
		switch {
		case d.Cause.Reason == "maker-loop":
			caveat.Text = forecast.Say("drill.retained-copy")
		case moved && w.Text(OffsetReset) == "earliest" && (!w.syncsGroups() || d.From == 0):
			caveat.Text = forecast.Say("drill.retained-reread")
		case moved && w.syncsGroups():
			caveat.Text = w.rereadRange()
		default:
			continue
		}
		if !slices.Contains(list, caveat) {
			list = append(list, caveat)
		}
	}
	return list
}

// moveNote says what a move costs the group under any timing.
func (w Workload) moveNote() forecast.Text {
	switch {
	case w.syncsGroups():
		return w.rereadRange()
	case w.Text(OffsetReset) == "earliest":
		return forecast.Say("drill.retained-reread")
	}
	return forecast.Say("drill.unsynced-skip")
}
