package app

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

const syncedDrill = "variant drill; drill sync.group.offsets.enabled=true"

// drilled presses buttons of a drill, and lets some seconds pass after each.
func drilled(t *testing.T, values, ids string) *Session {
	s := operate(t, "variant drill; drill "+values+"; drill off; pause")
	for id := range strings.FieldsSeq(ids) {
		list := s.Status().TaskActions
		i := slices.IndexFunc(list, func(c Control) bool { return c.ID == "drill-"+id })
		perform(t, s, list[i].Line+"; wait 4s; pause")
	}
	return s
}

func pictureText(s *Session) string { return spaced(strings.Join(drawnTexts(s, 1400, 800), " ")) }

func TestTheFirstFailoverRereadsAsMuchAsALaterOne(t *testing.T) {
	rereads := func(after string) int64 {
		s := operate(t, syncedDrill+"; wait "+after+"; outage begin on=1; restart billing on=2; "+
			"wait 5s; pause")
		assert.Regexp(t, "from 0 to about 140.000 records", s.Status().Incident.Damage[0].Cause)
		return s.playhead.World().Counters().Reread
	}
	first, later := rereads("1ms"), rereads("2m")
	assert.InDelta(t, later, first, 2, "two rounds of syncing later")
	assert.LessOrEqual(t, first, int64(140))
}

func TestAReleasedLinkKeepsItsColdDrill(t *testing.T) {
	link, err := os.ReadFile("testdata/drill-26caff11.link")
	require.NoError(t, err)
	s := operate(t, "pause")
	require.NoError(t, s.OpenLink(strings.TrimSpace(string(link))))
	for _, opened := range []*Session{s, requireLinkReopens(t, s)} {
		o := opened.playhead.World().Outcome()
		assert.Equal(t, []int64{28, 10, 7}, []int64{o.Acknowledged, o.Stranded, o.Reread})
		assert.Len(t, opened.Status().TaskActions, 8)
	}
	perform(t, s, "drill rate=2000")
	assert.Greater(t, s.playhead.World().Counters().Acknowledged, int64(120), "it has warmed up")
}

func TestALoopLeadsTheCardAndIsInThePicture(t *testing.T) {
	s := drilled(t, "replication.policy.class=Identity", "b-to-a wait")
	panel := s.Status().Incident
	assert.Regexp(t, `^Records are copied in a loop: \d+.000 duplicates`, panel.Outcome.Headline)
	assert.Contains(t, panel.Damage[0].Cause, "everything retained")
	assert.Equal(t, "Stop B → A", spaced(panel.Repairs[0].Label))
	assert.Regexp(t, `, \d+.000 duplicated`, s.IncidentReport(""))
	assert.True(t, slices.ContainsFunc(s.Frame(1400, 800).Groups,
		func(g draw.Group) bool { return g.ID == "duplicates" }))
}

func TestStrandedRecordsAreExplainedBeforeFewerSkippedOnes(t *testing.T) {
	s := drilled(t, "rate=1000", "link wait site producer consumer")
	panel := s.Status().Incident
	card := panel.Outcome
	assert.Regexp(t, "^[^;]* stranded; .* skipped$", card.Headline)
	require.Equal(t, 1, card.AboveDamage)
	assert.Contains(t, card.Causes[0], "stranded in cluster A")
	assert.Equal(t, []string{"do outage end on=1"}, unfoldedLines(panel.Repairs))
	assert.Len(t, panel.Repairs, 1, "the drill's buttons replace the repairs of whole sites")
	assert.Contains(t, s.IncidentReport(""), "they arrive after newer ones")
}

func TestTheDrillAdvisesItsOwnNextButton(t *testing.T) {
	for ids, want := range map[string]string{
		"producer wait":                 "Move billing to B",
		"site":                          "Move billing to B",
		"site consumer":                 "Move shop to B",
		"link":                          "Restore the link",
		"site consumer producer b-to-a": "Bring A back",
		// MirrorMaker 2 waits a minute for A, and then exits.
		"site consumer producer b-to-a site":           "Move billing to A",
		"site consumer producer b-to-a wait wait site": "Copy B → A",
	} {
		s := drilled(t, "rate=1000", ids)
		perform(t, s, "wait 20s; pause")
		s.Study(1)
		panel := s.Status().Incident
		assert.Equal(t, want, spaced(panel.Repairs[0].Label), ids)
		for _, c := range slices.Concat(panel.Repairs, panel.Again.Choices) {
			assert.NotRegexp(t, "KIP-1279 mirror deletes|ACL|former leader", c.Text(), ids)
		}
	}
}

func TestFollowingTheAdviceLeadsHome(t *testing.T) {
	for _, values := range []string{"sync.group.offsets.enabled=true", "tool=KIP-1279",
		"replication.policy.class=Identity"} {
		for _, ids := range []string{"peak site", "link producer b-to-a"} {
			s := drilled(t, values, ids)
			var followed []string
			for s.Status().Incident.RepairsTitle != "" {
				next := s.Status().Incident.Repairs[0]
				followed = append(followed, next.Label)
				require.Less(t, len(followed), 20, "%s, %s: %v", values, ids, followed)
				perform(t, s, next.Line+"; wait 8s; pause")
				assert.NotRegexp(t, `(^|[^\d.])0 s\b`, pictureText(s))
			}
			w := s.playhead.World()
			where := []int{w.Producer("shop").Cluster, w.Member("billing").Cluster}
			assert.Equal(t, []int{0, 0}, where, "%s, %s: %v", values, ids, followed)
			assert.Zero(t, w.Outcome().Stranded, "%s, %s: %v", values, ids, followed)
			if ids == "peak site" && !strings.Contains(values, "Identity") { // which has no sync
				assert.Zero(t, w.Outcome().Skipped, "%s: %v", values, followed)
			}
		}
	}
}

func TestADarkSiteHasOneDowntimeAndNoFencing(t *testing.T) {
	s := operate(t, "variant drill; traffic shop orders every=1s peak=250ms for=20s; wait 300ms; "+
		"outage begin on=1; wait 2s; pause")
	assert.NotContains(t, fmt.Sprint(s.Status().Incident.Upcoming), "fence")
	assert.NotRegexp(t, `(^|[^\d.])0 s\b`, pictureText(s)+spaced(s.IncidentReport("")))

	perform(t, s, "wait 11s; pause")
	assert.NotContains(t, s.IncidentReport(""), "fenced")
	assert.Contains(t, spaced(s.Status().Incident.Outcome.Headline), "stopped for 13 s")
	assert.Contains(t, pictureText(s), "13 s without writes")
	assert.Contains(t, spaced(s.IncidentReport("")), "13 s of downtime")
}

func TestASingleCopyIsInView(t *testing.T) {
	card := operate(t, "kill b1; wait 20s; kill b2; wait 30s; pause").Status().Incident.Outcome
	assert.Contains(t, strings.Join(card.Causes[:card.InView], " "), "have a single copy")
}

func TestTheReportTellsWhenEachStepWasTaken(t *testing.T) {
	s := operate(t, syncedDrill+"; wait 7s; network cut 1 2; wait 2s; restart billing on=2; "+
		"wait 3s; pause")
	assert.Regexp(t, `# 4:43 .* was cut.\n# 4:45 .* was moved .*\n# 4:48 The drill ends`,
		s.IncidentReport(""))
}
