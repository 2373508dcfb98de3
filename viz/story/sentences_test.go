package story_test

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/story"
)

const (
	nodePattern      = "((?i:broker \\d(?: of cluster .)?|producer `[^`]+`))"
	partitionPattern = "`([^`]+)-(\\d+)`"
)

var (
	leaked = regexp.MustCompile("[{}]|\\b\\d?b\\d\\b|roker 0|offsets? -|``|`-|NONE| [1-9]\\d{11}")
	span   = regexp.MustCompile(`(\d+)–(\d+)`)
	role   = regexp.MustCompile(nodePattern + ` (became|remains|joined|left) the \w+ of ` +
		partitionPattern)
	leaderless = regexp.MustCompile(partitionPattern + ` has no leader`)
	link       = regexp.MustCompile(nodePattern + ` and ` + nodePattern +
		` (went down|was restored)`)
	life = regexp.MustCompile(`(Broker \d(?: of cluster .)?) (crashed|shut down|started a)`)
)

// nodeNamed resolves a name as a reader would.
func nodeNamed(t *testing.T, w *world.World, name string) api.NodeID {
	for in, c := range w.Clusters {
		for _, b := range c.Brokers {
			want := fmt.Sprint("broker ", b.ID.Local())
			if len(w.Clusters) > 1 {
				want += " of cluster " + cluster.Letter(in)
			}
			if strings.EqualFold(name, want) {
				return b.ID
			}
		}
	}
	for _, p := range w.Producers {
		if strings.EqualFold(name, "producer `"+p.Client.Name+"`") {
			return p.ID
		}
	}
	require.FailNow(t, "no such node", name)
	return 0
}

func partitionNamed(w *world.World, in int, topic, part string) *cluster.Partition {
	id, _ := cluster.TopicNamed(w, topic)
	n, _ := strconv.Atoi(part)
	return cluster.PartitionIn(w, in, id, int32(n))
}

// checkClaims parses an English caption and compares each claim with the world.
func checkClaims(t *testing.T, w *world.World, text string, seen map[string]bool) {
	for _, m := range role.FindAllStringSubmatch(text, -1) {
		id := nodeNamed(t, w, m[1])
		p := partitionNamed(w, id.Cluster(), m[3], m[4])
		seen[m[2]] = true
		if m[2] == "joined" || m[2] == "left" {
			assert.Equal(t, m[2] == "joined", p.InSync(id), text)
		} else {
			assert.Equal(t, id, p.Leader, text)
		}
	}
	if m := leaderless.FindStringSubmatch(text); m != nil {
		found := false
		for in := range w.Clusters {
			p := partitionNamed(w, in, m[1], m[2])
			found = found || p != nil && !p.Leader.IsBroker()
		}
		seen["no leader"] = assert.True(t, found, text)
	}
	if m := link.FindStringSubmatch(text); m != nil {
		cut := cluster.Cut(w, nodeNamed(t, w, m[1]), nodeNamed(t, w, m[2]))
		seen[m[3]] = assert.Equal(t, m[3] == "went down", cut, text)
	}
	if m := life.FindStringSubmatch(text); m != nil {
		up := cluster.Up(w, nodeNamed(t, w, m[1]))
		seen[m[2]] = assert.Equal(t, m[2] == "started a", up, text)
	}
	for _, m := range span.FindAllStringSubmatch(text, -1) {
		from, _ := strconv.Atoi(m[1])
		to, _ := strconv.Atoi(m[2])
		assert.Less(t, from, to, text)
	}
}

func TestSentencesAreInOrderOfTime(t *testing.T) {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	st := event.Step{Events: []event.Event{{Kind: event.CleanStarted, Node: 2, Topic: -1},
		eventview.CleanDoneFields{RemovedRecords: 3}.Event(event.Event{Node: 2, Topic: -1})}}
	assert.Regexp(t, `^Broker 2 started compacting.* removed 3 records`,
		story.Tell(texts, i18n.EN, world.New(), st))
}
