package layout

import (
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
)

// voterLagMaxMS is how far a running voter can be behind. Followers fetch several times a second.
const voterLagMaxMS = 10_000

// neverCaughtUp is the time of a voter that has not caught up with the present leader.
const neverCaughtUp = math.MinInt64

// listedQuorum is what the input says about the controllers.
type listedQuorum struct {
	// voters come from the one line CurrentVoters, so none can be missing.
	voters []int
	// listed come from tables. A table can lack a row, and list-endpoints also has controllers that
	// do not vote.
	listed map[int]bool
	// allRunning is set if MaxFollowerLagTimeMs is small.
	allRunning bool
	// caughtUp is when each voter last had the whole log, and leaderTime the leader's own time.
	caughtUp   map[int]int64
	leaderTime *int64
}

func (q *listedQuorum) members() []int {
	if q.voters != nil {
		return q.voters
	}
	return slices.Sorted(maps.Keys(q.listed))
}

// quorumLine reads a line of kafka-metadata-quorum describe, with --status or --replication.
func (r *reader) quorumLine(text string) (recognised bool, err *Error) {
	name, value, _ := strings.Cut(text, ":")
	value = strings.TrimSpace(value)
	switch name {
	case "ClusterId", "LeaderId", "LeaderEpoch", "HighWatermark", "MaxFollowerLag",
		"CurrentObservers":
		return true, nil
	case "MaxFollowerLagTimeMs":
		lag, known := number(value)
		r.quorum.allRunning = known && lag <= voterLagMaxMS
		return true, nil
	case "CurrentVoters":
		voters := voterIDs(value)
		switch {
		case voters == nil:
			return true, fields{name: value}.invalid(name)
		case r.quorum.voters != nil && !slices.Equal(voters, r.quorum.voters):
			return true, refuse("layout.field-twice", "field", name)
		}
		r.quorum.voters = voters
		return true, nil
	}
	return strings.HasPrefix(text, "NodeId ") || r.quorum.replicationRow(text), nil
}

// voterIDs reads [1,2,3] or, since Kafka 3.9, [{"id": 1, …}, …]. It returns the IDs in order, or
// nil if the list is not whole.
func voterIDs(list string) (ids []int) {
	if !strings.HasPrefix(list, "[") || !strings.HasSuffix(list, "]") ||
		strings.Count(list, "[") != strings.Count(list, "]") {
		return nil
	}
	items := strings.Split(list[1:len(list)-1], ",")
	if objects := strings.Count(list, "{"); objects > 0 {
		items = strings.Split(list, `"id":`)[1:]
		if len(items) != objects {
			return nil
		}
	}
	for _, item := range items {
		item, _, _ = strings.Cut(strings.ReplaceAll(item, "}", ","), ",")
		id, ok := number(strings.TrimSpace(item))
		if !ok {
			return nil
		}
		ids = append(ids, id)
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// replicationRow reads a row that ends with LastCaughtUpTimestamp and Status. With
// --human-readable, the time is an age.
func (q *listedQuorum) replicationRow(text string) (recognised bool) {
	const columnsMin = 6
	words := strings.Fields(strings.ReplaceAll(text, " ms ago", "ago"))
	if len(words) < columnsMin {
		return false
	}
	id, numbered := number(words[0])
	status := words[len(words)-1]
	digits, isAge := strings.CutSuffix(words[len(words)-2], "ago")
	time, err := strconv.ParseInt(digits, 10, 63)
	switch {
	case !numbered || err != nil || status != "Leader" && status != "Follower":
		return numbered && status == "Observer"
	case isAge:
		time = -time
	case time < 0:
		time = neverCaughtUp
	}
	q.listed[id], q.caughtUp[id] = true, time
	if status == "Leader" && time != neverCaughtUp {
		q.leaderTime = &time
	}
	return true
}

// addControllers matches the controllers to the brokers: a cluster has one node with each ID.
func (r *reader) addControllers(l *Layout) {
	q := &r.quorum
	l.evidence.votersKnown, l.evidence.healthKnown = q.voters != nil, true
	for _, id := range q.members() {
		c := Controller{ID: id, Rack: r.racks[id]}
		time, hasRow := q.caughtUp[id]
		switch {
		case hasRow && q.leaderTime != nil:
			c.Down = time < *q.leaderTime-voterLagMaxMS
		case q.allRunning:
		default:
			c.Down = l.isBroker(id) && l.broker(id).Down
			l.evidence.healthKnown = false
		}
		l.Controllers = append(l.Controllers, c)
	}
}
