package mirror

import (
	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/why"
)

// coordinatorBackoff is how long a leader waits when nobody can tell or keep its states.
const coordinatorBackoff = api.Second

// Asked notes a request that is out.
func (p *Partition) Asked(do Do, id api.RequestID, until api.Time) {
	p.Doing, p.Out, p.Deadline = do, id, until
}

// Answered says that a request has its answer, if it is the one that is waited for.
func (p *Partition) Answered(id api.RequestID) bool {
	if p.Out != id || id == 0 {
		return false
	}
	p.Out, p.Deadline, p.Asks = 0, api.Never, 0
	return true
}

// Lost says that nobody has answered a request. Of the source's brokers, whose number is given, the
// next one is asked; a coordinator is asked again after a while.
func (p *Partition) Lost(now api.Time, brokers int) {
	p.Out, p.Deadline = 0, api.Never
	switch {
	case p.Doing == Read || p.Doing == Note:
		p.doubt(now.Add(coordinatorBackoff))
	case int(p.Asks)+1 < brokers:
		p.Asks++
	default:
		p.Asks = 0
		p.Fail(why.MirrorNoSource, false)
	}
}

// doubt reads the entry again, at a moment, and then writes it again: nobody knows whether a change
// has got into the log.
func (p *Partition) doubt(at api.Time) {
	p.Known, p.Written, p.Step, p.RetryAt = false, false, 0, at
}

// Told takes what the coordinator says, as the answer to a question or to a change. When the change
// came too late, everything is looked at anew; what was wanted then still is, unless it has come
// about or cannot any more.
func (p *Partition) Told(now api.Time, c *Config, e Entry, code errcode.Code, wrote *Write) {
	if code != errcode.None {
		at := now
		if code != errcode.FencedLeaderEpoch && code != errcode.FencedStateEpoch {
			at = now.Add(coordinatorBackoff)
		}
		p.doubt(at)
		return
	}
	p.Entry, p.Known, p.RetryAt, p.Restarting = e, true, api.Never, false
	switch {
	case wrote == nil:
		if p.Wants.To == e.State || !e.State.May(p.Wants.To) {
			p.Wants = Write{To: Unknown}
		}
		return
	case wrote.Expects == e.Version && !wrote.Only:
		p.Wants = Write{To: Unknown} // it was passed over
		return
	case wrote.Only:
		p.Step++
		return
	}
	p.Written, p.Step, p.Wants, p.Raise, p.Soon = true, 0, Write{To: Unknown}, 0, false
	if p.State == Failed && p.Attempt != Final && int64(p.Attempt) < c.Attempts {
		p.RetryAt = now.Add(api.Span(Backoff(p.Attempt, c)) * api.Millisecond)
	}
}

// Fail asks for FAILED. The source has to be asked again before the next attempt.
func (p *Partition) Fail(reason why.Why, final bool) {
	p.Wants = Write{To: Failed, Why: reason, Final: final}
	p.Source, p.Out, p.Busy, p.Deadline = 0, 0, false, api.Never
}

// Recover is an operator who says that a failure is mended.
func (p *Partition) Recover() { p.Wants = Write{To: p.failedIn(), Anew: true} }

// Connect turns to the cluster at other addresses. What was asked of the one before, or is known of
// it, says nothing now.
func (p *Partition) Connect(at int) {
	p.At, p.Source, p.Epoch = at, 0, -1
	if p.Out != 0 && (p.Doing == Refresh || p.Doing == Lookup) {
		p.Out, p.Deadline, p.Asks = 0, api.Never, 0
	}
	if p.State <= Mirroring {
		p.Step = 0
	}
}

// Moved takes who leads the partition at the source, from a broker there that does not. What is
// known of the epoch never falls. It tells whether that is new.
func (p *Partition) Moved(leader api.NodeID, epoch int32) bool {
	news := p.Source != leader || p.Epoch < epoch
	if news && p.State == Mirroring {
		p.Step = 0 // it begins to fetch anew
	}
	p.Source, p.Epoch = leader, max(p.Epoch, epoch)
	return news
}

// Refreshed takes it from the source's metadata, 0 if there is no such partition. That is also when
// a partition without records notices that its leader epoch has to be raised, or that the
// controller has not heard of it.
func (p *Partition) Refreshed(leader api.NodeID, epoch int32) bool {
	p.Misses = 0
	if leader == 0 {
		p.Fail(why.MirrorNoSource, false)
		return true
	}
	news := p.Moved(leader, epoch)
	switch {
	case (p.State == LogAlignment || p.State == EpochFencing) && p.Step == 0:
		p.Step++
	case p.State == Mirroring:
		p.Soon, p.Raise = Near(p.Epoch, p.Own), 0
	}
	return news
}

// LookedUp takes where the source has stopped copying from here; or it has not: then the two would
// copy from each other.
func (p *Partition) LookedUp(last Position, copies bool) {
	if copies {
		p.Fail(why.MirrorLoop, false)
		return
	}
	p.Found, p.Step = last, p.Step+1
}

// Appended takes how the writing of markers or of the reset of producers went.
func (p *Partition) Appended(code errcode.Code) {
	if p.Busy = false; code != errcode.None {
		p.Fail(why.MirrorNotStopped, false)
	}
}

// Overdue gives up what should have been answered or seen by now.
func (p *Partition) Overdue(now api.Time) {
	switch {
	case p.Out == 0 && p.Raise > 0:
		p.Raise = 0
		p.Fail(why.MirrorNotRaised, false)
	case p.Doing == Refresh || p.Doing == Lookup:
		p.Fail(why.MirrorSilent, false)
	default:
		p.Lost(now, 0)
	}
}

// Wake is when time alone gives it something to do.
func (p *Partition) Wake() api.Time {
	switch {
	case p.Out != 0 || p.Busy || p.Deadline != api.Never:
		return p.Deadline
	case p.State == Mirroring && p.Written:
		return min(p.RetryAt, p.RefreshAt)
	}
	return p.RetryAt
}

// Fetched notes that the source has answered as it should: failures before do not count any more.
func (p *Partition) Fetched() {
	if p.Attempt != 0 {
		p.Wants = Write{To: Mirroring, Anew: true}
	}
}

// Fits judges a fetched batch by its leader epoch (Kafka looks at the last one of an answer). One
// above the leader's own, or above what is known of the source, must not be appended.
func (p *Partition) Fits(epoch int32, fencing bool) bool {
	if fencing && epoch > p.Own {
		p.Wants = Write{To: EpochFencing}
		return false
	}
	p.Soon = p.Soon || Near(epoch, p.Own)
	if epoch > p.Epoch {
		p.Fail(why.MirrorStale, false)
		return false
	}
	return true
}

// Diverged asks for what follows when the source has lost records that were copied: that is only so
// after an unclean election. It may be accepted, or an operator has to decide.
func (p *Partition) Diverged(unclean bool) {
	if unclean {
		p.Wants = Write{To: ULERecovery}
		return
	}
	p.Fail(why.MirrorDiverged, true)
}
