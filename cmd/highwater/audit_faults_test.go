//go:build full

package main

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"
)

func TestAuditReportsExposure(t *testing.T) {
	m := healthyMock(t)
	m.brokers, m.state.ISR = m.brokers[1:], []int32{3}
	m.expect(exitNotChecked,
		"users-0: broker 1 offline; broker 2 out of sync; delete.retention.ms=86400000")
	m.state.Replicas = []int32{3}
	m.expect(exitNotChecked, "no second replica")
}

func TestAuditNeverCountsAFailedReplicaAsConsistent(t *testing.T) {
	for want, fault := range map[string]func(*mockFetch){
		"missing ACL: Read":   func(p *mockFetch) { p.ErrorCode = kerr.TopicAuthorizationFailed.Code },
		"was truncated":       func(p *mockFetch) { p.ErrorCode = kerr.OffsetOutOfRange.Code },
		"redirects consumers": func(p *mockFetch) { p.PreferredReadReplica = 1 },
		"damaged batch":       func(p *mockFetch) { p.RecordBatches[30]++ },
		"damaged batch at":    func(p *mockFetch) { p.RecordBatches = p.RecordBatches[:5] },
		"go backwards":        func(p *mockFetch) { p.RecordBatches = auditLog("A=1")[0].Bytes },
	} {
		m := healthyMock(t)
		m.onFetch(func(broker int32, _ int64, part *mockFetch) {
			if broker == 2 {
				fault(part)
			}
		})
		m.expect(exitNotChecked, want)
	}
}

func TestAuditSurvivesALeaderChange(t *testing.T) {
	m, step := divergedMock(t), 0
	m.intercept = func(broker int32, req kmsg.Request, resp kmsg.Response) bool {
		fetch, ok := resp.(*kmsg.FetchResponse)
		if !ok || broker != 3 || fetchOffset(req) == 0 {
			return true
		}
		step++
		if step == 1 {
			m.state.Leader = 3
			fetch.Topics[0].Partitions[0] = mockFetch{ErrorCode: kerr.NotLeaderForPartition.Code}
		}
		return step != 2
	}
	out := m.expect(exitFailed, `"leader": 3, "leaderSuspected": true`, "-json")
	assert.Contains(t, out, `"problems": []`)
}

func TestAuditWaitsWhenThrottled(t *testing.T) {
	m := healthyMock(t)
	var throttledAt time.Time
	m.intercept = func(broker int32, _ kmsg.Request, resp kmsg.Response) bool {
		switch fetch, ok := resp.(*kmsg.FetchResponse); {
		case !ok || broker != 2:
		case throttledAt.IsZero():
			throttledAt, fetch.ThrottleMillis, fetch.Topics = time.Now(), 200, nil
		default:
			assert.GreaterOrEqual(t, time.Since(throttledAt), 200*time.Millisecond)
		}
		return true
	}
	m.expect(exitOK, `"throttledMs": 200`, "-json")
}

func TestAuditLimitsItsRateByDefault(t *testing.T) {
	log := auditLog("K=" + strings.Repeat("v", 3<<20))
	began := time.Now()
	newMockCluster(t, log, log).expect(exitOK, "at up to 20 MiB/s")
	assert.Greater(t, time.Since(began), 350*time.Millisecond)
}

func TestAuditNamesAnOldBroker(t *testing.T) {
	for versions, status := range map[*kversion.Versions]int{kversion.V2_2_0(): exitNotChecked,
		kversion.V0_10_2(): exitUsage} {
		m := healthyMock(t)
		m.intercept = func(_ int32, _ kmsg.Request, resp kmsg.Response) bool {
			if r, ok := resp.(*kmsg.ApiVersionsResponse); ok {
				for i, key := range r.ApiKeys {
					r.ApiKeys[i].MaxVersion, _ = versions.LookupMaxKeyVersion(key.ApiKey)
				}
			}
			return true
		}
		m.expect(status, "the broker is too old")
	}
}

func TestAuditSkipsRemoteOffsetsUnlessAsked(t *testing.T) {
	m, lowest := divergedMock(t), int64(99)
	// Kafka allows remote storage only without compaction.
	m.configs["remote.storage.enable"], m.configs["cleanup.policy"] = "true", "delete"
	m.intercept = func(_ int32, req kmsg.Request, resp kmsg.Response) bool {
		switch req := req.(type) {
		case *kmsg.FetchRequest:
			lowest = min(lowest, fetchOffset(req))
		case *kmsg.ListOffsetsRequest:
			if req.Topics[0].Partitions[0].Timestamp == -4 {
				resp.(*kmsg.ListOffsetsResponse).Topics[0].Partitions[0].Offset = 2
			}
		}
		return true
	}
	m.expect(exitOK, "Offsets below 2 were skipped", "-topic", "users")
	assert.EqualValues(t, 2, lowest)
	m.expect(exitFailed, "deleted-comes-back", "-topic", "users", "-remote")
}

func TestAuditAcceptsDifferentLogStartsOnlyWithRetention(t *testing.T) {
	m := newMockCluster(t, auditLog("A=1 B=2"), auditLog(". B=2"))
	m.intercept = func(broker int32, _ kmsg.Request, resp kmsg.Response) bool {
		if r, ok := resp.(*kmsg.ListOffsetsResponse); ok && broker == 3 {
			r.Topics[0].Partitions[0].Offset = 1
		}
		return true
	}
	m.expect(exitNotChecked, "broker 3: the log starts at 1")
	m.configs["cleanup.policy"] = "compact,delete"
	m.expect(exitOK, "Offsets below 1 were skipped")
}

func TestAuditReadsALogThatEndsInAGap(t *testing.T) {
	for third, status := range map[string]int{"A=1 K=1 K": exitOK, "A=1 K=1": exitFailed} {
		m := newMockCluster(t, auditLog("A=1"), auditLog(third))
		m.onFetch(func(_ int32, _ int64, p *mockFetch) {
			p.HighWatermark, p.LastStableOffset = 3, 3
		})
		m.expect(status, `"to": 3`, "-json")
		m.expect(status, `"to": 3`, "-json", "-rate", "0")
	}
}

func TestAuditNeverPrintsCredentials(t *testing.T) {
	m, config := healthyMock(t), filepath.Join(t.TempDir(), "client.properties")
	require.NoError(t, os.WriteFile(config, []byte("security.protocol=SASL_PLAINTEXT\n"+
		"sasl.mechanism=PLAIN\nsasl.jaas.config=M required username=u password=s3cret;"), 0o600))
	assert.NotContains(t, m.expect(exitOK, "consistent", "-command-config", config), "s3cret")
	for _, code := range []*kerr.Error{kerr.SaslAuthenticationFailed, kerr.UnknownServerError} {
		m.intercept = func(_ int32, req kmsg.Request, resp kmsg.Response) bool {
			if r, ok := resp.(*kmsg.SASLAuthenticateResponse); ok {
				r.ErrorCode = code.Code
				r.ErrorMessage = new(string(req.(*kmsg.SASLAuthenticateRequest).SASLAuthBytes))
			}
			return true
		}
		assert.NotContains(t, m.expect(exitUsage, "metadata", "-command-config", config), "s3cret")
	}
}

// interruptLastTopic calls a function when the last of many topics is fetched, and never answers.
func interruptLastTopic(m *mockCluster, interrupt func()) {
	m.topics = strings.Fields("a b c d e f g last")
	once := sync.OnceFunc(interrupt)
	m.intercept = func(_ int32, req kmsg.Request, _ kmsg.Response) bool {
		fetch, ok := req.(*kmsg.FetchRequest)
		if ok && fetch.Topics[0].Topic == "last" {
			once()
			return false
		}
		return true
	}
}

func TestAuditKeepsFindingsWhenCancelled(t *testing.T) {
	m := divergedMock(t)
	ctx, cancel := context.WithCancel(t.Context())
	interruptLastTopic(m, cancel)
	m.expectIn(ctx, exitFailed, `"interrupted": true`, "-json")
}

func TestAuditGivesUpOnLaggingAndUnreachableReplicas(t *testing.T) {
	m := newMockCluster(t, auditLog("A=1 B=2"), auditLog("A=1"))
	m.expect(exitNotChecked, "broker 3: the replica stops at offset 1 of 2", "-timeout", "3s")
	m = healthyMock(t)
	m.intercept = func(broker int32, req kmsg.Request, _ kmsg.Response) bool {
		return broker != 2 || req.Key() != int16(kmsg.Fetch)
	}
	m.expect(exitNotChecked, `"reason": "unreachable", "broker": 2`, "-timeout", "3s", "-json")
}

// From Kafka 4.5, KafkaApis.handleListOffsetRequest demands ClusterAction from all but consumers.
func TestAuditFindsTheLogStartsWithoutClusterAction(t *testing.T) {
	m := healthyMock(t)
	m.intercept = func(broker int32, req kmsg.Request, resp kmsg.Response) bool {
		switch resp := resp.(type) {
		case *kmsg.ListOffsetsResponse:
			part, asked := &resp.Topics[0].Partitions[0], req.(*kmsg.ListOffsetsRequest)
			if asked.ReplicaID != -1 {
				part.ErrorCode = kerr.TopicAuthorizationFailed.Code
			} else if assert.Equal(t, m.state.Leader, broker) &&
				asked.Topics[0].Partitions[0].Timestamp == -1 {
				part.Offset = 3
			}
		case *kmsg.FetchResponse:
			part := &resp.Topics[0].Partitions[0]
			part.LogStartOffset = map[int32]int64{3: 1}[broker]
			if fetchOffset(req) < part.LogStartOffset {
				part.ErrorCode = kerr.OffsetOutOfRange.Code
			}
		}
		return true
	}
	m.expect(exitNotChecked, "broker 3: the log starts at 1")
	m.configs["remote.storage.enable"] = "true"
	m.expect(exitNotChecked, "ClusterAction on the cluster")
}
