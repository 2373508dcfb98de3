package sim

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/consumer"
	"highwater/core/metadata"
	"highwater/core/why"
	"highwater/sim/world"
)

// scheduleMembers runs after every change of the world. It sets the timers of the heartbeats,
// fetches and commits that would change something, so an idle or blocked group costs no steps.
func (s *step) scheduleMembers() {
	s.createForReaders()
	for i := range s.w.Groups {
		g := &s.w.Groups[i]
		if g.Coordinator == 0 {
			s.retryInternal(g.Cluster, metadata.ConsumerOffsets, g.Name)
		}
		s.refreshGroup(g)
	}
	for i := range s.w.Members {
		s.answerJoin(&s.w.Members[i])
		s.releaseHung(&s.w.Members[i])
	}
	now := s.w.Now
	soon := now.Add(s.w.Net.Latency)
	for i := range s.w.Members {
		m := &s.w.Members[i]
		heartbeat := nextPeriod(m.LastHeartbeat, consumer.HeartbeatInterval, now)
		if m.Epoch == 0 {
			heartbeat = soon
		}
		if m.Config.Classic {
			s.scheduleClassic(m)
		} else {
			setTimer(&m.HeartbeatAt, s.needsHeartbeat(m), heartbeat)
		}
		setTimer(&m.FetchAt, s.needsFetch(m), soon)
		setTimer(&m.CommitAt, m.InPoll() && m.Step == consumer.NotJoining && s.needsAutoCommit(m),
			nextPeriod(m.StartedAt, max(m.Config.CommitInterval, api.Millisecond), now))
		s.alarm(m.ID)
	}
}

func setTimer(timer *api.Time, needed bool, at api.Time) {
	if !needed {
		*timer = api.Never
	} else if *timer == api.Never {
		*timer = at
	}
}

// nextPeriod returns the first time after now that is a whole number of periods after start.
func nextPeriod(start api.Time, period api.Span, now api.Time) api.Time {
	return now.Add(period - api.Span(now-start)%period)
}

// nextMemberTimer includes the session timeouts of the member's earlier processes, and the timers
// of its group.
func (s *step) nextMemberTimer(m *world.Member) api.Time {
	at := min(m.HeartbeatAt, m.FetchAt, m.CommitAt, m.PollDeadline, m.Results.NextSave())
	at = min(at, orNever(m.Batch.End), orNever(m.MetadataAt), orNever(m.StartsAt))
	for i := range s.w.Groups {
		g := &s.w.Groups[i]
		for j := range g.Sessions {
			if g.Sessions[j].Client == m.ID {
				at = min(at, g.Sessions[j].ExpiresAt)
			}
		}
		if g.Name == m.Group && g.Coordinator != 0 {
			at = min(at, max(min(orNever(g.Classic.Deadline), orNever(g.Expiry.At)), s.w.Now))
		}
	}
	return at
}

// orNever reads a timer that is 0 while it is not set.
func orNever(at api.Time) api.Time { return cmp.Or(at, api.Never) }

func (s *step) fireMemberTimers(m *world.Member) {
	for i := range s.w.Groups {
		g := &s.w.Groups[i]
		if at := slices.IndexFunc(g.Sessions, func(x consumer.Session) bool {
			return x.Client == m.ID && x.ExpiresAt <= s.w.Now
		}); at >= 0 {
			reason := why.MemberTimedOut
			if g.Classic.On {
				reason = why.ClassicTimedOut
			}
			s.endSession(g, g.Sessions[at], reason)
		}
		if g.Name == m.Group && g.Coordinator != 0 && orNever(g.Classic.Deadline) <= s.w.Now {
			s.passRebalanceDeadline(g)
		}
		if g.Name == m.Group && g.Coordinator != 0 && orNever(g.Expiry.At) <= s.w.Now {
			s.expireOffsets(g)
		}
	}
	fired := func(timer *api.Time) bool {
		due := *timer <= s.w.Now
		if due {
			*timer = api.Never
		}
		return due
	}
	if fired(&m.PollDeadline) && !m.Silent() { // it is the heartbeat thread that notices
		s.missPoll(m)
	}
	if orNever(m.StartsAt) <= s.w.Now {
		s.startMember(m)
	}
	if orNever(m.MetadataAt) <= s.w.Now {
		m.MetadataAt, m.Rejoining = 0, m.Rejoining || s.missesPartitions(m)
	}
	m.Results.Save(s.w.Now)
	if orNever(m.Batch.End) <= s.w.Now {
		s.endBatch(m)
	}
	if fired(&m.CommitAt) {
		s.autoCommit(m)
	}
	switch {
	case !fired(&m.HeartbeatAt):
	case m.Config.Classic:
		s.moveClassic(m)
	case s.needsHeartbeat(m):
		s.heartbeat(m)
	}
	if fired(&m.FetchAt) && !m.Busy() {
		s.poll(m)
	}
}
