package answer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/api"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/words/incident"
)

type (
	outcome = world.Outcome
	counts  = world.MirrorCounts
)

// played runs commands that semicolons separate, and has no table.
func played(t *testing.T, commands string) Run {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for text := range strings.SplitSeq(commands, "; ") {
		require.NoError(t, p.Do(text, trace.StepsMax), text)
	}
	return OfWorld(texts, i18n.EN, p.World())
}

// sites is a mirror from A to B.
func sites(m world.Mirroring) []world.Mirroring {
	m.Target = 1
	return []world.Mirroring{m}
}

// Each row has a pattern for the headline and the causes in view, with "|" between them.
func TestWhatACardPutsInView(t *testing.T) {
	first := []api.TP{{}}
	stalled := world.Stall{Length: api.Minute, Open: true, Partitions: first}
	run := played(t, "cluster; topic t; bandwidth 0 scale=10")
	for _, c := range []struct {
		rule string
		o    outcome
		want string
	}{
		{"a loss leads what goes on", outcome{Lost: 1, Duplicated: 1, Writes: stalled},
			`^10 records lost; writes stopped[^|]*\|Writes of`},
		{"skipped before as many stranded", outcome{Skipped: 1, Unread: 1, Stranded: 2},
			`^20 records sk`},
		{"but not before more", outcome{Skipped: 1, Stranded: 2}, `^20 ack.*; 10 records skipped`},
		{"failures stand beside their stall", outcome{Writes: stalled, Reads: stalled, Failed: 1},
			`^Writes stopped.*; 10 sends failed\|[^|]*$`},
		{"a stall leads failures", outcome{Reads: stalled, Failed: 1}, `^Reads stopped`},
		{"a loop stands second", outcome{Lost: 1, Duplicated: 1, Writes: stalled,
			Mirroring: sites(world.Mirroring{Loops: true})},
			`^10 records lost; records are copied in a loop`},
		{"duplicates are no loss", outcome{Duplicated: 1}, `^10 duplicates; nothing was lost$`},
		{"stranded records may be", outcome{Stranded: 1}, `stranded$`},
		{"a harm without damage has its cause in view", outcome{Dropped: 1},
			`\|A producer’s process`},
		{"a failover's offer says what is uncopied", outcome{Unmirrored: world.Backlog{Records: 1},
			Mirroring: sites(world.Mirroring{CanFailOver: true,
				MirrorCounts: counts{OnlyInSource: 1}})},
			`^[^|]*\|The source[^|]*$`},
		{"a single copy is never folded", outcome{Writes: stalled, Fragile: first,
			SingleCopy: first},
			`\|Writes of[^|]*\|Only the leader[^|]*$`},
		{"a risk may be all", outcome{Fragile: first}, `\|No in-sync replica is left`},
		{"an uncounted group is no harmless outcome",
			outcome{Mirroring: sites(world.Mirroring{Uncounted: []string{"g"}})},
			`^A group does not read[^;]*\|`},
		{"a whole standby", outcome{Writes: stalled,
			Mirroring: sites(world.Mirroring{CanFailOver: true})},
			`no loss at this point\|.*has all its records.$`},
		{"one that is behind", outcome{Writes: stalled,
			Mirroring: sites(world.Mirroring{CanFailOver: true,
				MirrorCounts: counts{OnlyInSource: 1}})}, `so far\|.*lacks 10 records.$`},
		{"lag beside the target's own records is no divergence",
			outcome{Mirroring: sites(world.Mirroring{
				MirrorCounts: counts{OnlyInSource: 1, OnlyInTarget: 2}})},
			`\|20 records are only in cluster B.$`},
		{"after a stop it is", outcome{Mirroring: sites(world.Mirroring{Stopped: true,
			MirrorCounts: counts{OnlyInSource: 1, OnlyInTarget: 2}})},
			`\|.*10 records are only in A, and 20`},
		{"or once it is stranded",
			outcome{Mirroring: sites(world.Mirroring{MirrorCounts: counts{OnlyInSource: 1,
				OnlyInTarget: 2, StrandedInSource: 1, StrandedInTarget: 1}})},
			`only in cluster B. Nothing copies records from B back to A.$`},
		{"a clean stop has no cause", outcome{Mirroring: sites(world.Mirroring{Stopped: true})},
			`^[^|]*$`},
	} {
		card := run.summary(c.o).Card
		shown := append([]string{card.Headline}, card.Causes[:card.InView]...)
		assert.Regexp(t, c.want, strings.ReplaceAll(strings.Join(shown, "|"), "\u00a0", " "),
			c.rule)
		assert.Contains(t, card.Totals, "stands for 10 real ones", c.rule)
	}
}

func TestAReportPutsAGraverCauseAboveTheDamage(t *testing.T) {
	run := played(t,
		"cluster brokers=1; topic t; producer p; produce p t count=5; cluster brokers=1; "+
			"mirrormaker mm from=1 on=2 topics=(t); wait 5s; crash mm; restart mm; wait 3s")
	for want, o := range map[string]world.Outcome{
		`(?s)buffer.*the damage.*\n- an item\n.*sh\nscript\n`: {Dropped: 1, Duplicated: 5},
		`(?s)the damage.*send failed, the latest`:             {Duplicated: 5, Failed: 1},
	} {
		panel := incident.Panel{Outcome: run.summary(o).Card,
			Damage: []incident.Damage{{Text: "the damage"}}}
		report := run.incident().Report("", &panel, "", incident.Section{Title: "empty"},
			incident.Section{Title: "report.outcome", Items: []string{"an item"},
				Script: []string{"script"}})
		assert.Regexp(t, want, report)
		assert.NotRegexp(t, "empty|real ones", report)
	}
}

func TestAStallNamesItsClientIfAnotherCanGoOn(t *testing.T) {
	run := played(t, "cluster brokers=3; topic t replicas=3; producer cut-off; producer other; "+
		"consumer c t group=hung; consumer d t group=well; produce cut-off t count=1; wait 5s; "+
		"cut cut-off b1; poll c hang; send cut-off t count=1; produce other t count=9 every=2s")
	o := run.World.Outcome()
	card := run.summary(o).Card
	assert.Regexp(t, `(?i)writes of producer cut-off stopped`, card.Headline)
	assert.Regexp(t, `(?i)reads of group hung stopped`, card.Headline)
	assert.Contains(t, strings.Join(card.Causes, " "), "Producer `cut-off` waited about 16\u00a0s")
}
