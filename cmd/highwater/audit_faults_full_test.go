//go:build full

package main

import (
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func TestAuditGivesUpOnLaggingAndUnreachableReplicas(t *testing.T) {
	m := newMockCluster(t, auditLog("A=1 B=2"), auditLog("A=1"))
	m.expect(exitNotChecked, "broker 3: the replica stops at offset 1 of 2", "-timeout", "3s")
	m = healthyMock(t)
	m.intercept = func(broker int32, req kmsg.Request, _ kmsg.Response) bool {
		return broker != 2 || req.Key() != int16(kmsg.Fetch)
	}
	m.expect(exitNotChecked, `"reason": "unreachable", "broker": 2`, "-timeout", "3s", "-json")
}
