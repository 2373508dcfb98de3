package chain

import (
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/core/why"
)

// copies explains what happens to a copy of another cluster's partition: it follows from the state
// that was written before, and that from what an operator has asked for.
func (f *finder) copies(e *event.Event) (Ref, bool) {
	asked := func(x *event.Event) bool { return x.Kind == event.MirrorAsked && x.Topic == e.Topic }
	switch {
	case e.Why == why.MirrorPicks:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.TopicMade && x.Topic == e.Topic &&
				x.Node.Cluster() != e.Node.Cluster()
		})
	case e.Why == why.MirrorRights: // what was set there, or what was set here by hand
		return f.back(func(x *event.Event) bool {
			changed := x.Kind == event.AccessDenied || x.Kind == event.AccessAllowed
			return changed && x.Topic == e.Topic && x.Node == e.Node
		})
	case e.Kind == event.MirrorAsked:
		return Ref{}, false
	case e.Why == why.GroupHasMembers: // a consumer has joined the group
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.MemberJoined && x.Group == e.Group
		})
	case e.Why == why.MetadataOlder: // the group got its position from another cluster
		if election, ok := f.back(func(x *event.Event) bool {
			return x.Kind == event.LeaderChanged && x.Topic == e.Topic && x.Part == e.Part &&
				x.A == e.B
		}); ok {
			return election, true
		}
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.GroupOffset && samePart(x, e)
		})
	case e.Why == why.MirrorOvertaken:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.LogStartMoved && samePart(x, e) &&
				x.Node.Cluster() != e.Node.Cluster()
		})
	case e.Why == why.MirrorForeign:
		return f.back(func(x *event.Event) bool { return x.Kind == event.MirrorConnected })
	case e.Why == why.MirrorFollows:
		return f.followed(e)
	case e.Why == why.MirrorDiverged: // an operator may have led the mirror to another cluster
		return f.back(func(x *event.Event) bool {
			if x.Kind == event.LeaderChanged && x.Why == why.ElectedUnclean { // on the source
				return x.Node.Cluster() != e.Node.Cluster() && x.Part == e.Part
			}
			return x.Kind == event.MirrorConnected && x.Node.Cluster() == e.Node.Cluster()
		})
	case e.Why == why.MirrorAligned:
		ended := func(x *event.Event) bool { return x.Kind == event.MirrorEnds && samePart(x, e) }
		if r, ok := f.back(ended); ok {
			return r, true
		}
		return f.back(asked)
	case e.Kind == event.MirrorEnds, e.Kind == event.ProducersForgotten, e.Why == why.MirrorRaised:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.MirrorState && samePart(x, e) && !settled(x)
		})
	case e.Kind == event.MirrorState && e.Why == why.None, e.Why == why.MirrorReadOnly:
		return f.back(asked)
	}
	return Ref{}, false
}

// followed finds where the source got the partitions or the setting that a copy has taken over: by
// a change, or when the topic was made.
func (f *finder) followed(e *event.Event) (Ref, bool) {
	w := f.t.World(f.at.Step)
	there := func(x *event.Event) bool {
		return x.Topic == e.Topic && x.Node.Cluster() != e.Node.Cluster()
	}
	changed := func(x *event.Event) bool {
		return x.Kind == e.Kind && there(x) && w.Setting(*x) == w.Setting(*e)
	}
	if r, ok := f.back(changed); ok {
		return r, true
	}
	return f.back(func(x *event.Event) bool { return x.Kind == event.TopicMade && there(x) })
}

// settled tells of a state in which nothing has to be done.
func settled(x *event.Event) bool {
	s := mirror.State(x.To)
	return s == mirror.Stopped || s == mirror.Paused || s == mirror.Failed
}
