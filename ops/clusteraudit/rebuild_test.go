package clusteraudit

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// diverged has three replicas in sync, of which broker 3 disagrees with the others.
func diverged() *Partition {
	brokers := []int32{1, 2, 3}
	return &Partition{Status: Diverged, Replicas: brokers,
		Findings: []Finding{{Broker: 3, disagreeing: [][2]int32{{1, 3}, {2, 3}}}},
		config:   topicConfig{minInSync: 2},
		assigned: assignment{inSync: brokers, order: []int32{2, 1, 3}},
		starts:   map[int32]int64{1: 0, 2: 0, 3: 0}}
}

func TestAnUnsafeRebuildIsNotPlanned(t *testing.T) {
	for want, change := range map[string]func(*Partition){
		"it has not diverged":        func(p *Partition) { p.Status = Consistent },
		"broker 1 has no replica":    func(p *Partition) { p.Replicas = []int32{2, 3} },
		"broker 1 is offline or out": func(p *Partition) { p.assigned.inSync = []int32{2, 3} },
		"it was not checked":         func(p *Partition) { p.Status = NotChecked },
		"broker 1 could not be read": func(p *Partition) { delete(p.starts, 1) },
		"a replica has left the ISR": func(p *Partition) { p.assigned.inSync = []int32{1, 3} },
		"raise -limit":               func(p *Partition) { p.Truncated = true },
		"no replica differs":         func(p *Partition) { p.Findings = nil },
	} {
		p := diverged()
		change(p)
		_, err := p.PlanRebuild(1)
		assert.ErrorContains(t, err, want)
	}
}

func TestARebuildRemovesOnlySpareReplicasAtOnce(t *testing.T) {
	for _, c := range []struct {
		source    int32
		minInSync int64
		rounds    [][]int32
		warnings  int
	}{
		{source: 1, minInSync: 2, rounds: [][]int32{{3}}},
		{source: 1, minInSync: 3, rounds: [][]int32{{3}}, warnings: 1},
		{source: 3, minInSync: 1, rounds: [][]int32{{1, 2}}, warnings: 1},
		{source: 3, minInSync: 2, rounds: [][]int32{{1}, {2}}, warnings: 1},
		{source: 3, minInSync: -1, rounds: [][]int32{{1}, {2}}, warnings: 2},
	} {
		p := diverged()
		p.config.minInSync = c.minInSync
		plan, err := p.PlanRebuild(c.source)
		require.NoError(t, err)
		assert.Equal(t, c.rounds, plan.Rounds, "%+v", c)
		assert.Len(t, plan.Warnings, c.warnings, "%+v", c)
		assert.Equal(t, []int32{2, 1, 3}, plan.Assignment)
	}
}
