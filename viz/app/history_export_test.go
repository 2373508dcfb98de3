package app

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lessonfile"
	"highwater/viz/draw"
	"highwater/viz/parts/historyview"
)

const (
	twoIsolationLevels = `# Is an aborted record read?
# Both consumers start *afterwards*.
cluster brokers=1
topic foo flush.ms=1
producer p transactional.id=tx1
txn p init
txn p begin
produce p foo records=(a=1)
txn p abort
consume dirty foo isolation=read_uncommitted
consume clean foo isolation=read_committed`
	tooFewReplicas = `cluster brokers=2
topic t replicas=2 min.insync.replicas=2
producer p retries=1
produce p t records=(a=1)
stop b2
produce p t records=(b=2)`
	lateRetention = "cluster brokers=1 log.retention.ms=3000\ntopic t\nproducer p\nwait 1m\n" +
		"produce p t records=(a=1)\nwait 6m"
)

// sentWords are those of a history's image and of its Markdown, without their marks.
func sentWords(s *Session) map[string]string {
	var drawn []string
	for _, op := range s.HistoryImage(720).Ops {
		drawn = append(drawn, op.Text)
	}
	bare := func(text string) string {
		text = strings.NewReplacer("`", " ", `\`, "").Replace(text)
		return strings.Join(strings.Fields(text), " ")
	}
	return map[string]string{"image": bare(strings.Join(drawn, " ")),
		"Markdown": bare(s.HistoryMarkdown(""))}
}

func TestWhatIsSentAnswersItsQuestion(t *testing.T) {
	for history, wanted := range map[string][]string{
		twoIsolationLevels: {"Is an aborted record read?", "Both consumers start *afterwards*.",
			"a simulator of Kafka", "flush.ms :", "although it is aborted",
			"isolation=read_uncommitted", "consumer skips a=1"},
		tooFewReplicas: {"got NOT_ENOUGH_REPLICAS", "never had it",
			"in sync 1 < min.insync.replicas 2"},
		lateRetention: {"5 min 30 s", "4 min 30 s > retention.ms 3 s",
			"log.retention.check.interval.ms"},
	} {
		s := withHistory(t, history)
		do(t, s, "steps next")
		for form, words := range sentWords(s) {
			for _, want := range wanted {
				assert.Contains(t, words, want, form)
			}
		}
	}
}

func TestWhatIsSentHasTheFollowedRecordsStepsUnderTheWholeTable(t *testing.T) {
	s := withHistory(t, tooFewReplicas)
	do(t, s, "steps follow=b=2")
	exporter := open(t, Options{Chrome: Plate})
	require.NoError(t,
		exporter.OpenLink(s.Link()+"&ui=bare&from=start&to=end&steps=on&steps=start"))
	assert.Equal(t, sentWords(s)["image"], sentWords(exporter)["image"])
	for form, words := range sentWords(s) {
		assert.Regexp(t, "a=1 .*OK.*What happened to b=2.*rejects b=2", words, form)
		assert.NotContains(t, words, "appends a=1", form)
	}
}

func TestTheImageIsAboutOneScreenWithTheHarmInItsPicture(t *testing.T) {
	s := withHistory(t, `# Is one OK enough?
cluster brokers=3
topic orders replicas=3
producer shop acks=1
traffic shop orders every=2s customers keys=3
clock 8s
slow b2 by=5s
slow b3 by=5s
clock 4s
kill b1
clock 1m`)
	words := sentWords(s)["image"]
	assert.Regexp(t, `^Is one OK enough\? .*never had it.*kill b1`, words)
	assert.Equal(t, 1, strings.Count(words, "were lost"), "the table does not repeat the verdict")
	assert.NotContains(t, words, "Switch off", "nothing can be pressed")
	assert.NotContains(t, words, "appends")
	image := s.HistoryImage(720)
	assert.Less(t, image.H, float32(1300))
	lost := s.run().World(s.run().Timeline.Len()).Damage()[0].Records[0]
	assert.Contains(t, drawnWords(image), lost.Value, "traffic has not pushed it out")
	assert.Contains(t, drawnWords(image), "✗ "+lost.Key)

	do(t, s, "steps next")
	assert.Contains(t, sentWords(s)["image"], "appends")
}

func TestAnImagesTableKeepsWhatTheAnswerIsAbout(t *testing.T) {
	const stoppedMirror = `cluster brokers=1
topic docs max.message.bytes=5000000
producer app max.request.size=5000000
produce app docs records=(a=1, b=2, c=3, d=4)
produce app docs key=big count=1 size=1048576
produce app docs records=(e=5, f=6, g=7, h=8)
cluster brokers=1
mirrormaker mm from=1 on=2 topics=(docs) producer.override.max.request.size=5000000
wait 2m`
	words := sentWords(withHistory(t, stoppedMirror))["image"]
	assert.Regexp(t, `a=1 OK.*big=\S+ OK.*Rows of the table left out`, words)
	assert.Contains(t, words, "it needs a prefix")
	assert.Contains(t, words, "B.producer.max.request.size=1048576", "no notice pushes it out")

	const skipped = `cluster brokers=1
topic jobs
producer app
consumer worker jobs group.id=workers auto.offset.reset=earliest processing=2s commit=first
produce app jobs count=10 key=job%d value=todo
wait 8s
crash worker
restart worker
wait 2m`
	assert.Regexp(t, `job0=todo OK.*job2=todo skipped`, sentWords(withHistory(t, skipped))["image"])
}

func TestWhatIsSentWhileTheClockRunsIsOfOneMoment(t *testing.T) {
	s, _ := sandboxAlone(t)
	if !s.playhead.Playing {
		do(t, s, "play")
	}
	for n := 0; !s.playhead.Ticking(); n++ {
		require.Less(t, n, 1000, "the clock never runs")
		s.Tick(100 * time.Millisecond)
	}
	for range 5 {
		s.Tick(100 * time.Millisecond)
		h := s.share()
		require.Empty(t, h.Scope)
		assert.Equal(t, h.still.playhead.World().Now, h.told.steps.Fates().World.Now)
		h.close()
	}
}

func TestAHistorysImageIsLegible(t *testing.T) {
	histories := []string{twoIsolationLevels, tooFewReplicas, lateRetention, slowConsumer,
		"cluster"}
	for _, example := range lessonfile.Examples("en") {
		histories = append(histories, example.Text)
	}
	for _, history := range histories {
		s := withHistory(t, history)
		for _, view := range [][2]string{{"en", "dark"}, {"ru", "light"}} {
			do(t, s, "lang "+view[0])
			do(t, s, "theme "+view[1])
			for _, width := range []float32{360, 720} {
				assert.Empty(t, draw.Check(s.HistoryImage(width)), "%s, %v", history, width)
			}
		}
	}
	assert.Nil(t, open(t, Options{}).HistoryImage(720), "a lesson has none")
}

func TestALongHistoryKeepsItsFailureAndSaysWhatItLeavesOut(t *testing.T) {
	lines := []string{"cluster brokers=2", "topic t replicas=2 min.insync.replicas=2",
		"topic wide partitions=15", "topic wider partitions=15", "producer p retries=0"}
	for i := range 60 {
		if i == 30 {
			lines = append(lines, "stop b2", "produce p t records=(odd=1)", "start b2", "wait 5s")
		}
		topic := [...]string{"wide", "wider"}[i%2]
		lines = append(lines,
			fmt.Sprintf("produce p %s partition=%d records=(k%d=v)", topic, i/2%15, i),
			fmt.Sprintf("consume c %s partition=%d", topic, i/2%15), "wait 1s")
	}
	s := withHistory(t, strings.Join(lines, "\n"))
	do(t, s, "steps next")
	s.steps.Finish()
	require.Greater(t, s.steps.Count(), historyview.MarkdownStepsMax)
	for form, words := range sentWords(s) {
		assert.Regexp(t, "odd=1 [| ]*error.*Rows of the table left out.*Steps left out here.*"+
			"gets NOT_ENOUGH_REPLICAS for odd=1", words, form)
	}
	image := s.HistoryImage(720)
	assert.Contains(t, sentWords(s)["image"], "commands left out here")
	assert.Less(t, image.H, float32(8000))
	assert.Empty(t, draw.Check(image))

	do(t, s, "steps follow=k29=v")
	assert.Regexp(t, "k29=v OK.*What happened to", sentWords(s)["image"])
}

func TestMarkdownDoesNotWaitForStepsThatTakeLongToRead(t *testing.T) {
	const leftOut, step = "its steps are left out", "1. `produce"
	s := withHistory(t, "cluster brokers=1\ntopic t\nproducer p\nproduce p t count=500 every=1s")
	assert.Regexp(t, "(?s)500 records.*"+leftOut, s.HistoryMarkdown(""))
	do(t, s, "steps next")
	assert.Contains(t, sentWords(s)["image"], "sends a record")
	assert.Contains(t, s.HistoryMarkdown(""), step)
	assert.NotContains(t, s.HistoryMarkdown(""), leftOut)

	s = withHistory(t, "cluster brokers=3\ntopic t replicas=3\nproducer p\n"+
		strings.Repeat("produce p t key=a\nstop b1\nwait 2s\nstart b1\n", 100))
	assert.Contains(t, s.HistoryMarkdown(""), leftOut)
}

func TestAnImageExplainsItsBoxes(t *testing.T) {
	const explained = "A patterned box"
	assert.NotContains(t, sentWords(withHistory(t, lateRetention))["image"], explained)
	assert.Contains(t,
		sentWords(withHistory(t, strings.Replace(lateRetention, "a=1", "订单=1", 1)))["image"],
		explained)
}

func TestAnAuthorsNoteIsNoCommandInCopiedMarkdown(t *testing.T) {
	s := withHistory(t, "# Title\n# kill b1 to see more\n"+lateRetention)
	assert.Equal(t, s.ConversationLines(),
		withHistory(t, s.HistoryMarkdown("")).ConversationLines())
}

func TestTheStepsOfAWhatIfAreNotTakenForThoseOfTheTable(t *testing.T) {
	const remark = "a fault that the commands do not have"
	s := withHistory(t, tooFewReplicas)
	do(t, s, "steps next")
	assert.NotContains(t, s.HistoryMarkdown(""), remark)
	do(t, s, "steps if=1")
	for form, words := range sentWords(s) {
		assert.Contains(t, words, remark, form)
	}
}
