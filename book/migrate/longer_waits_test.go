package migrate

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/link"
	"highwater/core/api"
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
	l := withTodaysSteps(link.Link{}.With("j", j.Link()), firstWithPlainJournal)
	now, err := trace.ParseLink(l.Get("j"))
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

// The journals are those that version 16 wrote.
func TestAJournalOfVersion16PlaysAsItDid(t *testing.T) {
	const start = "highwater 2\n0 cluster brokers=2\n1 topic t replicas=2\n2 producer p acks=0\n"
	open := func(entries string) *trace.Timeline {
		stored, err := trace.ParseJournal(start + strings.ReplaceAll(entries, "; ", "\n") + "\n")
		require.NoError(t, err)
		l, err := Link(link.MustParse("lesson=x&v=16").With("j", stored.Link()), noLesson)
		require.NoError(t, err)
		j, err := trace.ParseLink(l.Get("j"))
		require.NoError(t, err)
		played, err := trace.Play(j)
		require.NoError(t, err)
		return played
	}
	dropped := open("3 produce p t count=1; 4 drop-request p; 5 drop-request p; 6 wait 1s")
	assert.Equal(t, "drop m1", dropped.Journal().Lines[4].Text)
	assert.Equal(t, "drop-request p", dropped.Journal().Lines[5].Text, "none is in flight")

	waited := open("3 cut b1 b2; 4 wait 1h; 126 wait 1h; 128 heal b1 b2")
	assert.InDelta(t, api.Hour.MS(), waited.Step(waited.Journal().Lines[6].At).At.Since().MS(),
		60_000, "the second wait is interrupted after two steps")
}

func TestAWaitOfVersion16OutlastsTheRefusedRegistrations(t *testing.T) {
	stored, err := trace.ParseJournal("highwater 2\n0 cluster brokers=3\n" +
		"1 topic orders replicas=3\n2 producer shop\n3 rolling-restart async\n4 wait 1m\n" +
		"30 kill b1\n")
	require.NoError(t, err)
	l, err := Link(link.MustParse("lesson=x&v=16").With("j", stored.Link()), noLesson)
	require.NoError(t, err)
	j, err := trace.ParseLink(l.Get("j"))
	require.NoError(t, err)
	played, err := trace.Play(j)
	require.NoError(t, err)
	assert.Equal(t, api.Minute.MS(), played.Step(played.Len()).At.Since().MS())
}

// The journal is one that version 17 wrote.
func TestACommandOfVersion17OutlastsTheMessagesOfMembers(t *testing.T) {
	stored, err := trace.ParseJournal("highwater 2\n0 cluster\n1 topic t\n2 producer p\n" +
		"3 produce p t count=1\n4 consumer c t group=g auto.offset.reset=earliest\n" +
		"5 wait 9s\n10 close c\n11 wait 1s\n12 producer last\n")
	require.NoError(t, err)
	l, err := Link(link.MustParse("lesson=x&v=17").With("j", stored.Link()), noLesson)
	require.NoError(t, err)
	j, err := trace.ParseLink(l.Get("j"))
	require.NoError(t, err)
	played, err := trace.Play(j)
	require.NoError(t, err)
	end := played.World(played.Len())
	assert.InDelta(t, 10_000, end.Now.Since().MS(), 50)
	assert.False(t, end.Member("c").Running)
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
