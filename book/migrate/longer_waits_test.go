package migrate

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/link"
	"highwater/sim/trace"
)

// stepsAdded ends a history's last wait some steps early, and tells how many the door gives back.
func stepsAdded(t *testing.T, commands string, early int) int {
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for command := range strings.SplitSeq(commands+"; wait 60s; producer last", "; ") {
		require.NoError(t, p.Do(command, trace.StepsMax), command)
	}
	j := p.Timeline().Journal()
	j.Lines = slices.Clone(j.Lines)
	last := len(j.Lines) - 1
	j.Lines[last].At -= early
	stored := j.Lines[last].At
	now, err := trace.ParseLink(withLongerWaits(link.Link{}, j).Get("j"))
	require.NoError(t, err)
	return now.Lines[last].At - stored
}

func TestAWaitThatHasGotLongerRunsToItsEnd(t *testing.T) {
	const (
		wrote = "cluster brokers=2; topic t replicas=2; producer p; produce p t count=1; "
		retry = wrote + "kill b1; kill b2; send p t count=1"
	)
	assert.Equal(t, 9, stepsAdded(t, retry, 9))
	assert.Zero(t, stepsAdded(t, retry, 70), "its reader has interrupted it")
	assert.Zero(t, stepsAdded(t, wrote+"cluster; outage begin on=2; traffic p t", 9),
		"no producer is without brokers")
}

func TestAStoredMirrorMakerStillCopies(t *testing.T) {
	const sites = "cluster brokers=2\ncluster\nmirrormaker m from=1 on=2 replication.factor="
	assert.NotContains(t, History(sites+"2"), noAutoCreation)
	assert.Contains(t, History(sites+"1"), noAutoCreation)

	added := History("cluster brokers=3\ntopic t\nadd-mirror mirrormaker")
	assert.Contains(t, added, " B.offset.storage.replication.factor=2")
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for command := range strings.SplitSeq(added+"\nwait 5s", "\n") {
		require.NoError(t, p.Do(command, trace.StepsMax), command)
	}
	image := p.World().Clusters[1].Image()
	assert.Len(t, image.Topics[image.TopicIndex("mm2-offsets.A.internal")].Parts[0].Replicas, 2)
}
