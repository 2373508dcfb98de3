//go:build full

package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/words/incident"
)

func listed(s *Session) (lines []string) {
	for _, e := range s.Status().Incident.Entries {
		lines = append(lines, e.Time+" "+strings.ReplaceAll(e.Text, "\u00a0", " "))
	}
	return lines
}

func entryAbout(t *testing.T, s *Session, words string) incident.Entry {
	entries := s.Status().Incident.Entries
	i := slices.IndexFunc(entries,
		func(e incident.Entry) bool { return strings.Contains(e.Text, words) })
	require.GreaterOrEqual(t, i, 0, "%q in %q", words, listed(s))
	return entries[i]
}

func TestKilledLeaderIsExplained(t *testing.T) {
	s := operate(t, "kill b1; 1s")
	next := s.Status().Incident.Upcoming
	require.Len(t, next, 1)
	assert.Equal(t, "In 7\u00a0s broker 1 is fenced (`broker.session.timeout.ms`).", next[0].Text)

	perform(t, s, next[0].Line)
	assert.Equal(t, []string{
		"0:18 Broker 1 crashed.",
		"0:25 Broker 1 was fenced: no heartbeat came for 9 s (`broker.session.timeout.ms`).",
		"0:25 Broker 1 left the ISR of `orders-0`, `orders-1` and `orders-2`: " +
			"2 replicas are in sync.",
		"0:25 Broker 2 became the leader of `orders-0`.",
	}, listed(s))
	assert.Equal(t, "Broker 2 became the leader of `orders-0`.", s.Status().Caption)

	perform(t, s, entryAbout(t, s, "became the leader").Why.Line+"; 2s")
	assert.True(t, s.Status().Playing, "asking does not stop the clock")
	assert.Contains(t, entryAbout(t, s, "became the leader").Why.Reasons, "Command: `kill b1`")
}

func TestRepeatedRejectionsAreOneEntry(t *testing.T) {
	s := operate(t, "alter orders min.insync.replicas=3; stop b3; 60s")
	rejections := slices.DeleteFunc(listed(s), func(line string) bool {
		return !strings.Contains(line, "Broker 2 rejected a write to `orders-1`: "+
			"the ISR has 2 replicas and `min.insync.replicas` is 3.")
	})
	assert.Len(t, rejections, 1, listed(s))
}

// cardOf is what the outcome's card shows unfolded: its headline and its first cause.
func cardOf(s *Session) string {
	card := s.Status().Incident.Outcome
	return card.Headline + ". " + strings.Join(card.Causes[:min(len(card.Causes), 1)], "")
}

func TestTheCardStaysWithAnOutageAndTheCaptionDoesNotRepeatIt(t *testing.T) {
	s := operate(t, "alter orders min.insync.replicas=3; stop b1; wait 20s; crash billing-1; 1s")
	assert.Equal(t, "Consumer `billing-1` crashed.", s.Status().Caption)
	perform(t, s, "wait 3m")
	assert.Contains(t, cardOf(s), "fewer in-sync replicas than `min.insync.replicas=3`")
	assert.Contains(t, cardOf(s), "so far")
	assert.NotContains(t, s.Status().Caption, s.Status().Incident.Outcome.Headline)
	perform(t, s, "start b1; wait 10s")
	assert.NotContains(t, cardOf(s), "so far")
}

func TestCaptionCountsAllDamageOfItsKind(t *testing.T) {
	s := operate(t, "variant challenge-loss; cut b1 ctl; cut b1 b2; cut b1 b3; wait 30s")
	require.Greater(t, len(s.playhead.World().Damage()), 1, "before and after the election")
	require.Len(t, s.Status().Incident.Damage, 1)
	lost := itoa(int(s.playhead.World().Counters().Lost))
	assert.Regexp(t, "^"+lost+" acknowledged records .*`acks=1`: the old leader",
		s.Status().Caption)
}

func TestEntryRewindsIntoFoldedTime(t *testing.T) {
	s := operate(t, "kill b1; wait 5m; start b1; wait 5m")
	list, end := listed(s), s.playhead.World().Hash()

	perform(t, s, entryAbout(t, s, "was fenced").Line)
	assert.Equal(t, "0:25", incident.Clock(s.playhead.World().Now))
	assert.Equal(t, list, listed(s))
	assert.False(t, entryAbout(t, s, "was fenced").Later)
	assert.True(t, entryAbout(t, s, "was started").Later)
	assert.Equal(t, list[:4], listed(requireLinkReopens(t, s))[:4])

	perform(t, s, "end")
	assert.Equal(t, end, s.playhead.World().Hash())
}

func TestSkipReachesWhatWasAnnounced(t *testing.T) {
	for _, c := range []struct{ moves, announced, happened string }{
		{"crash billing-1; 1s", "is removed from its group", "was removed from group `billing`"},
		{"poll billing-1 hang; 1s", "leaves its group", "did not call `poll` for"},
		{"variant producer; traffic checkout orders stop; restart shop acks=1; cut b1 b3; 4s",
			"can be removed from the ISR", "left the ISR of `orders-0` after lagging"},
		{"variant challenge-duplicate; drop-response shop; 3s", "stops waiting", "got no response"},
		{"variant challenge-lso; txn bank begin; send bank orders; 8s", "times out", "is aborting"},
	} {
		s := operate(t, c.moves)
		next := s.Status().Incident.Upcoming
		require.NotEmpty(t, next, c.moves)
		require.Contains(t, next[0].Text, c.announced)
		perform(t, s, next[0].Line)
		entryAbout(t, s, c.happened)
	}
	assert.ErrorContains(t, operate(t, "1s").Do("skip"), "Nothing is waiting")
}

func TestChartsShowTheStall(t *testing.T) {
	s := operate(t, "variant challenge-loss; 10s; kill b1; 20s")
	p, values := s.Status().Incident, map[string][]int64{}
	require.Len(t, p.Marks, 1)
	for _, c := range p.Charts {
		values[c.ID] = c.Values[p.Marks[0]-3:]
	}
	assert.Equal(t, []int64{1, 1, 1}, values["acks"][:3])
	assert.Equal(t, []int64{0, 0, 0, 0, 0}, values["acks"][4:9], "nobody leads")
	assert.Greater(t, slices.Max(values["latency"]), int64(6000), "records waited for the election")
	assert.Equal(t, int64(3), values["isr"][0])
	assert.Equal(t, int64(2), values["isr"][len(values["isr"])-1])

	var acknowledged int64
	for _, n := range p.Charts[0].Values {
		acknowledged += max(n, 0)
	}
	assert.InDelta(t, s.playhead.World().Counters().Acknowledged, acknowledged, 1)
}

func TestListIsBounded(t *testing.T) {
	// With one partition there are no ISR joins to fold, and the list is full.
	for variant, full := range map[string]bool{"challenge-loss": true, "defaults": false} {
		s := operate(t, "variant "+variant+strings.Repeat("; stop b3; 5s; start b3; 5s", 40))
		p := s.Status().Incident
		assert.LessOrEqual(t, len(p.Entries), incident.EntriesMax)
		assert.Equal(t, full, len(p.Entries) == incident.EntriesMax, variant)
		assert.NotEmpty(t, p.Omitted)
		assert.Equal(t, listed(s), listed(requireLinkReopens(t, s)))
	}
}

func TestReportHasConfigsTimelineDamageAndLink(t *testing.T) {
	s := operate(t, "variant challenge-loss; cut b1 b2; cut b1 b3; "+
		`send shop orders key="<b>*x*`+"`"+`" value="[a](b)"; 3s; kill b1; 15s; pause`)
	report := s.IncidentReport("https://example.org/en/sandbox/")
	for _, part := range []string{"## Outcome\n\n- 4 records lost", "were lost",
		"- 0:21 Action: Broker 1 crashed.", "Producer `shop`: `acks=1`", "`min.insync.replicas=1`",
		"(<https://example.org/en/sandbox/" + s.Link() + ">)"} {
		assert.Contains(t, report, part)
	}
	for i, part := range strings.Split(report, "`") {
		if i%2 == 0 {
			assert.NotRegexp(t, `(^|[^\\])(<b>|\*x|\[a\])`, part, "users' text stays text")
		}
	}
}
