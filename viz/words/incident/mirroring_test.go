package incident_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/event"
	"highwater/sim"
	"highwater/sim/line"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/app/replay"
	"highwater/viz/words/answer"
	"highwater/viz/words/incident"
)

type logger interface {
	require.TestingT
	Log(args ...any)
}

// history plays commands that are separated by semicolons.
type history struct {
	t       logger
	run     *sim.Run
	observe func(event.Step)
}

func newHistory(t logger) *history {
	return &history{t: t, run: sim.NewRun(), observe: func(event.Step) {}}
}

// try returns the errors of the commands that do not apply.
func (h *history) try(commands string) (rejected []error) {
	for text := range strings.SplitSeq(commands, "; ") {
		parsed, err := line.Parse(text)
		require.NoError(h.t, err, text)
		command, err := parsed.Command()
		require.NoError(h.t, err, text)
		step, err := sim.Do(h.run, command)
		if err != nil {
			rejected = append(rejected, err)
			continue
		}
		h.t.Log(text)
		for more := true; more; step, more = sim.Next(h.run) {
			h.observe(step)
		}
	}
	return rejected
}

func (h *history) must(commands string) { require.Empty(h.t, h.try(commands), commands) }

func loadTexts(t *testing.T) *i18n.Texts {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	return texts
}

func textOf(c *incident.Card) string {
	return c.Headline + ". " + c.Totals + " " + strings.Join(c.Causes, " ")
}

const (
	shop = "cluster brokers=1 mirror.version=1 log.retention.check.interval.ms=5000; topic t; " +
		"producer p; consumer c t group=g; wait 6s; produce p t count=5; wait 6s; "
	mirrored   = shop + "add-mirror; wait 70s; "
	failedOver = mirrored + "mirror a-to-b stop; wait 5s; restart c on=2; wait 6s; "
	maker      = shop + "cluster brokers=1; mirrormaker mm from=1 on=2 topics=(t)"
	copied     = maker + "; wait 5s; "
	three      = "produce p t count=3; wait 1s; "
	toCopy     = "consumer d A.t on=2 group=g"
)

var twoClusters = []struct {
	name, commands     string
	counts             world.MirrorCounts
	tone, says, advice string
}{
	{name: "a healthy mirror", commands: mirrored + three, tone: "good"},
	{name: "the source dies",
		commands: mirrored + "network cut 1 2; " + three + "outage begin on=1; ",
		counts:   world.MirrorCounts{OnlyInSource: 3, Lag: 3},
		tone:     "warn", says: "fail over to cluster B, which lacks 3 records",
		advice: "fail-over"},
	{name: "what a running source serves is stranded",
		commands: mirrored + "network cut 1 2; " + three + "mirror a-to-b stop; ",
		counts:   world.MirrorCounts{OnlyInSource: 3, StrandedInSource: 3},
		tone:     "warn", says: "came before it had copied", advice: "drain-mirror"},
	{name: "lost records are not stranded too",
		commands: mirrored + "network cut 1 2; " + three +
			"outage begin on=1; mirror a-to-b stop; restart c on=2; restart p on=2; ",
		counts: world.MirrorCounts{OnlyInSource: 3},
		tone:   "bad", says: "3 records lost"},
	{name: "nor are those that were never acknowledged",
		commands: mirrored + "network cut 1 2; " + three +
			"drop-response p; send p t; wait 1s; crash p; mirror a-to-b stop; ",
		counts: world.MirrorCounts{OnlyInSource: 4, StrandedInSource: 3},
		tone:   "warn", says: "4 records are only in cluster A", advice: "drain-mirror"},
	{name: "a planned move", commands: failedOver + "restart p on=2; " + three,
		counts: world.MirrorCounts{OnlyInTarget: 3},
		tone:   "good", says: "3 records are only in cluster B"},
	{name: "the producer stays behind", commands: failedOver + three,
		counts: world.MirrorCounts{OnlyInSource: 3, StrandedInSource: 3},
		tone:   "warn", says: "stranded in cluster A: cluster B has no copy",
		advice: "move-together"},
	{name: "the mirror is deleted as well", commands: failedOver + "mirror a-to-b delete; " + three,
		counts: world.MirrorCounts{OnlyInSource: 3, StrandedInSource: 3},
		tone:   "warn", says: "3 acknowledged records are stranded", advice: "move-together"},
	{name: "a return without a reverse mirror",
		commands: failedOver + "restart p on=2; " + three +
			"restart p on=1; restart c on=1; produce p t; ",
		counts: world.MirrorCounts{OnlyInSource: 1, OnlyInTarget: 3, StrandedInSource: 1,
			StrandedInTarget: 3},
		tone: "warn", says: "diverged: 1 record is only in A, and 3 only in B",
		advice: "copy-back"},
	{name: "a return with one", tone: "good",
		commands: failedOver + "restart p on=2; " + three +
			"mirror b-to-a create from=2 on=1 groups=(g); mirror b-to-a start topics=(t); " +
			"wait 70s; mirror b-to-a stop; wait 5s; restart p on=1; restart c on=1; "},
	{name: "retention is no difference", tone: "good",
		commands: failedOver + "alter t retention.ms=1000; "},
	{name: "MirrorMaker 2 crashes", commands: copied + "crash mm; restart mm; ",
		counts: world.MirrorCounts{TwiceInTarget: 5},
		tone:   "bad", says: "5 duplicates", advice: "exactly-once"},
	{name: "it crashes with exactly-once", tone: "good",
		commands: maker + " B.exactly.once.source.support=enabled; wait 5s; crash mm; restart mm; "},
	{name: "it stays down", commands: copied + "close mm; " + three,
		counts: world.MirrorCounts{OnlyInSource: 3, Lag: 3},
		tone:   "warn", says: "(mm) is not running"},
	{name: "it leaves aborted records out", tone: "good",
		commands: maker + " A.consumer.isolation.level=read_committed; " +
			"producer x transactional.id=x; txn x init; txn x begin; produce x t; txn x abort; "},
	{name: "a group moves without offsets", commands: copied + "close c; " + three + toCopy + "; ",
		counts: world.MirrorCounts{Skipped: 3},
		tone:   "bad", says: "3 records skipped", advice: "sync-groups"},
	{name: "a group moves to a partition of which nothing was copied",
		commands: "cluster brokers=1; topic t; consumer c t group=g; cluster brokers=1; " +
			"mirrormaker mm from=1 on=2 topics=(t); wait 6s; producer p on=2; " +
			"produce p A.t count=2; close c; " + toCopy + "; ",
		counts: world.MirrorCounts{OnlyInTarget: 2, Skipped: 2},
		tone:   "bad", advice: "sync-groups"},
	{name: "a group starts over", commands: copied + "close c; " + toCopy +
		" auto.offset.reset=earliest; ",
		counts: world.MirrorCounts{Reread: 5}, tone: "warn", advice: "sync-groups"},
	{name: "a group returns after what it read in the copy has expired", tone: "good",
		commands: copied + "close c; " + toCopy + "; wait 6s; " + three +
			"alter t retention.ms=1000; wait 40s; close d; restart c; "},
	{name: "a group overlooks the copy",
		commands: copied + "topic t on=2; restart c on=2; " + three,
		tone:     "warn", says: "What it misses there is not counted", advice: "read-both"},
}

func TestTheCardAndTheAdviceFollowBothClusters(t *testing.T) {
	texts := loadTexts(t)
	for _, c := range twoClusters {
		t.Run(c.name, func(t *testing.T) {
			h := newHistory(t)
			h.must(c.commands + "wait 20s")
			w := h.run.W
			o := w.Outcome()
			require.Len(t, o.Mirroring, 1)
			assert.Equal(t, c.counts, o.Mirroring[0].MirrorCounts)
			card := answer.OfWorld(texts, i18n.EN, w).Summary().Card
			assert.Equal(t, c.tone, card.Tone, textOf(card))
			assert.Contains(t, textOf(card), c.says)
			russian := answer.OfWorld(texts, i18n.RU, w).Summary().Card
			assert.NotRegexp(t, `[{\[]`, textOf(card)+textOf(russian))
			first, causes := "", answer.Causes(answer.OfWorld(texts, i18n.EN, w).Findings())
			if advice := replay.Advise(w, causes); len(advice) > 0 {
				first = advice[0].ID
			}
			assert.Equal(t, c.advice, first)
		})
	}
}
