package damage_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/words/damage"
)

var firstCount = regexp.MustCompile(`(?:^|ha(?:s|ve) |skipped |read |made )([\d,]+) `)

// claimed is the number of records that a card or a headline begins with.
func claimed(t *testing.T, text string) int64 {
	digits := strings.ReplaceAll(firstCount.FindStringSubmatch(text)[1], ",", "")
	n, err := strconv.ParseInt(digits, 10, 64)
	require.NoError(t, err, text)
	return n
}

// Whatever a cause names (a setting, a client, a broker) must hold for at least as many records as
// its sentence claims, as each was announced on its own.
func TestCardsOfRandomHistoriesClaimOnlyTheirOwnRecords(t *testing.T) {
	texts, merged := loadTexts(t), 0
	named := regexp.MustCompile("`[a-z.]+=[^`]+`|(?:onsumer|roducer) [a-z]+\\d|roker \\d")
	for seed := range uint64(24) {
		w := randomIncident(t, seed)
		cards := damage.Describe(texts, i18n.EN, w)
		merged += len(w.Damage()) - len(cards)
		left, causes := map[string]int64{}, map[string]bool{}
		for _, d := range w.Damage() {
			left[string(d.Kind)] += d.Count
		}
		for i, card := range cards {
			russian := damage.Describe(texts, i18n.RU, w)[i]
			t.Log(card.Text, card.Cause, russian.Text, russian.Cause)
			require.NotRegexp(t, `[{\[]`, card.Text+card.Cause+russian.Text+russian.Cause)
			require.False(t, causes[card.Kind+card.Cause], "two cards for %s", card.Cause)
			causes[card.Kind+card.Cause] = true
			left[card.Kind] -= claimed(t, card.Text)
			cause, _, _ := strings.Cut(card.Cause, " of them had only one copy")
			for _, fact := range named.FindAllString(cause, -1) {
				require.GreaterOrEqual(t, announcedWith(texts, w, card.Kind, fact),
					claimed(t, card.Text), "%s in %s", fact, card.Cause)
			}
			headline := damage.Headline(texts, i18n.EN, w)
			if strings.HasPrefix(headline, card.Text) {
				require.Contains(t, headline, card.Cause)
			}
		}
		for kind, n := range left {
			require.Zero(t, n, "%s records on no card, or on two", kind)
		}
	}
	require.Greater(t, merged, 24)
}

func announcedWith(texts *i18n.Texts, w *world.World, kind, fact string) (n int64) {
	for _, d := range w.Damage() {
		_, cause := damage.Announce(texts, i18n.EN, w, d)
		if string(d.Kind) == kind && strings.Contains(cause, fact) {
			n += d.Count
		}
	}
	return n
}

func randomIncident(t *testing.T, seed uint64) *world.World {
	moves := []string{"split brokers=(b1)", "split brokers=(b2)", "split brokers=()", "stop b3",
		"kill b1 losing=2", "kill b2", "start b1", "start b2", "start b3", "disconnect p1 b1",
		"restart p1 acks=all", "restart p2 acks=0", "crash c1", "crash c2", "restart c1",
		"restart c2", "poll c1 rewind", "poll c2 skip", "processing-time g 5s whole-group",
		"alter orders unclean.leader.election.enable=true", "delete-records orders before=5"}
	p, random := trace.NewPlayer(trace.Empty(trace.Journal{}), 0), rand.New(rand.NewPCG(seed, 0))
	script := cluster + "topic orders replicas=3 partitions=3"
	for i := 1; i <= 2; i++ {
		script += fmt.Sprintf(";producer p%d acks=1;traffic p%[1]d orders;"+
			"consumer c%[1]d orders group=g max.poll.interval.ms=10000", i)
	}
	for text := range strings.SplitSeq(script, ";") {
		require.NoError(t, p.Do(text, trace.StepsMax))
	}
	for range 12 {
		if p.Do(moves[random.IntN(len(moves))], trace.StepsMax) == nil { // some do not apply
			require.NoError(t, p.RunClock(api.Span(1+random.IntN(20))*api.Second))
		}
	}
	return p.World()
}
