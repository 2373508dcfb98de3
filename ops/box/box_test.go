package box

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/ops/pastesigns"
	"highwater/sim/trace"
	"highwater/text/amount"
	"highwater/text/markup"
	"highwater/viz/form"
)

func paste(t testing.TB, texts ...string) *Box {
	t.Helper()
	var b Box
	for _, text := range texts {
		require.NoError(t, b.Paste(text), text)
	}
	return &b
}

// guaranteed is said for the answer of the values alone, whatever the text complains of.
func guaranteed(t testing.TB, b *Box) string {
	require.NoError(t, b.See(""))
	return said(b)
}

// said is what a reader sees of the answer without unfolding anything.
func said(b *Box) string {
	a := b.View(amount.EN).Answer
	lines := slices.Concat([]string{a.Headline, a.Explanation, a.Conditions}, a.Warnings, a.Remarks)
	for _, p := range a.Parts {
		lines = append(lines, p.Title+": "+p.Value)
	}
	if a.Scene != nil {
		lines = append(lines, a.Scene.Note)
	}
	return strings.ReplaceAll(markup.Plain(strings.Join(lines, "\n")), "\u00a0", " ")
}

// field is a value and its source.
func field(b *Box, name string) string {
	fields := b.View(amount.EN).Answer.Fields
	f := fields[slices.IndexFunc(fields, func(f form.Field) bool { return f.Name == name })]
	return strings.ReplaceAll(f.Value, "\u00a0", " ") + " " + string(f.Source)
}

type report struct {
	kind, text string
	pieces     []string
}

func reports(t testing.TB) (list []report) {
	data, err := os.ReadFile("testdata/reports.txt")
	require.NoError(t, err)
	for _, block := range strings.Split(string(data), "\n=== ")[1:] {
		heading, text, _ := strings.Cut(block, "\n")
		pieces := strings.Split(heading, " | ")
		list = append(list, report{kind: pieces[0], pieces: pieces[1:], text: text})
	}
	return list
}

func answerTo(t testing.TB, text string) (kind, answer string) {
	var b Box
	if err := b.Paste(text); err != nil {
		return "refused", Explain(err, amount.EN)
	}
	if b.kind == Question {
		return string(Question), ""
	}
	return string(b.kind), guaranteed(t, &b)
}

func TestReportsGetTheirAnswersHoweverTheyWereSaved(t *testing.T) {
	for _, r := range reports(t) {
		kind, answer := answerTo(t, r.text)
		assert.Equal(t, r.kind, kind, r.text)
		for _, piece := range r.pieces {
			assert.Contains(t, answer, piece, r.text)
		}
		saved := "\ufeff# retention.ms=5 and acks=0 gave a NotEnoughReplicasException\n" + r.text
		_, again := answerTo(t, strings.ReplaceAll(saved+"\n", "\n", "\r\n"))
		assert.Equal(t, answer, again, r.text)
	}
}

func TestThePageSendsMessagesOnAndKeepsQuestions(t *testing.T) {
	phrases := pastesigns.Phrases()
	mayBeMore := func(line string) bool {
		lacks := func(piece string) bool { return !strings.Contains(line, piece) }
		signs := regexp.MustCompile(pastesigns.Signs)
		return signs.MatchString(line) || slices.ContainsFunc(phrases,
			func(pieces []string) bool { return !slices.ContainsFunc(pieces, lacks) })
	}
	for _, line := range []string{"The coordinator is not aware of this member.",
		"NOT_ENOUGH_REPLICAS", "Connection to node -1 could not be established. Broker may not " +
			"be available."} {
		assert.True(t, mayBeMore(line), line)
		assert.Equal(t, Log, paste(t, line).kind)
	}
	for _, line := range []string{"Our retention.ms is set to 5000, and nothing goes",
		"I ran `KAFKA_LOG_RETENTION_MS` with 5000"} {
		assert.True(t, mayBeMore(line), line)
		assert.Contains(t, guaranteed(t, paste(t, line)), "stays for 5 s")
	}
	for _, line := range []string{"Why are there duplicates?", "retention calculator",
		"My consumer group is stuck after a leader election", "min.insync.replicas",
		"offset commit", "Why does __consumer_offsets grow?"} {
		assert.False(t, mayBeMore(line), line)
		assert.Equal(t, Question, paste(t, line).kind)
	}
}

func TestSourcesAndWarningsSurviveAnEditAndTheLink(t *testing.T) {
	b := paste(t, "remote.storage.enable=true\nlocal.retention.ms=1000\nsegment.ms=604800000\n"+
		"log.retention.hours=48\nretention.bytes=$SIZE")
	require.NoError(t, b.Set("messages", "50"))
	var other Box
	require.NoError(t, other.Open("https://example.org/en/"+b.View(amount.EN).Link))
	assert.Equal(t, b.View(amount.RU), other.View(amount.RU))
	assert.Equal(t, "7 d pasted", field(&other, "segment.ms"))
	assert.Equal(t, "2 d inherited", field(&other, "retention.ms"))
	assert.Equal(t, "50 msg/s typed", field(&other, "messages"))
	assert.Equal(t, "1 GiB default", field(&other, "segment.bytes"))
	assert.Contains(t, said(&other), "Not modelled: remote.storage.enable=true")
	assert.Contains(t, said(&other), "local.retention.ms")
	assert.Contains(t, said(&other), "may not be yours: retention.bytes")
	require.NoError(t, other.Set("retention.bytes", "1 GB"))
	assert.NotContains(t, said(&other), "may not be yours")
}

func TestASecondPasteAddsByKafkasPrecedence(t *testing.T) {
	const alter = "kafka-configs.sh --alter --topic lab "
	b := paste(t, "retention.ms=10000", alter+"--add-config segment.ms=10000",
		"log.retention.hours=1\nlog.retention.check.interval.ms=1000")
	assert.Contains(t, said(b), "A record stays for 10 s to 21 s")
	require.NoError(t, b.Paste(alter+"--delete-config segment.ms"))
	assert.Equal(t, "7 d default", field(b, "segment.ms"))
}

func TestSeveralTopicsGiveAChoiceAndKeepTheirOwnValues(t *testing.T) {
	b := paste(t, "Topic: a PartitionCount: 3 Configs: retention.ms=1000\n"+
		"Topic: b PartitionCount: 1 Configs: segment.ms=2000", "log.retention.hours=1")
	require.Len(t, b.View(amount.EN).Topics, 2)
	require.NoError(t, b.Set("segment.ms", "1h"))
	require.NoError(t, b.Choose("b"))
	assert.Equal(t, "1 h inherited", field(b, "retention.ms"))
	assert.Equal(t, "2 s pasted", field(b, "segment.ms"))
	require.NoError(t, b.Choose("a"))
	assert.Equal(t, "1 s pasted", field(b, "retention.ms"))
	assert.Equal(t, "1 h typed", field(b, "segment.ms"))
}

const described = "Topic: orders PartitionCount: 1 ReplicationFactor: 2 Configs: " +
	"retention.ms=1000\nTopic: orders Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2\n"

func TestTheReaderCorrectsTheKind(t *testing.T) {
	b := paste(t, described)
	require.NoError(t, b.Set("min.insync.replicas", "2"))
	assert.EqualValues(t, "fails", b.View(amount.EN).Table.Judgement)
	require.NoError(t, b.TakeAs(Topic))
	assert.Equal(t, "1 s pasted", field(b, "retention.ms"))
	require.NoError(t, b.TakeAs(Mirror))
	assert.Contains(t, said(b), "no settings of this kind")

	b = paste(t, "Is retention.ms=1000 enough?")
	assert.Equal(t, Question, b.kind)
	require.NoError(t, b.TakeAs(Topic))
	assert.Equal(t, "1 s pasted", field(b, "retention.ms"))
}

func TestARefusalNamesItsCauseAndChangesNothing(t *testing.T) {
	b := paste(t, "retention.ms=1000")
	before := b.View(amount.EN)
	assert.ErrorContains(t, b.Paste(strings.Repeat("x", BytesMax+1)), "256 KiB")
	assert.ErrorContains(t, b.Paste(strings.Repeat("lorem ipsum ", 40)), "not recognised")
	assert.ErrorContains(t, b.Add("hello"), "neither configs")
	assert.ErrorContains(t, b.Set("segment.ms", "soon"), "segment.ms cannot be")
	assert.ErrorContains(t, b.TakeAs(Log), "does not recognise this error")
	assert.ErrorContains(t, b.TakeAs(Layout), "no partitions")
	assert.ErrorContains(t, b.Open("#setup=log&values=nothing"), "holds no answer")
	assert.ErrorContains(t, b.Open("#setup=topic&values=note.odd:x"), "unknown setting")
	assert.Equal(t, before, b.View(amount.EN))
}

// secrets all contain "hush". The JAAS lines are wrapped with and without a backslash.
const secrets = `
bootstrap.servers=hush.example.org:9092
ssl.key.password=hush1
sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \
  username="hush2" \
  hush.continued=1
  hush.retention.key=7
  password="hush3";
hush.example.org:9092
listener.name.hush.ssl.key.password=x
segment.ms=hush4
linger.ms=hush5
offset.lag.max=hush6
auto.offset.reset=hush8
replication.factor=hush9
`

func TestNoSecretReachesALink(t *testing.T) {
	journal := regexp.MustCompile(`&j=([\w.~-]+)`)
	for _, text := range []string{"retention.ms=1000" + secrets, "acks=1\nretries=3" + secrets,
		"clusters=hush,b\nhush->b.enabled=true" + secrets, described + secrets,
		"Connection to node 1 (hush/10.0.0.1:9092) could not be established" + secrets,
		"message.timeout.ms=1\ntransactional.id=hush" + secrets,
		"is my password hush7 safe?"} {
		b := paste(t, text)
		for _, kind := range kinds {
			if b.TakeAs(kind) != nil {
				continue
			}
			v := b.View(amount.EN)
			links := v.Link + fmt.Sprint(v.Table)
			if v.Answer != nil {
				links += fmt.Sprint(v.Answer.Scene, v.Answer.Fields, v.Answer.Warnings,
					v.Answer.Symptoms)
			}
			for _, m := range journal.FindAllStringSubmatch(links, -1) {
				commands, err := trace.ParseLink(m[1])
				require.NoError(t, err)
				links += fmt.Sprint(commands)
			}
			assert.NotContains(t, links, "hush", kind)
		}
	}
	assert.Contains(t, paste(t, "retention.ms=1"+secrets).link(), "sasl.jaas.config")
	assert.NotContains(t, paste(t, "retention.ms=1\nkafka.data.internal:9092").link(), "internal")
}

// BenchmarkAnswer times a report of each kind, from the text to the answer.
func BenchmarkAnswer(b *testing.B) {
	for _, r := range slices.CompactFunc(reports(b),
		func(a, b report) bool { return a.kind == b.kind }) {
		b.Run(r.kind, func(b *testing.B) {
			for b.Loop() {
				answerTo(b, r.text)
			}
		})
	}
}

func TestATopicThatWasNotListedIsNotKnownToSurvive(t *testing.T) {
	b := paste(t, "Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3")
	assert.Contains(t, fmt.Sprint(b.View(amount.EN).Table), "Not known")
}

func TestAProducerTakesTheTopicThatIsPastedAfterIt(t *testing.T) {
	b := paste(t, "acks=all", "min.insync.replicas=1")
	require.NoError(t, b.TakeAs(Producer))
	assert.Contains(t, said(b), "can lose records")
	assert.Equal(t, "1 pasted", field(b, "min.insync.replicas"))
	assert.Equal(t, "3 assumed", field(b, "replication.factor"))
}

func TestAFaultLeadsInTheLinkTooUntilItsFieldIsCorrected(t *testing.T) {
	for _, c := range []struct{ text, russian, name, value string }{
		{"acks=ALL", "не запустится", "acks", "all"},
		{"transactional.id=a\ntransaction.timeout.ms=1000000", "не запустится",
			"transaction.max.timeout.ms", "1 h"},
		{"kafka-topics.sh --create --topic t --config retention.hours=1", "отклонит",
			"retention.ms", "1 h"},
		{"a->b.enabled=true\nb->a.enabled=true\nreplication.policy.class=IdentityReplicationPolicy",
			"по кругу", "replication.policy.class", "Default"},
	} {
		var b Box
		require.NoError(t, b.Open(paste(t, c.text).link()))
		answer := b.View(amount.RU).Answer
		assert.Contains(t, answer.Headline, c.russian)
		assert.Empty(t, answer.Parts, c.text)
		assert.Equal(t, c.name, answer.Decides)
		require.NoError(t, b.Set(c.name, c.value))
		assert.NotContains(t, b.View(amount.RU).Answer.Headline, c.russian)
	}
}
