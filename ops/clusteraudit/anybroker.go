package clusteraudit

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// attemptsPerBroker covers a connection that the broker has closed while it was idle.
const attemptsPerBroker = 3

// candidates lists every known address once, beginning with the one that answered last.
func (c *client) candidates() (list []*endpoint) {
	c.mu.Lock()
	defer c.mu.Unlock()
	all := []*endpoint{c.responsive}
	for _, id := range slices.Sorted(maps.Keys(c.brokers)) {
		all = append(all, c.brokers[id])
	}
	for _, e := range append(all, c.seeds...) {
		if e != nil && !slices.Contains(list, e) {
			list = append(list, e)
		}
	}
	return list
}

// askAny sends a request that any broker can answer. When a broker fails or is slow, it also asks
// the next, and takes the first answer. Each broker gets its own copy of the request.
func askAny[Request any, Pointer interface {
	*Request
	kmsg.Request
}](ctx context.Context, c *client, req Request) (kmsg.Response, error) {
	type answer struct {
		from *endpoint
		resp kmsg.Response
		err  error
	}
	candidates := c.candidates()
	answers := make(chan answer, len(candidates))
	var failure error
	patience := min(time.Second, c.timeout/4)
	for pending := 0; pending > 0 || len(candidates) > 0; {
		var slow <-chan time.Time
		if len(candidates) > 0 {
			go func(e *endpoint, own Request) {
				resp, err := c.request(ctx, e, Pointer(&own), attemptsPerBroker)
				answers <- answer{e, resp, err}
			}(candidates[0], req)
			candidates, pending, slow = candidates[1:], pending+1, time.After(patience)
		}
		select {
		case <-slow:
			patience = min(2*patience, c.timeout)
		case a := <-answers:
			pending--
			if a.err == nil {
				c.mu.Lock()
				c.responsive = a.from
				c.mu.Unlock()
				return a.resp, nil
			}
			if diagnose(noBroker, a.err).Reason != unreachable { // This cause says more.
				failure = a.err
			}
			failure = cmp.Or(failure, a.err)
		}
	}
	return nil, failure
}

// isController reports whether the first bootstrap address answers, but serves no metadata.
func (c *client) isController(ctx context.Context) bool {
	req := kmsg.NewPtrApiVersionsRequest()
	req.ClientSoftwareName, req.ClientSoftwareVersion = "highwater", "1"
	resp, err := c.request(ctx, c.seeds[0], req, 1)
	if err != nil {
		return false
	}
	keys := resp.(*kmsg.ApiVersionsResponse).ApiKeys
	return len(keys) > 0 && !slices.ContainsFunc(keys, func(k kmsg.ApiVersionsResponseApiKey) bool {
		return k.ApiKey == int16(kmsg.Metadata)
	})
}
