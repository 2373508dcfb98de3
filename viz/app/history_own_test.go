package app

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	renderer "github.com/yuin/goldmark/v2/renderer/html"

	"highwater/book/lesson"
	"highwater/book/lessonfile"
	"highwater/sim/trace"
	"highwater/text/packed"
	"highwater/viz/draw"
	"highwater/viz/paint/svg"
)

const twoValues = `# Why two values?
cluster brokers=1
topic prices cleanup.policy=compact max.compaction.lag.ms=1
producer app
produce app prices records=(k=1, #2=x)
produce app prices records=(k=2)
wait 1m`

func withHistory(t *testing.T, text string) *Session {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	require.NoError(t, s.OpenLesson(Source{Name: "history.txt", Text: text}))
	return s
}

func TestEachExampleShowsItsMechanism(t *testing.T) {
	want := []struct{ screen, says string }{{"cluster", "acks=1"},
		{"replicas", "carol"}, {"stage", "opens a new segment"},
		{"stage", "drops the tombstone"}, {"stage", "retention.ms"},
		{"producer", "has seen sequence 1"},
		{"replicas", "wait for broker 3"}, {"mirror", "bumps the leader epoch"},
		{"cluster", "ABORT"}, {"producer", "reverses their order"}}
	for i, example := range lessonfile.Examples("en") {
		s := withHistory(t, example.Text)
		assert.Equal(t, example.Title, s.Status().Title)
		assert.Equal(t, want[i].screen, s.run().Lesson.Screen)
		assert.Contains(t, s.HistoryMarkdown(""), want[i].says)
		for step := range s.steps.Count() + 1 {
			require.NoError(t, s.Do(fmt.Sprint("steps to=", step)))
			assert.Empty(t, draw.Check(s.Frame(390, 680)), "%s, step %d", example.Title, step)
		}
	}
}

func TestAHistoryHasTheStepsThatRunPrints(t *testing.T) {
	const lostOK = "cluster brokers=3\ntopic t replicas=3\nproducer p acks=1\nproduce p t key=a\n" +
		"wait 1s\nsplit brokers=(b1)\nproduce p t key=b\nwait 15s\nsplit brokers=()\nwait 15s"
	for _, text := range []string{twoValues, lostOK} {
		s := withHistory(t, text)
		l, err := lesson.ParseLines("history.txt", []byte(text))
		require.NoError(t, err)
		played, err := l.Play("", nil)
		require.NoError(t, err)
		assert.Equal(t, ConversationLines(s.texts, s.lang, played, played.Timeline.Len()),
			s.ConversationLines())
	}
}

func TestAHistorysPictureHasItsLogAndObeysAScene(t *testing.T) {
	s := withHistory(t, strings.Replace(twoValues, "topic", "topic unused\ntopic", 1))
	require.NoError(t, s.Do("steps to=99"))
	assert.Contains(t, s.Status().Description, "prices-0")
	for _, scene := range []string{"scene screen=replicas", "scene mine screen=replicas"} {
		assert.Equal(t, "replicas", withHistory(t, scene+"\n"+twoValues).run().Lesson.Screen)
	}
}

func TestALinkCarriesTheLinesTheRecordAndTheStep(t *testing.T) {
	s, other := withHistory(t, "\n\n"+twoValues), withHistory(t, "cluster")
	require.NoError(t, s.Do("steps follow=k=2"))
	require.NoError(t, s.Do("steps to=1"))
	assert.Equal(t, 6, s.Status().History.Line)
	require.NoError(t, other.OpenLink("https://example.org/en/open/"+s.Link()))
	assert.Equal(t, s.Status().History, other.Status().History)
	assert.Equal(t, s.Status().Turn, other.Status().Turn)

	require.NoError(t, s.OpenLesson(Source{Name: "edited", Text: twoValues + "\nwait 1s"}))
	assert.Equal(t, "k=2", s.steps.Followed())
	assert.Equal(t, 1, s.Status().Turn.At)
}

func TestCopiedLinesGiveTheSameSteps(t *testing.T) {
	clean := withHistory(t, twoValues)
	for name, text := range map[string]string{
		"no-break spaces":  strings.ReplaceAll(twoValues, " ", "\u00a0"),
		"quoted":           "> " + strings.ReplaceAll(twoValues, "\n", "\r\n> "),
		"comments":         strings.ReplaceAll(twoValues, ")\n", ") # it's (new\n"),
		"post":             "Try this:\n```text\n" + twoValues + "\n```\nThanks!",
		"post with rules":  "Help\n----\n```\n" + twoValues + "\n```\n----\nlesson learned",
		"chat":             "```" + twoValues + "```",
		"half in a fence":  "```\n" + strings.Replace(twoValues, "wait", "```\nwait", 1),
		"our own Markdown": clean.HistoryMarkdown("https://example.org/"),
	} {
		assert.True(t, lesson.IsHistory([]byte(text)), name)
		s := withHistory(t, text)
		assert.Equal(t, clean.ConversationLines(), s.ConversationLines(), name)
		assert.Equal(t, "Why two values?", s.Status().Title, name)
	}
	for _, text := range []string{"cluster", "cluster is down\nacks=1", "kill b1\nwait 1s"} {
		assert.False(t, lesson.IsHistory([]byte(text)), text)
	}
}

func TestABadHistoryIsRefusedAndChangesNothing(t *testing.T) {
	s := withHistory(t, twoValues)
	before := s.Link()
	notes := s.LineErrors(s.OpenLesson(Source{Name: "typed", Text: twoValues + "\nwiat 1s"}))
	require.Len(t, notes, 1)
	assert.Equal(t, 8, notes[0].Line)
	assert.Contains(t, notes[0].Text, "wiat")
	assert.Equal(t, "wait 1s", notes[0].Offer)
	for link, cause := range map[string]string{
		packed.Pack(twoValues)[:41]:                         "damaged",
		strings.Repeat("a", trace.LinkBytesMax+1):           "the limit is",
		packed.Pack(strings.Repeat("#", 2*lesson.BytesMax)): "the limit is",
		packed.Pack(strings.Repeat("wait 1s\n", 13000)):     "too many commands",
		packed.Pack("cluster\nlang ru"):                     "no command `lang`",
		packed.Pack("# nothing"):                            "no command makes a cluster",
		packed.Pack("cluster\nscene a\nscene b"):            "one scene",
	} {
		assert.ErrorContains(t, s.OpenLink("#lesson=lines&history="+link), cause)
	}
	assert.Equal(t, before, s.Link())
}

func TestALineSaysHowItWasReadInTheReadersLanguage(t *testing.T) {
	s := withHistory(t, "\n"+twoValues+"\nproduce app prices records=(k=null)")
	require.NoError(t, s.Do("lang ru"))
	notes := s.Status().History.Notes
	require.Len(t, notes, 1)
	assert.Equal(t, 8, notes[0].Line)
	assert.Contains(t, notes[0].Text, "это текст «null»")
	assert.Equal(t, "produce app prices records=(k)", notes[0].Offer)
}

func TestAFailedExpectSpeaksTheReadersLanguage(t *testing.T) {
	s := withHistory(t, twoValues+"\nexpect b1.leo=7")
	require.Len(t, s.Status().History.Notes, 1)
	assert.Equal(t, "b1.leo is 3, expected 7", s.Status().History.Notes[0].Text)
	require.NoError(t, s.Do("lang ru"))
	assert.Equal(t, "b1.leo: получено 3, ожидалось 7", s.Status().History.Notes[0].Text)
}

func TestAToolsAnswerStandsWithItsLine(t *testing.T) {
	s := withHistory(t, twoValues+"\nkafka-topics --describe --topic prices\nshow files prices")
	notes := s.Status().History.Notes
	require.Len(t, notes, 2)
	assert.Contains(t, notes[0].Output, "PartitionCount: 1")
	assert.Contains(t, notes[1].Output, ".log")
	markdown := s.HistoryMarkdown("")
	assert.Contains(t, markdown, "PartitionCount: 1")
	assert.Equal(t, s.ConversationLines(), withHistory(t, markdown).ConversationLines())
	assert.Empty(t, draw.Check(s.HistoryImage(720)))
}

func TestAZombieIsNotDrawnWithItsSuccessorsCommit(t *testing.T) {
	s := withHistory(t, "cluster\ntopic t\nproducer old transactional.id=x\n"+
		"producer new transactional.id=x\ntxn old init\ntxn old begin\nproduce old t key=a\n"+
		"txn new init\ntxn new begin\nproduce new t key=b\ntxn new commit\nwait 1s")
	assert.Contains(t, s.Status().Description, "old, fenced")
	assert.Contains(t, s.Status().Description, "new, transaction committed")
}

func TestTheConsoleNamesAnIgnoredArgument(t *testing.T) {
	s := withHistory(t, twoValues)
	require.NoError(t, s.Do("end"))
	require.NoError(t, s.Do("lookup prices offset=1 time=1s"))
	assert.Contains(t, s.Status().Console.Output, "ignores “time=1s”")
	require.NoError(t, s.Do("show files prices from=1"))
	assert.Contains(t, s.Status().Console.Output, "ignores “from=1”")
}

func TestAStrangersWordsStayTextInMarkdown(t *testing.T) {
	const title = "<b>x</b> *y* `z` ``` [a](https://example.org) www.example.org $p {b1.hw}"
	s := withHistory(t, "# "+title+"\ncluster\ntopic t\nproducer p\n"+
		"produce p t records=(`<i>=*v*, ![a]|(b)=``, ![a](b)=1)")
	assert.Equal(t, title, s.Status().Title)
	var html bytes.Buffer
	source := []byte(s.HistoryMarkdown("https://example.org/"))
	require.NoError(t, renderer.New(renderer.WithExtensions(extension.NewGFMHTMLRenderer())).Render(
		&html, source, parser.New(parser.WithExtensions(extension.NewGFMParser())).Parse(source)))
	assert.NotRegexp(t, "<(em|img|!--)", html.String())
	assert.Equal(t, 1, strings.Count(html.String(), "<a "))
	assert.Equal(t, 9, strings.Count(html.String(), "<td>"))
	assert.Contains(t, html.String(), "![a]|(b)")
	assert.Equal(t, s.steps.Following("").Count(), strings.Count(html.String(), "<li>"))
}

func TestTheClocksStepComesFromTheWait(t *testing.T) {
	s := withHistory(t, "cluster\ntopic t segment.ms=3600000\nproducer p\nproduce p t key=a\n"+
		"wait 2h\nproduce p t key=b")
	assert.Contains(t, s.HistoryMarkdown(""), "`wait 2h` → The clock")
}

func TestSegmentsThatComeAndGoInAHistoryHaveTrueLabels(t *testing.T) {
	s := withHistory(t, "cluster\ntopic t internal.segment.bytes=100\nproducer p\n"+
		"produce p t records=(a=1, b=2, c=3) every=1s\ndelete-records t before=3\nwait 10m")
	for step := range s.steps.Count() + 1 {
		require.NoError(t, s.Do(fmt.Sprint("steps to=", step)))
		assert.Empty(t, draw.Check(s.Frame(390, 680)), step)
		assert.Empty(t, labelsLike(s.Frame(390, 680), "deleted by retention"), step)
	}
}

func TestAHistorysPictureHasTheClientsThatAct(t *testing.T) {
	const begun = "cluster\ntopic t\nproducer old transactional.id=x\ntxn old init\n" +
		"txn old begin\nproduce old t records=(a=1)\n"
	for name, ending := range map[string]string{"dirty": "consume dirty t\ntxn old abort",
		"heir": "producer heir transactional.id=x\ntxn heir init\ntxn old commit"} {
		assert.Contains(t, withHistory(t, begun+ending).Status().Description, name)
	}
}

func TestThePictureOfTwoClustersHasThePartitionThatIsHarmed(t *testing.T) {
	s := withHistory(t, "cluster brokers=3\ntopic orders partitions=2 replicas=3\n"+
		"producer app enable.idempotence=false\nadd-mirror mirrormaker\ndrop-response app\n"+
		"produce app orders records=(alice=v1)\nwait 40s")
	require.NoError(t, s.Do("steps to=99"))
	assert.Contains(t, svg.String(s.Frame(900, 600)), "orders-1, one of 2 partitions")
}
