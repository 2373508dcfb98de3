package consumer

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
)

// lookup is the FindCoordinator request that the client waits for (findCoordinatorFuture). A
// classic member keeps its result until a thread takes it.
type lookup struct {
	request           api.RequestID
	isDone, hasFailed bool
}

// searchStep is where a blocking call stands in ensureCoordinatorReady, whose lock keeps the
// heartbeat thread out.
type searchStep uint8

const (
	notSearching searchStep = iota
	lookingUp
	beforeRefresh // it sleeps after a failure
	refreshing
	beforeLookup
)

// hasCoordinator is AbstractCoordinator.checkAndGetCoordinator.
func (t turn) hasCoordinator() bool {
	if t.coordinator != api.NoNode && t.isUnavailable(t.coordinator) {
		t.coordinator = api.NoNode
	}
	return t.coordinator != api.NoNode
}

// forgetCoordinator is markCoordinatorUnknown, for one that is still connected.
func (t turn) forgetCoordinator() {
	if t.coordinator != api.NoNode && t.Config.Classic {
		t.unwanted = append(slices.Clip(t.unwanted), t.coordinator)
	}
	t.coordinator, t.e.goesOn = api.NoNode, true
}

// lookUp is lookupCoordinator. It reports false if there is no broker to ask.
func (t turn) lookUp() bool {
	if t.lookup.request != 0 {
		return true
	}
	if id := t.leastLoaded(); id != api.NoNode {
		t.lookup.request = t.send(id, api.FindCoordinator,
			&api.FindCoordinatorRequest{Key: t.Group})
	}
	return t.lookup.request != 0
}

// search begins an iteration of ensureCoordinatorReady, and returns the lookup as it then stands.
// It reports whether that has named a coordinator which is in its reconnect backoff.
func (t turn) search() (result lookup, isUnavailable bool) {
	hasBroker := t.lookUp()
	t.poll()
	result = t.lookup
	if !hasBroker {
		return lookup{isDone: true, hasFailed: true}, false
	}
	if result.isDone {
		t.lookup, t.e.goesOn = lookup{}, true
		isUnavailable = !result.hasFailed && t.coordinator != api.NoNode && !t.hasCoordinator()
	}
	return result, isUnavailable
}

// ensureCoordinator looks for the coordinator unless it is known, and does not wait.
func (t turn) ensureCoordinator() bool {
	switch {
	case t.hasCoordinator() || t.now < t.findAt:
	case !t.Config.Classic:
		hasBroker := t.lookUp()
		t.meta.isWanted = t.meta.isWanted || !hasBroker
	default:
		if result, _ := t.search(); result.hasFailed {
			t.meta.isWanted = true
			t.poll()
		}
	}
	return t.hasCoordinator()
}

// awaitCoordinator is ensureCoordinatorReady inside a classic member's commitSync. It backs off,
// and waits for metadata after a failure.
func (t turn) awaitCoordinator(c *commit) bool {
	for t.now >= c.retryAt {
		switch {
		case c.search == beforeRefresh:
			c.search, t.meta.isWanted, t.meta.isAwaited = refreshing, true, true
			t.poll()
		case c.search == refreshing && t.meta.isAwaited:
			return false
		case c.search != lookingUp && t.hasCoordinator():
			c.search, c.lookups = notSearching, 0
			return true
		default:
			result, isUnavailable := t.search()
			if !result.isDone {
				c.search = lookingUp
				return false
			}
			c.search = beforeLookup
			if result.hasFailed {
				c.search = beforeRefresh
			}
			if result.hasFailed || isUnavailable {
				c.lookups++
				c.retryAt = t.now.Add(backoff(c.lookups))
			}
		}
	}
	return false
}

// endSearch gives the search up at the call's deadline. It reports whether the coordinator is known
// all the same, from the response to an earlier request.
func (t turn) endSearch(c *commit) bool {
	t.meta.isWanted = t.meta.isWanted || c.search == beforeRefresh
	c.search = notSearching
	t.poll()
	return t.hasCoordinator()
}

// onCoordinator is FindCoordinatorResponseHandler. It also takes a response that nobody waits for.
func (t turn) onCoordinator(id api.RequestID, a *api.Response) {
	found, _ := a.Body.(*api.FindCoordinatorResponse)
	isFound := found != nil && found.ErrorCode == errcode.None
	if isFound {
		t.coordinator = api.Coordinator(found.NodeID)
		t.connect(t.coordinator)
		t.classic.sessionEnd = t.now.Add(t.Config.SessionTimeout())
	}
	if t.Config.Classic {
		if id == t.lookup.request {
			t.lookup.isDone, t.lookup.hasFailed = true, !isFound
		}
		if !isFound || t.isUnavailable(t.coordinator) {
			t.findAt = t.pause()
		}
		return
	}
	t.lookup = lookup{}
	t.findFailures++
	if t.hasCoordinator() {
		t.findFailures = 0
	} else {
		t.findAt = t.now.Add(backoff(t.findFailures))
	}
	t.sendWaitingCommit()
}
