package main

import (
	"maps"
	"slices"

	"highwater/core/payload"
	"highwater/ops/clusteraudit"
	"highwater/ops/compare"
)

// auditResult is the source of both the text and the JSON, so hidden values can reach neither.
type auditResult struct {
	Schema         int                     `json:"schema"`
	Consistent     int                     `json:"consistent"`
	Diverged       int                     `json:"diverged"`
	NotChecked     int                     `json:"notChecked"`
	Interrupted    bool                    `json:"interrupted"`
	EstimatedBytes int64                   `json:"estimatedBytes"`
	BytesRead      int64                   `json:"bytesRead"`
	ThrottledMs    int64                   `json:"throttledMs"`
	Warnings       []string                `json:"warnings"`
	Exposure       []clusteraudit.Exposure `json:"exposure"`
	Partitions     []auditPartition        `json:"partitions"`
	Repair         []string                `json:"repair"`
	Unmatched      []string                `json:"unmatched"`
	Plan           *auditPlan              `json:"plan,omitempty"`
}

type auditPartition struct {
	Topic           string                  `json:"topic"`
	Partition       int32                   `json:"partition"`
	Status          clusteraudit.Status     `json:"status"`
	Leader          int32                   `json:"leader"`
	LeaderSuspected bool                    `json:"leaderSuspected"`
	Replicas        []int32                 `json:"replicas"`
	From            int64                   `json:"from"`
	To              int64                   `json:"to"`
	Scans           int                     `json:"scans"`
	Findings        []auditFinding          `json:"findings"`
	Rebuild         []int32                 `json:"rebuild"`
	Truncated       bool                    `json:"truncated"`
	Problems        []*clusteraudit.Problem `json:"problems"`
	Notes           []string                `json:"notes"`
	Saved           []string                `json:"saved"`
	Agreeing        []int32                 `json:"agreeing"`
}

type auditFinding struct {
	Kind        string         `json:"kind"`
	Broker      int32          `json:"broker"`
	Ambiguous   bool           `json:"ambiguous"`
	Unconfirmed bool           `json:"unconfirmed"`
	Overwritten bool           `json:"overwritten"`
	WrongIndex  bool           `json:"wrongIndex"`
	Offset      int64          `json:"offset"`
	Producer    int64          `json:"producer"`
	Key         jsonBytes      `json:"key"`
	DecodedKey  string         `json:"decodedKey,omitempty"`
	Returns     []auditReading `json:"returns"`
	Link        string         `json:"link"`

	Alternatives []auditAlternative `json:"alternatives"`
}

type auditAlternative struct {
	Kind   string `json:"kind"`
	Broker int32  `json:"broker"`
}

type auditReading struct {
	Broker int32     `json:"broker"`
	Offset int64     `json:"offset"`
	Size   int       `json:"size"`
	Value  jsonBytes `json:"value,omitzero"`
}

// nonNil makes an empty list print as [] instead of null.
func nonNil[T any](list []T) []T { return append([]T{}, list...) }

func newAuditResult(r *clusteraudit.Report, done clusteraudit.Progress, flags auditFlags,
) *auditResult {
	result := &auditResult{Schema: jsonSchema, Consistent: r.Count(clusteraudit.Consistent),
		Diverged: r.Count(clusteraudit.Diverged), NotChecked: r.Count(clusteraudit.NotChecked),
		EstimatedBytes: r.EstimatedBytes, BytesRead: done.Bytes, ThrottledMs: done.ThrottledMs,
		Warnings: nonNil(r.Warnings), Exposure: nonNil(r.Exposure), Repair: []string{},
		Unmatched: nonNil(r.Unmatched)}
	if len(flags.sources) > 0 {
		result.Plan = newAuditPlan(r, flags)
	}
	if result.Diverged > 0 {
		result.Repair = auditRepair(r, result.Plan != nil && len(result.Plan.Steps) > 0)
	}
	for _, p := range r.Partitions {
		findings := []auditFinding{}
		for _, f := range p.Findings {
			findings = append(findings, newAuditFinding(p.Topic, f, flags.values))
		}
		result.Partitions = append(result.Partitions, auditPartition{Topic: p.Topic,
			Partition: p.Index, Status: p.Status, Leader: p.Leader, Replicas: nonNil(p.Replicas),
			LeaderSuspected: p.LeaderSuspected(), From: p.From, To: p.To, Scans: p.Scans,
			Findings: findings, Truncated: p.Truncated, Problems: nonNil(p.Problems),
			Notes: nonNil(p.Notes), Saved: nonNil(p.Saved), Rebuild: nonNil(p.Rebuild()),
			Agreeing: nonNil(p.Agreeing)})
	}
	return result
}

func newAuditFinding(topic string, f clusteraudit.Finding, values bool) auditFinding {
	lesson := f.Kind.String()
	if f.Kind == compare.RecordMissing || f.Kind == compare.OtherRecord {
		lesson = "unclean-election"
	}
	out := auditFinding{Kind: f.Kind.String(), Broker: f.Broker, Ambiguous: f.Ambiguous,
		Offset: f.Offset, Producer: f.Producer, Key: f.Key, Link: "en/" + lesson + "/",
		Unconfirmed: f.Unconfirmed, Overwritten: f.Overwritten, WrongIndex: f.WrongIndex,
		Alternatives: []auditAlternative{}}
	for _, broker := range slices.Sorted(maps.Keys(f.Alternatives)) {
		out.Alternatives = append(out.Alternatives,
			auditAlternative{f.Alternatives[broker].String(), broker})
	}
	if decoder := payload.For(topic); decoder != nil && f.Key != nil {
		if key, _, err := decoder.Decode(f.Key, nil); err == nil && key != nil {
			out.DecodedKey = key.String()
		}
	}
	for _, broker := range slices.Sorted(maps.Keys(f.Returns)) {
		got := f.Returns[broker]
		reading := auditReading{Broker: broker, Offset: got.Offset, Size: got.Size}
		if got.Gone() {
			reading.Size = -1
		} else if values {
			reading.Value = got.Value
		}
		out.Returns = append(out.Returns, reading)
	}
	return out
}
