package desktop

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/ops/box"
	"highwater/viz/draw"
)

var boxTexts = map[box.Kind]string{
	box.Log: "org.apache.kafka.common.errors.OutOfOrderSequenceException: The broker received " +
		"an out of order sequence number for secret-0",
	box.Topic:    "# secret\ncleanup.policy=compact\nssl.key.password=secret",
	box.Producer: "bootstrap.servers=secret.example.com:9092\nacks=1\nretries=5",
	box.Mirror:   "clusters=a,b\na.bootstrap.servers=secret:9092\na->b.enabled=true",
	box.Layout: "Topic: t\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: " +
		"min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2",
}

func TestTheBoxAnswersEachKindAndStoresNoPastedText(t *testing.T) {
	settings := filepath.Join(t.TempDir(), "desktop.json")
	u := launch(t, Options{Lang: "en", SettingsFile: settings})
	for kind, text := range boxTexts {
		u.pasteText(text)
		require.Equal(t, kind, u.boxView().Kind)
		for _, u.size = range []draw.Pt{{X: 390, Y: 844}, {X: 760, Y: 460}, {X: 1280, Y: 720}} {
			assert.Empty(t, draw.Check(u.look()), "%s, %v", kind, u.size)
		}
		u.click("@form/scene")
		require.Nil(t, u.dialog, kind)
		if u.screen == pageScreen { // its scene has none of the reader's values
			u.click("← Back")
		} else {
			u.click("Back to the answer")
		}
		require.Equal(t, answerScreen, u.screen, kind)
		u.press("Control+KeyC", "Escape")
		u.save()
		assert.NotContains(t, fileText(t, settings)+u.os.terminal+u.os.clipboard, "secret", kind)
	}
	u.pasteText("why are there duplicates on secret?")
	u.press("Enter")
	require.Equal(t, answerScreen, u.screen)
	u.press("Escape", "Control+KeyA")
	u.pasteText("how do duplicates arise on secret?")
	assert.Contains(t, u.text(), "Taken for a question")
	u.press("Enter")
	require.Equal(t, pageScreen, u.screen)
	u.save()
	assert.NotContains(t, fileText(t, settings), "secret")
}

func TestAnAnswerFollowsItsFieldsAndASecondPasteAndReturnsFromItsLink(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.enter("acks=1")
	assert.Contains(t, u.text(), "lose, duplicate and reorder")
	u.click("acks", "all", "retries")
	u.enter("many")
	assert.Contains(t, u.text(), "retries takes a whole number")
	u.press("Escape")
	u.Type("3")
	u.click("delivery.timeout.ms")
	assert.Contains(t, u.text(), "use up the retries in 560 ms")
	u.pasteText("producer.retry.backoff.ms=1000")
	assert.Contains(t, u.text(), "use up the retries in 3 s")
	u.click("Copy a link", "Ask something else")
	u.press("Control+KeyV")
	assert.Contains(t, u.text(), "use up the retries in 3 s")
	u.click("Taken for", "A topic's or broker's configs")
	assert.Equal(t, box.Topic, u.boxView().Kind)
}

const stuckReader = "My secret consumer gets nothing new.\nisolation.level=read_committed"

func TestAComplaintListsCausesAndAPressOpensOne(t *testing.T) {
	settings := filepath.Join(t.TempDir(), "desktop.json")
	u := launch(t, Options{Lang: "en", SettingsFile: settings})
	checkSizes := func() {
		u.Wait()
		for _, u.size = range []draw.Pt{{X: 390, Y: 844}, {X: 760, Y: 460}, {X: 1280, Y: 1400}} {
			assert.Empty(t, draw.Check(u.look()), u.size)
		}
	}
	u.pasteText(stuckReader)
	checkSizes()
	assert.Contains(t, u.text(), "If the consumer has")
	u.click("@form/cause/0/nothing-read/open-transaction")
	checkSizes()
	assert.Contains(t, u.own.figure.figures[0].player.Source, "scene: blocking")
	assert.NotContains(t, u.text(), "Taken for")
	u.click("How to fix it")
	assert.Contains(t, u.text(), "Abort a hanging transaction")
	u.click("Known causes", "@form/cause/0/nothing-read/hanging-transaction")
	u.Wait()
	assert.Contains(t, u.own.figure.figures[0].player.Source, "scene: frozen")
	u.click("What your settings mean")
	assert.Contains(t, u.text(), "resumes from the")
	u.size.Y = 3000
	u.click("Records are read again", "@form/page.box-none", "@form/all/0/order")
	assert.Equal(t, "order", u.boxView().Place)
	u.save()
	assert.NotContains(t, fileText(t, settings), "secret")

	u.click("Ask something else")
	u.pasteText("auto.offset.reset=earliest")
	assert.Empty(t, u.boxView().Place, "the symptom was the earlier text's")

	u.click("Ask something else")
	u.press("Control+KeyA")
	u.enter("We lose messages with acks=1")
	u.click("@form/cause/0/lost/acks-leader")
}

func TestAQuestionGetsItsCausesAndAWayToTheBook(t *testing.T) {
	for question, cause := range map[string]string{
		"consumer lag is growing on only one partition":                   "slow-consumer",
		"After a retry, batches 1,2,3 arrive out of order":                "retry-overtaken",
		"why is every second offset skipped?":                             "offset-gaps",
		"My records were acknowledged, but lost after the leader changed": "acks-leader",
	} {
		u := launch(t, Options{Lang: "en"})
		u.size.Y = 2000
		u.enter(question)
		require.Equal(t, answerScreen, u.screen, question)
		var controls []string
		for _, hit := range u.look().Hits {
			controls = append(controls, hit.Line)
		}
		assert.Contains(t, strings.Join(controls, " "), "/"+cause, question)
		u.click("Search the book")
		assert.Equal(t, startScreen, u.screen, question)
		assert.NotEmpty(t, u.catalog.results, question)
	}
}

func TestAnAnswerHasTheKeysAndTheWayBackOfAPage(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.pasteText("A deleted key came back after a broker was offline.\ncleanup.policy=compact")
	list := u.boxView().Place
	u.click("@form/cause/0/comes-back/missed-delete")
	u.size = draw.P(760, 460)
	u.Wait()
	assert.Contains(t, u.text(), "example values", "the note is above the picture")
	u.press("End")
	assert.Positive(t, u.form.answer.Offset)
	u.press("Home")
	assert.Zero(t, u.form.answer.Offset)
	u.press("Alt+ArrowLeft")
	assert.Equal(t, list, u.boxView().Place)
	u.click("@toolbar/back")
	assert.Equal(t, startScreen, u.screen)
}

func TestAProcedureOpensUnderItsRemedy(t *testing.T) {
	const title = "Delete the records below an offset"
	u := launch(t, Options{Lang: "en"})
	u.pasteText("ERROR Records of partition t-0 can not be deleted due to the configured policy")
	assert.NotContains(t, u.text(), "tried on")
	assert.NotContains(t, u.text(), "What to look at first")
	u.click(title)
	assert.Contains(t, u.text(), "What to look at first")
	u.click(title)
	assert.NotContains(t, u.text(), "What to look at first")
}

func TestAQuestionOffersSymptomsToo(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.pasteText("Сообщения пропадают")
	u.click("Known causes")
	assert.Contains(t, u.text(), "Records are lost or skipped")
}

func TestADroppedFileOfSeveralTopicsGivesAChoice(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.Open(tempFile(t, "topics.yaml", "one:\n  retention.ms: 1000\ntwo:\n  retention.ms: 7200000"))
	u.click("@form/page.box-which", "two")
	assert.Contains(t, u.boxView().Link, "retention.ms:2h")
}

func TestATextWithoutAnAnswerStaysInTheBox(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.pasteText("int main() {\n  return 0;\n}")
	assert.Contains(t, u.text(), "was not recognised")
	assert.Contains(t, u.text(), "return 0;")
	u.pasteText(strings.Repeat("acks=1\n", box.BytesMax/4))
	assert.Contains(t, u.text(), "larger than 256 KiB")
	assert.NotContains(t, u.text(), "acks=1", "the text does not reach the field")
}
