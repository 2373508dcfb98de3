package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/mirrormaker"
	"highwater/sim/line"
	"highwater/sim/network"
	"highwater/sim/world"
)

const (
	// crossingMaxSeconds is the longest that one record may occupy the link.
	crossingMaxSeconds = int64(api.Day / api.Second)
	// fetchWindow bounds a partition's fetch over a limited link, so that a copy that is behind
	// advances in small steps.
	fetchWindow = 250 * api.Millisecond
)

// setBandwidth limits the link between the clusters. What is crossing keeps its time of arrival.
func (s *step) setBandwidth(c *world.Command) error {
	least := (c.Size*c.Scale + crossingMaxSeconds - 1) / crossingMaxSeconds
	if c.Count != 0 && c.Count < least {
		return &line.Error{Key: line.ErrRange, Got: itoa(c.Count),
			Want: "bandwidth >= " + itoa(least)}
	}
	s.w.Link.Bandwidth = c.Count
	s.w.Link.RecordBytes = c.Size
	s.w.Link.Scale = c.Scale
	return nil
}

// fetchLimit is how many records of a partition a fetch may bring over a limited link.
func (s *step) fetchLimit() int64 {
	return int64(max(fetchWindow, 2*s.w.Net.Distance)/s.w.Link.PerRecord()) + 1
}

// cross queues records on the link out of a cluster, and returns when they arrive. The time that
// the request travelled counts as used, so a copy that is behind gets the whole bandwidth.
func (s *step) cross(source int, records int64) api.Time {
	link, way := &s.w.Link, s.w.Net.Distance
	start := max(link.BusyUntil[source], s.w.Now.Add(-way))
	link.BusyUntil[source] = start.Add(api.Span(records) * link.PerRecord())
	return max(link.BusyUntil[source], s.w.Now.Add(way))
}

// limitMirrorFetch shortens the response to a mirror's fetch over a limited link, and returns the
// number of its records. For any other response, it returns 0.
func (s *step) limitMirrorFetch(request *network.Message, r *api.Response) (records int64) {
	fetched, ok := r.Body.(*api.FetchResponse)
	if !ok || s.w.Link.Bandwidth == 0 || !request.From.IsBroker() ||
		request.From.Cluster() == request.To.Cluster() {
		return 0
	}
	limited := *fetched
	limited.Parts = slices.Clone(fetched.Parts)
	for i := range limited.Parts {
		part := &limited.Parts[i]
		var taken int64
		batches := 0
		for part.Size = 0; batches < len(part.Batches) && taken < s.fetchLimit(); batches++ {
			b := &part.Batches[batches]
			part.Size += b.Size()
			if !b.Control() {
				taken += int64(b.Count)
			}
		}
		part.Batches = slices.Clip(part.Batches[:batches])
		records += taken
	}
	r.Body = &limited
	return records
}

// delayMirrorFetch holds a response until its records have crossed. Bytes arrive all that time, so
// the fetch does not time out.
func (s *step) delayMirrorFetch(m *network.Message, records int64) {
	if records == 0 {
		return
	}
	if at := s.cross(m.From.Cluster(), records); at > m.Due {
		s.w.Net.Delay(m.ID, api.Span(at-m.Due))
		s.w.EditBroker(m.To).AwaitFetch(m.From, at)
		s.alarm(m.To)
	}
}

// isLimited reports whether MirrorMaker 2 fetches a partition over a limited link. Its own topics
// take no bandwidth.
func (s *step) isLimited(m *world.MirrorMaker, e *world.Errand) bool {
	fetch, ok := e.Body.(*mirrormaker.Fetch)
	return ok && s.w.Link.Bandwidth > 0 && e.Side == mirrormaker.Source &&
		fetch.From[0].Topic != m.Worker.Config.SyncsTopic()
}

// brokeOff reports whether the source of MirrorMaker's fetch has failed, or was cut off, before
// the records had crossed.
func (s *step) brokeOff(m *world.MirrorMaker, e *world.Errand) bool {
	return s.isLimited(m, e) && slices.ContainsFunc(e.Answer.(*mirrormaker.Fetched).Records,
		func(r mirrormaker.Record) bool { return s.reads(m, m.Ends[e.Side], r.Partition) == nil })
}
