package app

import (
	"math/rand/v2"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

var drillTools = []string{"MirrorMaker2", "KIP-1279"}

// pressInDrill presses buttons that the picture draws, and watches for a while after each.
func pressInDrill(t testing.TB, s *Session, ids string) {
	perform(t, s, "drill off")
	for id := range strings.FieldsSeq(ids) {
		list := s.Status().TaskActions
		i := slices.IndexFunc(list, func(c Control) bool { return c.ID == "drill-"+id })
		require.GreaterOrEqual(t, i, 0, id)
		require.True(t, slices.ContainsFunc(s.Frame(1100, 620).Hits,
			func(h draw.Hit) bool { return h.Line == list[i].Line }), id)
		perform(t, s, list[i].Line+"; 4s")
	}
}

var thereAndBack = map[string]string{
	"MirrorMaker2": "peak site consumer producer site b-to-a wait wait consumer producer",
	"KIP-1279": "peak site a-to-b consumer producer site b-to-a wait " +
		"producer b-to-a consumer a-to-b",
}

func TestADrillGoesThereAndBackInTwelvePresses(t *testing.T) {
	for tool, presses := range thereAndBack {
		require.LessOrEqual(t, len(strings.Fields(presses)), 12)
		s := operate(t, "variant drill; drill tool="+tool+" sync.group.offsets.enabled=true; play")
		pressInDrill(t, s, presses)
		perform(t, s, "10s; pause")
		w := s.playhead.World()
		moves := w.Switchovers()
		require.Len(t, moves, 2, tool)
		assert.Equal(t, []int{1, 0}, []int{moves[0].To, moves[1].To})
		assert.Positive(t, moves[0].Missing, tool)
		assert.Zero(t, w.AtRisk(1).Records, tool)
		assert.LessOrEqual(t, w.AtRisk(0).Records, int64(1), "%s: B is a standby again", tool)
		assert.Empty(t, w.MemberWait(w.Member("billing")), tool)
		assert.Zero(t, w.Counters().Skipped, tool)
		report := s.IncidentReport("")
		assert.Regexp(t, `From A to B: [\d.]+.s of downtime, with \d+.?000 records`, report)
		assert.Equal(t, report, requireLinkReopens(t, s).IncidentReport(""))
	}
}

func TestTheReportHasMirrorMakersUnscaledConfig(t *testing.T) {
	s := operate(t, "variant drill; drill offset.lag.max=5000; play")
	pressInDrill(t, s, "b-to-a")
	assert.EqualValues(t, 5, s.playhead.World().Maker("b-to-a").Worker.Config.OffsetLagMax)
	assert.Regexp(t, `(?s)B->A.enabled=true.* offset.lag.max=5000\n`, s.IncidentReport(""))
}

func TestTheWorkloadsFormRefusesRestartsAndUndoes(t *testing.T) {
	s := operate(t, "pause")
	assert.ErrorContains(t, s.Do("drill"), "no drill here")
	perform(t, s, "variant drill")
	assert.Nil(t, s.Status().Form)
	perform(t, s, s.Status().Topic.Line+"; lang ru")
	assert.Error(t, s.Do("drill rate=(0)"))
	assert.Contains(t, s.Status().Form.Problem, "от 1 до")
	perform(t, s, "lang en; drill rate=(100 000) bandwidth=(1 Gbit/s)")
	assert.Regexp(t, `about 5.[56]00.000 records, the last 14.s`, s.Status().Caption)
	requireLinkReopens(t, s)
	perform(t, s, "undo")
	assert.EqualValues(t, 1000, s.playhead.World().Link.Scale)
	assert.Error(t, s.OpenLink("#lesson=sandbox&variant=drill&set.workload=rate%3A0"))
}

func TestADrillStartsAtTheEndsOfItsRanges(t *testing.T) {
	for _, values := range []string{"rate=1 record=10 bandwidth=1TB peak=100",
		"rate=4999999 record=10MB bandwidth=1GB peak=2000 peak-length=1d",
		"sync.group.offsets.enabled=true emit.checkpoints.interval.seconds=86400"} {
		s := operate(t, "variant drill; drill "+values+"; play")
		assert.Empty(t, s.Status().Form.Problem, values)
		pressInDrill(t, s, "peak site producer")
		assert.Equal(t, 1, s.playhead.World().WritingSite(), values)
	}
}

func TestNoOrderOfADrillStrandsRecordsUnderAGreenCard(t *testing.T) {
	starts := []string{"tool=KIP-1279", "tool=MirrorMaker2", "replication.policy.class=Identity"}
	ids := strings.Fields("peak wait link site producer consumer a-to-b b-to-a")
	stranded := 0
	for seed := range 24 {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		history := "variant drill; drill " + starts[seed%len(starts)] + "; play"
		s := operate(t, history)
		for range 8 {
			id := ids[random.IntN(len(ids))]
			history += " " + id
			pressInDrill(t, s, id)
			w := s.playhead.World()
			if left := w.AtRisk(1 - w.Member("billing").Cluster); left.Span.MS() > 12_000 {
				stranded++
				require.NotEqual(t, "good", s.Status().Incident.Outcome.Tone, history)
			}
		}
		requireLinkReopens(t, s)
	}
	assert.Greater(t, stranded, 20, "too few orders leave records behind")
}

func TestADrillsButtonsFollowARenamedCast(t *testing.T) {
	for tool, presses := range thereAndBack {
		s := operate(t, "pause")
		require.NoError(t, s.OpenLink("#lesson=sandbox&variant=drill&set.rename="+
			url.QueryEscape("shop=till,billing=audit,orders=sales")))
		perform(t, s, "drill tool="+tool+"; play")
		pressInDrill(t, s, presses)
		assert.Len(t, s.playhead.World().Switchovers(), 2, tool)
		report, _, _ := strings.Cut(s.IncidentReport(""), "#lesson=") // the link has both names
		assert.Regexp(t, "Topic `sales`", report)
		assert.NotRegexp(t, "shop|billing|orders", report)
	}
}

func TestASiteThatIsCutOffKeepsTakingOrders(t *testing.T) {
	for _, tool := range drillTools {
		s := operate(t, "variant drill; drill tool="+tool+"; play")
		pressInDrill(t, s, "link a-to-b consumer wait producer")
		w := s.playhead.World()
		assert.False(t, w.IsDark(0), tool)
		require.Len(t, w.Switchovers(), 1, tool)
		assert.InDelta(t, 60+4*4, w.Switchovers()[0].Missing, 1, tool) // one a second
		assert.NotEqual(t, "good", s.Status().Incident.Outcome.Tone, tool)
	}
}

func TestTheAddMenuHasMirrorMaker(t *testing.T) {
	s := operate(t, "add mirrormaker; wait 20s; restart shop on=2; wait 10s")
	copied := s.playhead.World().Mirroring()[0]
	assert.True(t, copied.MirrorMaker)
	assert.Zero(t, copied.OnlyInSource)
	assert.Positive(t, copied.OnlyInTarget)
}

// BenchmarkDrillFrame plays the default sandbox and the drills, each after an incident.
func BenchmarkDrillFrame(b *testing.B) {
	play := func(b *testing.B, s *Session) {
		for b.Loop() {
			s.Tick(time.Second / 60)
			s.Frame(1100, 620)
			s.Status()
		}
	}
	b.Run("defaults", func(b *testing.B) { play(b, operate(b, "kill b1; 1m; start b1; 1m")) })
	for _, tool := range drillTools {
		b.Run(tool, func(b *testing.B) {
			s := operate(b, "variant drill; drill tool="+tool+"; play")
			pressInDrill(b, s, thereAndBack[tool])
			play(b, s)
		})
	}
}

// BenchmarkDrillAnswer takes a new rate: it sets the drill up, estimates and draws.
func BenchmarkDrillAnswer(b *testing.B) {
	s := operate(b, "variant drill; drill bandwidth=1Gbit")
	for rate := 100_000; b.Loop(); rate++ {
		perform(b, s, "drill rate="+itoa(rate))
		s.Frame(1100, 620)
		s.Status()
	}
}
