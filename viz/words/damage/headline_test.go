package damage_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/words/damage"
)

func TestAHeadlineGivesSkippedRecordsOnlyTheirOwnCause(t *testing.T) {
	w := play(t, orders+latest+"poll c1 skip; wait 2s;"+first+"restart c1; wait 9s",
		func(*world.World) {})
	require.EqualValues(t, 3, w.Counters().Skipped)
	require.Contains(t, damage.Headline(loadTexts(t), i18n.EN, w),
		skippedTwo+" The application moved consumer c1")
	require.Contains(t, damage.Headline(loadTexts(t), i18n.EN, w),
		"1 more record has a different cause.")
}

func TestAHeadlineSaysWhenRetriesHaveChangedTheirOrder(t *testing.T) {
	const start = orders + "producer app acks=1 request.timeout.ms=3000;" + first +
		"drop-response app;"
	headline := func(sends string) string {
		w := play(t, start+sends+"wait 10s", func(*world.World) {})
		require.EqualValues(t, 2, w.Counters().Duplicated)
		return damage.Headline(loadTexts(t), i18n.EN, w)
	}
	inTwoBatches := headline("send app orders records=(bob=v2); wait 1s;" +
		"send app orders records=(carol=v3);")
	require.Contains(t, inTwoBatches, "(`carol=v3`, `bob=v2`)")
	require.Contains(t, inTwoBatches, "a different order")
	require.NotContains(t, headline("send app orders records=(bob=v2, carol=v3);"),
		"a different order")
}

func TestCopiesInATruncatedLogAreNotComparedWithLaterOnes(t *testing.T) {
	w := play(t, orders+"producer app acks=1 request.timeout.ms=3000 "+
		"max.in.flight.requests.per.connection=1;"+first+
		"wait 2s; slow b2 by=20s; slow b3 by=20s; wait 2s;"+
		"drop-response app; send app orders records=(a=1, b=2, c=3); wait 8s; kill b1; wait 15s;"+
		"produce app orders records=(d=4, e=5);"+
		"drop-response app; send app orders records=(f=6); wait 10s", func(*world.World) {})
	require.EqualValues(t, 4, w.Counters().Duplicated)
	duplicates := slices.DeleteFunc(w.Damage(),
		func(d world.Damage) bool { return d.Kind != "duplicated" })
	_, cause := damage.Worst(loadTexts(t), i18n.EN, w, duplicates)
	require.Contains(t, cause, "retried")
	require.NotContains(t, cause, "a different order")
}
