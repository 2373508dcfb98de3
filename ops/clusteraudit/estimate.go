package clusteraudit

import (
	"context"
	"maps"
	"slices"
	"sync"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// estimate asks all brokers at once, so that any number of hung ones cost one timeout.
func (a *Auditor) estimate(ctx context.Context, r *Report) {
	byBroker := map[int32][]*Partition{}
	for _, p := range r.Partitions {
		if p.config.err == nil && len(p.assigned.inSync) > 1 {
			for _, id := range p.assigned.inSync {
				byBroker[id] = append(byBroker[id], p)
			}
		}
	}
	ids := slices.Sorted(maps.Keys(byBroker))
	sizes, errs := make([]int64, len(ids)), make([]error, len(ids))
	var wg sync.WaitGroup
	for i, id := range ids {
		wg.Go(func() { sizes[i], errs[i] = a.sizeOnBroker(ctx, id, byBroker[id]) })
	}
	wg.Wait()
	for i, id := range ids {
		if errs[i] != nil {
			r.EstimatedBytes = -1
			r.Warnings = append(r.Warnings, "The size is unknown: "+diagnose(id, errs[i]).Error())
			return
		}
		r.EstimatedBytes += sizes[i]
	}
}

func (a *Auditor) sizeOnBroker(ctx context.Context, id int32, parts []*Partition) (int64, error) {
	req := kmsg.NewPtrDescribeLogDirsRequest()
	for i, p := range parts {
		if i == 0 || parts[i-1].Topic != p.Topic {
			req.Topics = append(req.Topics, kmsg.DescribeLogDirsRequestTopic{Topic: p.Topic})
		}
		last := &req.Topics[len(req.Topics)-1]
		last.Partitions = append(last.Partitions, p.Index)
	}
	raw, err := a.client.send(ctx, id, req)
	if err != nil {
		return 0, err
	}
	resp := raw.(*kmsg.DescribeLogDirsResponse)
	const acl = "Describe on the cluster"
	if resp.ErrorCode == 0 && len(resp.Dirs) == 0 { // Before v3, there is no error code.
		return 0, problem(unauthorized, noBroker, "missing ACL: %s", acl)
	}
	var size int64
	for _, dir := range resp.Dirs {
		for _, topic := range dir.Topics {
			for _, p := range topic.Partitions {
				if !p.IsFuture {
					size += p.Size
				}
			}
		}
	}
	return size, responseError(id, resp.ErrorCode, acl)
}
