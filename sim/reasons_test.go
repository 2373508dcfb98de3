package sim_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim/trace"
)

func TestTheEventsOfACommandHaveTheirOwnReasons(t *testing.T) {
	const (
		compacted = "cluster; topic t cleanup.policy=compact; producer p linger.ms=100; "
		late      = compacted + "produce p t key=a; consumer c t group=g processing=6m " +
			"auto.offset.reset=earliest"
	)
	for _, row := range []struct {
		commands string
		kind     event.Kind
		want     []why.Why
	}{
		{compacted + "produce p t records=(a=1, =2, c=3)", event.SendDone,
			[]why.Why{why.FailBesideInvalid, why.FailDefinite, why.FailBesideInvalid}},
		{compacted + "produce p t records=(=1, b=2, c=3) timestamps=(0, 2h, 0)", event.SendDone,
			[]why.Why{why.FailSeveralInvalid, why.FailSeveralInvalid, why.FailBesideInvalid}},
		{late + kip848 + "; wait 330s; commit c", event.NothingCommitted,
			[]why.Why{why.CommitWithoutPositions}},
		{late + "; wait 330s; commit c", event.Refused,
			[]why.Why{why.PollIntervalExceeded}},
		{compacted + "drop-request p; produce p t key=a", event.Faulted,
			[]why.Why{why.RequestDropPending, why.DroppedByCommand}},
		{compacted + "cluster; mirrormaker m from=1 on=2 topics=(t) group.id=g",
			event.ConfigWarning, []why.Why{why.ConfigNoGroup}},
	} {
		p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
		for command := range strings.SplitSeq(row.commands, "; ") {
			require.NoError(t, p.Do(command, trace.StepsMax), command)
		}
		var got []why.Why
		for _, step := range p.Last(0) {
			for _, e := range step.Events {
				if e.Kind == row.kind {
					got = append(got, e.Why)
				}
			}
		}
		assert.Equal(t, row.want, got, row.commands)
	}
}
