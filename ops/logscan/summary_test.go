package logscan

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/ops/pasted"
)

func TestASummaryRestoresEveryKindInEveryRole(t *testing.T) {
	restored := map[string]bool{}
	for _, kind := range pasted.Kinds() {
		for _, role := range []string{"", "[Consumer c] ", "[ReplicaFetcher 1] "} {
			for _, pattern := range kind.Patterns {
				report, err := ScanText("WARN " + role + pattern)
				require.NoError(t, err)
				for _, want := range report.Findings {
					summary := want.Summary()
					got, ok := ParseSummary(summary)
					restored[summary] = true
					require.True(t, ok, summary)
					require.Equal(t, summary, got.Summary())
					require.Equal(t, want.Kind, got.Kind, summary)
					require.Equal(t, want.Weight, got.Weight, summary)
					require.Equal(t, want.LikelyCauses(), got.LikelyCauses(), summary)
				}
			}
		}
	}
	require.Greater(t, len(restored), len(pasted.Kinds()))
}

func TestASummaryOpensAfterItsCauseBecameFirstOrItsKindHeavier(t *testing.T) {
	for _, kind := range pasted.Kinds() {
		summary := kind.Key + ",likely:" + kind.Causes[0] + ",weight:passing"
		got, ok := ParseSummary(summary)
		require.True(t, ok, summary)
		require.Equal(t, kind.Causes[0], got.LikelyCauses()[0], summary)
		require.Equal(t, max(kind.Weight, pasted.Passing), got.Weight, summary)
	}
}

func TestADetailThatWouldEraseAnEarlierFieldIsRefused(t *testing.T) {
	got, ok := ParseSummary("unreachable,detail:bootstrap,weight:loss")
	require.True(t, ok)
	require.Equal(t, pasted.Loss, got.Weight)

	_, ok = ParseSummary("unreachable,weight:loss,detail:bootstrap")
	require.False(t, ok)
}

func TestWhichSummariesAreRefused(t *testing.T) {
	for _, fields := range []string{"x", ",detail:at-start", ",proven:x", ",likely:x",
		",weight:usual",
		",proven:network,proven:network"} {
		_, ok := ParseSummary("unreachable" + fields)
		require.False(t, ok, fields)
	}
}
