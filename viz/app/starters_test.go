//go:build full

package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// panelText is all that the "What happened" panel says of the damage and the events.
func panelText(s *Session) string {
	var texts []string
	for _, d := range s.Status().Incident.Damage {
		texts = append(texts, "damage:"+d.Kind)
	}
	for _, e := range s.Status().Incident.Entries {
		texts = append(texts, e.Text)
	}
	return strings.ReplaceAll(strings.Join(texts, "\n"), "\u00a0", " ")
}

// consequences match what the panel shows right after the click.
var consequences = map[string]string{
	"kill-leader":              "Broker 2 became the leader",
	"kill-broker":              "Broker 2 (of cluster A )?became the leader",
	"lose-writes":              "damage:lost",
	"min-isr":                  "rejected a write .* `min.insync.replicas` is 2",
	"lose-two-zones":           "rejected a write .* `min.insync.replicas` is 2",
	"lose-zone":                "Broker 3 became the leader",
	"outlast-retention":        "Broker 3 restarted its log",
	"miss-delete":              "damage:resurrected",
	"return-late":              "damage:resurrected",
	"return-early":             "Broker 3 joined the ISR",
	"lose-response":            "damage:duplicated",
	"lose-idempotent-response": "did not write it again",
	"cut-mirror":               "was cut",
	"fail-over":                "damage:lost",
	"crash-consumer":           "no heartbeat came for 45 s",
	"close-consumer":           "`billing-[23]` was assigned .*`orders-0`",
	"resume-early":             "`billing-1` was assigned",
	"resume-late":              "damage:skipped",
}

func TestEveryPresetOffersThreeIncidents(t *testing.T) {
	s := operate(t, "pause")
	for _, v := range s.run().Lesson.Variants {
		perform(t, s, "variant "+v.ID+"; 1300ms")
		starters := s.Status().Incident.Starters
		if v.Challenge || s.drill() != nil { // a drill has its buttons instead
			assert.Empty(t, starters, v.ID)
			continue
		}
		require.Len(t, starters, 3, v.ID)
		before := s.playhead.World().Hash()
		for _, starter := range starters {
			perform(t, s, starter.Line)
			require.Contains(t, consequences, starter.ID)
			assert.Regexp(t, consequences[starter.ID], panelText(s), "%s in %s", starter.ID, v.ID)
			assert.True(t, s.Status().Playing)
			assert.Empty(t, s.Status().Incident.Starters)
			requireLinkReopens(t, s)
			perform(t, s, "1s; undo")
			assert.Equal(t, before, s.playhead.World().Hash())
			assert.Equal(t, starters, s.Status().Incident.Starters)
		}
	}
}

func TestFirstIncidentsShowAtAnyMoment(t *testing.T) {
	for _, delay := range []string{"0s", "450ms", "4800ms", "wait 1m"} {
		s := operate(t, delay)
		for _, starter := range s.starters() {
			perform(t, s, starter.Line)
			assert.Regexp(t, consequences[starter.ID], panelText(s), "%s, %s", starter.ID, delay)
			perform(t, s, "undo")
		}
	}
}

func TestIncidentIsAllOrNothing(t *testing.T) {
	s := operate(t, "kill b3; 1s; pause")
	link := s.Link()
	assert.ErrorContains(t, s.Do("incident unknown"), "no incident of that name")
	assert.Error(t, s.Do("incident min-isr"), "its third command stops broker 3")
	assert.Equal(t, link, s.Link())

	perform(t, s, "lesson segments")
	assert.ErrorContains(t, s.Do("incident kill-leader"), "no incident of that name")
}

func TestIncidentAfterARewindIntoTheScene(t *testing.T) {
	s := operate(t, "begin; incident lose-writes")
	assert.Positive(t, s.playhead.World().Counters().Lost)
}

func TestScenariosAreOneListByTheme(t *testing.T) {
	s := operate(t, "menu * scenarios")
	menu := s.Status().Menu
	var missing []string
	for _, v := range s.run().Lesson.Variants {
		if !slices.ContainsFunc(menu.Items, func(item MenuItem) bool { return item.ID == v.ID }) {
			missing = append(missing, v.ID)
		}
	}
	assert.Equal(t, []string{"defaults", "storage", "producer", "compaction-bug", "mirroring",
		"zones", "restart-eager", "restart-cooperative", "restart-consumer", "offset-expiry"},
		missing)
	assert.Equal(t, MenuItem{ID: "0", Label: "Prepared clusters"}, menu.Items[1])

	for _, key := range []string{"ArrowDown", "ArrowUp", "ArrowDown", "ArrowDown", "Enter"} {
		s.Key(key)
	}
	assert.Equal(t, "challenge-loss", s.run().Variant, "the arrows pass over the heading")
}

func TestTimeMenuStaysOpenForSteps(t *testing.T) {
	s := operate(t, "2s; menu * time")
	start := s.playhead.World().Now
	perform(t, s, "step; 1s; step; 1s; step; 1s; back; 1s")
	assert.EqualValues(t, 200, s.playhead.World().Now.MS()-start.MS())
	require.NotNil(t, s.Status().Menu)
	perform(t, s, "speed 4")
	assert.Nil(t, s.Status().Menu)
	assert.Equal(t, "Wait 4×", s.Status().ActionBar[1].Label)
}
