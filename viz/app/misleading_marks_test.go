package app

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

func linkedLabels(t *testing.T, lesson, keys string, width float32) []string {
	s := builtinLesson(t, lesson)
	require.NoError(t, s.OpenLink("#ui=bare&lang=en&"+keys))
	return labelsOf(figureFrame(s, width))
}

// openCutover stops a mirror 5 s after the last write. The copy of that write takes 12 s, and that
// of the last commit much longer.
func openCutover(t *testing.T) *Session {
	return atTheEnd(t, "mirror", `param patience is=5s values=(1s, 5s, 20s, 40s, 1m) unit=time
en: Wait

cluster brokers=3 latency=1ms version=2.6
cluster brokers=3 latency=1ms mirror.version=1
topic orders replicas=3
producer shop linger.ms=0
consumer billing orders group=billing auto.offset.reset=earliest group.protocol=classic
mirror a-to-b start from=1 on=2 topics=(orders)
produce shop orders count=4 key=#%d value=placed every=1s
clock 65s
bandwidth 492
produce shop orders count=6 first=5 key=#%d value=placed every=20ms
wait 100ms
crash shop
wait $patience

say at=waited subject=(all) show=(tiles) time=(cutover, mirroring, offset-sync)
en: The operator waits.

mirror a-to-b stop topics=(orders)
wait 1s
restart billing on=2
wait 5s

outcome cutover given=(sites.only-a=0, sites.reread=0) tone=good
en: No loss

outcome cutover given=(sites.reread>0) tone=warn
en: Billed twice

outcome cutover given=(sites.only-a>0) tone=bad
en: Orders missing`, "outcome=cutover slider=patience")
}

func TestAWaitThatEndsBeforeWhatItWaitsForIsTooEarly(t *testing.T) {
	s := openCutover(t)
	require.NoError(t, s.OpenLink("#ui=bare&control=patience"))
	labels := labelsOf(figureFrame(s, phoneFigure))
	assert.Contains(t, labels, "too early")
	assert.NotContains(t, labels, "too late")
	assert.Contains(t, linkedLabels(t, "deleted-comes-back", "scene=key-returns&at=back",
		phoneFigure), "too late")
}

func TestASlowFollowerIsNamedOnceThoughItLeadsATopicOffStage(t *testing.T) {
	labels := linkedLabels(t, "leader-change", "scene=early-ok&at=answered", 720)
	assert.Len(t, slices.DeleteFunc(labels, func(label string) bool { return label != "slow" }), 2)
}

func TestWithAcksAllNoFrameClaimsAnEarlyOK(t *testing.T) {
	s := builtinLesson(t, "leader-change")
	require.NoError(t, s.OpenLink("#ui=bare&lang=en&scene=early-ok&set.acks=all"+
		"&control=none")) // the other card has its own result
	var shown []string
	do(t, s, "motion full")
	for require.NoError(t, s.Do("play")); !s.Idle(); s.Tick(100 * time.Millisecond) {
		shown = append(shown, labelsOf(figureFrame(s, 720))...)
	}
	told := strings.Join(shown, " ")
	assert.Contains(t, told, "Payment safe")
	assert.NotContains(t, told, "had an OK")
	assert.NotContains(t, told, "With only one copy")
}

func TestAStopAbortsTheOpenTransactionOnlyInTheCopy(t *testing.T) {
	s := bareScene(t, "lesson=failover&variant=article&scene=five-steps")
	hatched := func(stop string) int {
		do(t, s, "seek stop="+stop)
		return len(slices.DeleteFunc(slices.Clone(figureFrame(s, wideFigure).Ops),
			func(op draw.Op) bool { return op.Kind != draw.KindHatch }))
	}
	assert.Equal(t, 4, hatched("step-3"), "two records in each site")
	assert.Equal(t, 2, hatched("step-4"))
}

func TestARemoteReadBringsItsConsumerEveryRecordOrNone(t *testing.T) {
	for latency, copies := range map[string]int{"100ms": 2, "1s": 1} {
		keys := "scene=remote-read&at=fetched&set.latency=" + latency
		values := slices.DeleteFunc(linkedLabels(t, "tiers", keys, phoneFigure),
			func(label string) bool { return label != "paid" && label != "sent" })
		assert.Len(t, values, 5*copies, "five records, with a latency of %s", latency)
	}
}
