package consumer

import (
	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/tier"
)

// Remote is how a leader serves fetches from remote storage. A fetch that takes longer than maxWait
// is answered without records, and the next one begins anew (DelayedRemoteFetch).
type Remote struct {
	store      *tier.Store
	maxWait    api.Span
	fetchBytes int
}

// NewRemote takes remote.fetch.max.wait.ms and max.partition.fetch.bytes. The store is nil in a
// cluster that has none.
func NewRemote(store *tier.Store, maxWaitMS int64, fetchBytes int) Remote {
	return Remote{store: store, maxWait: api.Span(maxWaitMS) * api.Millisecond,
		fetchBytes: fetchBytes}
}

// ServedTo follows the fetches from an offset on. It returns the offset of the first that is too
// slow, and the time that it takes. If none below end is, it returns end and 0.
func (r Remote) ServedTo(l *log.Log, from, end int64) (offset int64, takes api.Span) {
	for at := from; at < end && l.OnlyRemote(at); {
		fetched := l.Fetch(at, log.ReadUncommitted, r.fetchBytes)
		if len(fetched.Batches) == 0 {
			break
		}
		takes = r.store.Takes(1, int64(fetched.Size))
		if takes > r.maxWait {
			return at, takes
		}
		at = fetched.Next(at)
	}
	return end, 0
}
