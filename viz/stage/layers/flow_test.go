package layers_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/app"
	"highwater/viz/draw"
)

// flowScene opens a scene on screen=cluster. Its last stop must be called "end".
func flowScene(t *testing.T, keys, lines string) *app.Session {
	return open(t, "lesson id=pair screen=cluster\nen: A flow\n\nscene both "+keys+"\nen: Both\n\n"+
		lines, "lang=en")
}

// film returns the frames on the way from the first stop to the one called "end".
func film(t *testing.T, s *app.Session, visit func(*draw.Frame)) {
	const frames = 200
	require.NoError(t, s.Do("seek stop=end"))
	end := s.Beat()
	require.NoError(t, s.Do("seek stop=start"))
	start := s.Beat()
	for i := range frames + 1 {
		require.NoError(t, s.Do(fmt.Sprint("seek beat=", start+(end-start)*float64(i)/frames)))
		visit(s.Frame(720, s.FigureHeight(720)))
	}
}

func texts(f *draw.Frame) (all []string) {
	for _, op := range f.Ops {
		if op.Text != "" {
			all = append(all, strings.ReplaceAll(op.Text, "\u00a0", " "))
		}
	}
	return all
}

func TestAReturningFollowerFetchesFromTheLogEndBeforeItJoinsTheISR(t *testing.T) {
	s := flowScene(t, "play=(append, fetch, up, isr)", `cluster brokers=2
topic orders replicas=2
producer shop
produce shop orders key=alice value=1
stop b2
produce shop orders records=(bob=2, carol=3)

say at=start subject=all show=(followers, controller) why=none
en: Away.

start b2
wait 10s

say at=end why=none
en: Back.
`)
	var story []string
	film(t, s, func(f *draw.Frame) {
		all, seen := texts(f), ""
		if at := slices.Index(all, "Fetch"); at >= 0 {
			seen = all[at+1]
			if slices.Contains(all, "broker 2 caught up") {
				seen = "caught up"
			}
			if slices.Contains(all, "ISR: 1, 2") {
				seen = "recorded"
			}
		} else if !slices.Contains(all, "not in ISR") && !slices.Contains(all, "offline") {
			seen = "in the ISR"
		}
		if seen != "" && !slices.Contains(story, seen) {
			story = append(story, seen)
		}
	})
	assert.Equal(t, []string{"offset 1", "offset 3", "caught up", "recorded", "in the ISR"},
		story)
}

func TestASlowConsumerShowsWhatItHasFetchedProcessedAndCommitted(t *testing.T) {
	s := flowScene(t, "", `cluster
topic orders
producer shop
produce shop orders records=(alice=1, bob=2, carol=3)

say at=start subject=all show=(positions, commits, client-details) why=none
en: Written.

consumer billing orders group=billing processing=10s auto.offset.reset=earliest \
  group.protocol=consumer
wait 15s

say at=end why=none
en: Busy.
`)
	require.NoError(t, s.Do("seek stop=end"))
	assert.Contains(t, strings.Join(texts(s.Frame(900, s.FigureHeight(900))), " "),
		"fetched to 3 · processed to 1 · committed")
}

func TestAConsumersFetchAndCommitTravel(t *testing.T) {
	s := flowScene(t, "", `cluster
topic orders
producer shop
consumer billing orders group=billing auto.offset.reset=earliest
wait 10s

say at=start subject=all show=(positions, commits) why=none
en: Waiting.

produce shop orders key=alice value=1
wait 10s

say at=end why=none
en: Read.
`)
	places := map[string]map[draw.Pt]bool{"Fetch": {}, "commit": {}}
	film(t, s, func(f *draw.Frame) {
		for _, op := range f.Ops {
			if way, isRequest := places[op.Text]; isRequest {
				way[draw.P(op.X, op.Y)] = true
			}
		}
	})
	for request, way := range places {
		assert.Greater(t, len(way), 3, "places of %s", request)
	}
}
