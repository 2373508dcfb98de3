package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/fate"
	"highwater/explain/subject"
	"highwater/sim/world"
)

// Question is what the presses answer, because no kind of turn matters in itself. The zero Question
// asks what the commands have led to, apart from the background traffic.
type Question struct {
	// Since leaves out the earlier part of a long first step.
	Since api.Time
	// Record, unless it is nil, asks what has happened to one record, and nothing else.
	Record *Choice
	// WithRest asks about the scene or the commands as well as about the Record.
	WithRest bool
	// Harmed are records whose stories are told among the rest.
	Harmed []*Choice
	// WithMoves asks for every fault and recovery, because the reader has typed each.
	WithMoves bool
	// Scene, unless it is nil, asks for what a lesson has declared, and not for all commands.
	Scene *Scene
	// Edits are those of the scene or the game.
	Edits []*Edit
	// Harms are the damage that the history ends with, in groups of one kind and cause.
	Harms [][]world.Damage
	// Branch is set if the history is a general "What if". A written one is told as its scene is.
	Branch *Branch
	// Walker knows the records up to the last step. Read makes one if it is nil.
	Walker *fate.Walker
}

// Scene is what a lesson says its steps are about. Its stops ascend.
type Scene struct {
	subject.Scene
	Subject *subject.Subject
	Stops   []Stop
}

// Stop is a moment of a scene, with the reasons that its why= names.
type Stop struct {
	Name string
	Step int
	Why  []why.Why
}

// Choice is a record to follow. Its ID is zero only if it is the first that a producer gives up on.
type Choice struct {
	ID fate.ID
	// Harm, unless it is nil, is the damage whose first record this is.
	Harm *world.Damage
	// Related are the records that decide its fate, such as its tombstone or its overtaker.
	Related []fate.ID
}

// ChoiceOf is the first record of some damage.
func (q *Question) ChoiceOf(d *world.Damage) *Choice {
	c := &Choice{ID: q.Walker.Damaged(d, d.Records[0]), Harm: d}
	if related, exists := q.Walker.Related(d, d.Records[0]); exists {
		c.Related = []fate.ID{related}
	}
	return c
}

// follows reports whether the question asks for the story of a record.
func (q *Question) follows(r Record) bool {
	isOwn := func(c *Choice) bool {
		return c != nil && (c.ID == r.ID || slices.Contains(c.Related, r.ID))
	}
	return isOwn(q.Record) || slices.ContainsFunc(q.Harmed, isOwn)
}

// names reports whether the question may be about this record in particular.
func (q *Question) names(r Record) bool {
	if q.Record != nil || q.Harmed != nil {
		return q.follows(r)
	}
	return q.Scene != nil && q.Scene.namesRecords() && q.Scene.Subject.HasRecord(r.Record)
}

func (s *Scene) namesRecords() bool {
	return !s.Subject.HasAll() &&
		len(s.Subject.Keys)+len(s.Subject.Offsets)+len(s.Subject.ProducerIDs) > 0
}

// explains reports whether some stop's why= has one of the reasons. A nil Scene has none.
func (s *Scene) explains(reasons ...why.Why) bool {
	return s != nil && slices.ContainsFunc(s.Stops, func(stop Stop) bool {
		return slices.ContainsFunc(reasons,
			func(r why.Why) bool { return slices.Contains(stop.Why, r) })
	})
}

// plays reports whether play= names a turn.
func (s *Scene) plays(t *Turn) bool {
	return s.hasInPlay(t.Event.Kind) || slices.ContainsFunc(kinds[t.Name].plays, s.hasInPlay)
}

// playsRetries reports whether a scene is about a producer's failed attempts, or may be.
func (s *Scene) playsRetries() bool {
	return s.Play == nil || slices.ContainsFunc(plays{event.Refused, event.Lost, event.ClientRetry,
		event.ClientTimeout, event.Duplicate}, s.hasInPlay)
}

func (s *Scene) hasInPlay(kind event.Kind) bool { return slices.Contains(s.Play, kind.String()) }

// Casts reports whether a turn's topic and nodes are in the cast. If a scene has several clusters
// and its cast names no brokers, replication and the upkeep of followers' logs are left out.
func (s *Scene) Casts(t *Turn) bool {
	w, e := t.World, &t.Event
	// These two bear on the cast, whichever topic they name.
	hasOwnTopic := e.Topic >= 0 && !called(SyncedSetting, GroupBlocked)(t)
	if hasOwnTopic && !s.Cast.Topics.Allows(w.Topics()[e.Topic].Name) {
		return false
	}
	showsWholeClusters := len(w.Clusters) > 1 && s.Cast.Brokers == nil
	if showsWholeClusters && t.involvesFollower() {
		return false
	}
	isCast := func(id api.NodeID) bool {
		if id.IsBroker() {
			return t.has(anyBroker) || s.Cast.Brokers.Allows(id.String()) ||
				id.Cluster() > 0 && !t.has(replicates)
		}
		return !id.IsClient() || s.Cast.Clients.Allows(w.Name(id)) ||
			slices.Contains(s.Cast.Clients, e.Group)
	}
	hasTwoEnds := t.Kind == Message || t.has(replicates)
	return isCast(e.Node) && (!hasTwoEnds || isCast(e.Peer))
}

// involvesFollower reports whether a turn is replication, or the upkeep of a follower's log.
func (t *Turn) involvesFollower() bool {
	return t.has(replicates) || called(Clean, Drop, Keep, Roll, RollDue)(t) && !t.IsAtLeader()
}
