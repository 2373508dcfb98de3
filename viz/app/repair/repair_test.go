package repair

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/assets"
	"highwater/core/api"
	"highwater/sim/trace"
	"highwater/text/i18n"
	"highwater/viz/app/actionstest"
)

const (
	scene = "cluster brokers=3 latency=300ms mirror.version=1; topic t partitions=3 replicas=3; " +
		"producer p; consumer c t group=g; traffic p t keys=1000; 10s; "
	mirrored = "add-mirror; 15s; "
	slow     = "restart c max.poll.records=1; 10s; processing-time c 2s; "
)

// played runs commands and durations, which are separated by semicolons.
func played(t require.TestingT, moves string) *trace.Player {
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for move := range strings.SplitSeq(scene+moves, "; ") {
		if span, err := api.ParseSpan(move); err == nil {
			require.NoError(t, p.RunClock(span))
		} else {
			require.NoError(t, p.Do(move, trace.StepsMax), move)
		}
	}
	return p
}

func offered(p *trace.Player) []Repair { return Offered(p.World(), new(p.World().Outcome())) }

// apply requires that a repair is accepted, and is then no longer offered.
func apply(t require.TestingT, p *trace.Player, r Repair) {
	for _, command := range r.Commands {
		require.NoError(t, p.Do(command, trace.StepsMax), "%s\n%v", command, p.Timeline().Journal())
	}
	for _, left := range offered(p) {
		require.NotEqual(t, r.ID, left.ID, "%v\n%v", left, p.Timeline().Journal())
	}
}

var incidents = []struct{ moves, repairs string }{
	{"alter t min.insync.replicas=2; stop b2; stop b3; 20s", "start-brokers"},
	{"outage begin; 15s", "start-brokers"},
	{"suspend b1; 5s", "start-brokers"},
	{"quorum down; kill b1; 15s", "restore-quorum start-brokers"},
	{"split brokers=(b1); kill b1; 15s", "heal-network start-brokers"},
	{"cut p b1; cut b2 b3; 10s", "heal-network"},
	{"slow b3 by=5s; 15s", "repair-follower"},
	{"poll c pause; 10s", "resume-consumer"},
	{"close c; 10s", "start-consumer"},
	{slow + "60s", "more-consumers"},
	{"producer bank transactional.id=bank transaction.timeout.ms=900000; txn bank init; " +
		"txn bank begin; send bank t; 5s; crash bank; 20s", "end-transactions"},
	{mirrored + "network cut 1 2; 15s", "heal-network"},
	{mirrored + "mirror a-to-b pause topics=(t); 15s", "resume-copying"},
	{mirrored + "outage begin on=1; 15s", "fail-over start-brokers"},
	{"cluster brokers=1; mirrormaker mm from=1 on=2 topics=(t); 15s; crash mm; 15s",
		"resume-copying"},
}

func TestRepairsGetRecordsMovingAgain(t *testing.T) {
	for _, c := range incidents {
		t.Run(c.moves, func(t *testing.T) {
			p := played(t, c.moves)
			for id := range strings.FieldsSeq(c.repairs) {
				require.NotEmpty(t, offered(p))
				require.Equal(t, id, offered(p)[0].ID)
				apply(t, p, offered(p)[0])
			}
			require.NoError(t, p.RunClock(2*api.Minute))
			o := p.World().Outcome()
			assert.Empty(t, offered(p))
			assert.False(t, o.Writes.Open || o.Reads.Open, "%+v", o)
			assert.Zero(t, o.Unreadable.Records+o.Unmirrored.Records+o.Behind.Records)
		})
	}
}

func TestHealingASplitAlsoReconnectsAMirrorMaker(t *testing.T) {
	p := played(t, "cluster brokers=1; mirrormaker mm from=1 on=2 topics=(t); 15s; "+
		"split brokers=(2b1) on=2; network cut 2b1; 5s")
	require.Equal(t, "heal-network", offered(p)[0].ID)
	apply(t, p, offered(p)[0])
}

func TestNothingIsOfferedThatCannotHelp(t *testing.T) {
	for _, moves := range []string{
		"outage begin; 15s; outage end; 50s",
		mirrored + "mirror a-to-b pause topics=(t); 100ms",
		"rolling-restart async; 6s",
		"restart c after=10s; 5s",
		"consumer d t group=g; 10s; close c; 10s",
		slow + "traffic p t keys=1000 hot=90; 60s",
		"consumer d t group=g; consumer e t group=g; 20s; processing-time g 8s whole-group; 2m",
	} {
		assert.Empty(t, offered(played(t, moves)), moves)
	}
}

func TestEveryOfferedRepairIsAcceptedAndEndsItsFault(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		p := played(t, rapid.SampledFrom(incidents).Draw(t, "incident").moves)
		random := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 1))
		for range 6 {
			if p.Do(actionstest.Random(p.World(), random), trace.StepsMax) != nil {
				continue // a menu tries only the start of a command that takes time
			}
			require.NoError(t, p.RunClock(api.Span(1+random.IntN(8000))*api.Millisecond))
			for _, r := range offered(p) {
				apply(t, trace.NewPlayer(p.Timeline(), p.Timeline().Len()), r)
			}
		}
	})
}

func TestARepairOfWholeClustersHasItsOwnWords(t *testing.T) {
	var texts []string
	for _, r := range offered(played(t, mirrored+"network cut 1 2; outage begin on=2")) {
		texts = append(texts, r.Text)
	}
	assert.Equal(t, []string{"restore-link", "start-cluster"}, texts)
}

func TestEveryRepairHasANameAndAPrice(t *testing.T) {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	for _, row := range table {
		assert.True(t, texts.Has("cure-name."+row.id) && texts.Has("cure-price."+row.id), row.id)
	}
}
