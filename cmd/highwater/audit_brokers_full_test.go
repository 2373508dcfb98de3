//go:build full

package main

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/twmb/franz-go/pkg/kmsg"
)

func TestAuditComparesTheOthersWhenABrokerHangs(t *testing.T) {
	const always = kmsg.ApiVersions // the first request on a connection
	for name, c := range map[string]struct {
		hung      int32
		from      kmsg.Key
		bootstrap []int32
	}{
		"a follower":                   {2, always, []int32{3}},
		"the leader":                   {1, always, []int32{3}},
		"the first bootstrap address":  {1, always, []int32{1, 2, 3}},
		"the only one, after metadata": {2, kmsg.DescribeConfigs, []int32{2}},
		"the only one, during a scan":  {2, kmsg.Fetch, []int32{2}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m, unanswered := divergedMock(t), 0
			m.partitions = 20
			m.bootstrapFrom(c.bootstrap...)
			m.hangs = func(broker int32, req kmsg.Request) bool {
				hangs := broker == c.hung && (unanswered > 0 || req.Key() == int16(c.from))
				if hangs {
					unanswered++
				}
				return hangs
			}
			out := m.expect(exitFailed, "0 consistent, 20 diverged", "-timeout", "2s")
			assert.Contains(t, out, fmt.Sprintf("broker %d: no response within -timeout", c.hung))
			m.Lock()
			defer m.Unlock()
			assert.Less(t, unanswered, 5, "a failed broker is avoided")
		})
	}
}
