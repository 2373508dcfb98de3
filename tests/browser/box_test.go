//go:build full

package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// recordAddresses keeps every address that the page gives itself.
const recordAddresses = `window.addresses = [];
	navigation.addEventListener("navigate", (event) => addresses.push(event.destination.url));`

func openBox(t testing.TB) *tab {
	p := newTab(t, setup{w: 1440, h: 900, before: recordAddresses, media: reducedMotion()})
	p.visit(siteURL + "en/#symptoms")
	p.await("the box", `!document.getElementById("box").hidden`)
	return p
}

// fillBox replaces the text in the front page's box.
func (p *tab) fillBox(text string) {
	p.click("#search")
	p.do(`document.activeElement.select()`)
	p.typeText(text)
}

func (p *tab) addPaste(text string) {
	p.click(".answer-paste textarea")
	p.typeText(text)
	p.click(".answer-paste button")
}

// see presses the buttons that lead to some places of the answer.
func (p *tab) see(places ...string) {
	for _, place := range places {
		button := fmt.Sprintf("[data-place=%q]", place)
		p.await(button, fmt.Sprintf("!!document.querySelector(%q)", button))
		p.click(button)
	}
}

func (p *tab) awaitAnswer(text string) {
	p.t.Helper()
	p.await(text, fmt.Sprintf(`document.querySelector(".answer-view")?.textContent
		.replace(/\s/g, " ").includes(%q)`, text))
}

func TestTheBoxAnswersAPasteAndKeepsItsSecrets(t *testing.T) {
	p := openBox(t)
	p.fillBox("why are there duplicates with password=hush1 on hush.example.org?")
	p.awaitText("#results", "uplicate")
	p.assertNoSimulator()

	p.fillBox("retention.ms=86400000\nlisteners=SSL://hush.example.org:9093\n" +
		"sasl.jaas.config=PlainLoginModule required \\\n password=\"hush2\"\n hush.key=1;")
	p.press(kb.Enter)
	p.awaitAnswer("A record stays for 24 h to 8 d")
	p.addPaste("segment.ms=3600000\nssl.key.password=hush3")
	p.awaitAnswer("24 h to 25 h")
	p.see("old-records", "old-records/whole-segments")
	p.awaitAnswer("once their newest record is 24 h old")
	p.click(".answer-side > summary")
	p.enter("retention.ms", "3 days")
	p.awaitAnswer("once their newest record is 3 d old")
	p.see("")
	p.awaitAnswer("3 d to 3 d 1 h")
	p.axeInBothThemes("an answer")

	kept := eval[string](p, `JSON.stringify([addresses, history.state, localStorage, sessionStorage,
		document.cookie, document.title, [...document.links].map((a) => a.href)])`)
	p.mu.Lock()
	kept += strings.Join(p.requests, " ")
	p.mu.Unlock()
	assert.Contains(t, kept, "ssl.key.password")
	assert.NotContains(t, kept, "hush")

	link := eval[string](p, "location.href")
	p.visit("about:blank")
	p.visit(link)
	p.awaitAnswer("sasl.jaas.config")
	p.assertText("pasted", `[name="segment.ms"] + small`)
	p.goTo(eval[string](p, `document.querySelector(".answer-see").href`))
	p.awaitScenePage()
	p.await("the reader's value",
		`f.shadowRoot.querySelector("svg").textContent.includes("3\u00a0d")`)
}

const stuckReader = "My hush consumer gets nothing new, but the topic grows.\n" +
	"isolation.level=read_committed"

func TestAQuestionGetsEqualCausesWithTheirConditions(t *testing.T) {
	const causes = `[...document.querySelectorAll(".suggestions > .suggestion-groups button")]`
	p := openBox(t)
	p.fillBox("Why do I get duplicates without any rebalance?")
	p.press(kb.Enter)
	p.awaitAnswer("If idempotence is off, and retries are on.")
	assertValue(p, true, causes+`.every((cause) => cause.checkVisibility() &&
		cause.querySelector("small").textContent.startsWith("If "))`)
	listed := eval[[]string](p, causes+".map((cause) => cause.outerHTML)")

	link := eval[string](p, "location.href")
	p.see("")
	p.awaitText("#results", "uplicate")
	p.visit("about:blank")
	p.visit(link + "&fits=restarted&facts=idempotent")
	p.awaitAnswer("Known causes in Kafka")
	assertValue(p, listed, causes+".map((cause) => cause.outerHTML)")
}

func TestAnotherProductGetsNoAnswerAndAKnownErrorIsFound(t *testing.T) {
	p := openBox(t)
	p.fillBox("Why is my MySQL replica lagging?")
	p.press(kb.Enter)
	p.awaitText("#nothing", "does not cover")
	p.fillBox("RecordTooLargeException")
	p.awaitText("#results", "too large")
	p.click("#results button")
	p.awaitAnswer("max.message.bytes")
}

func TestAComplaintListsCausesWithRecordedScenes(t *testing.T) {
	const plays = `document.querySelector(".diagnosis highwater-figure[scene=%s]")?.ready`
	p := openBox(t)
	p.fillBox(stuckReader)
	p.press(kb.Enter)
	p.awaitAnswer("Known causes in Kafka")
	p.click(".suggestions .diagnosis-fold")
	p.axeInBothThemes("the suggestions")
	p.see("nothing-read/open-transaction")
	p.await("its scene", fmt.Sprintf(plays, "blocking"))
	assertValue(p, false, `document.querySelector('[name="isolation.level"]').checkVisibility()`)
	p.click(".diagnosis-fold")
	p.awaitAnswer("Abort a hanging transaction")
	p.axeInBothThemes("a cause")
	p.leave("history.back()")
	p.awaitAnswer("Known causes in Kafka")
	p.see("nothing-read/hanging-transaction")
	p.await("the other scene", fmt.Sprintf(plays, "frozen"))

	p.mu.Lock()
	requests := strings.Join(p.requests, " ")
	p.mu.Unlock()
	assert.NotRegexp(t, `(highwater|highwater-svg|exporter)\.\w+\.wasm|picture\.html`, requests)
	assert.NotContains(t, requests+eval[string](p, `JSON.stringify([addresses, history.state,
		localStorage, sessionStorage, [...document.links].map((a) => a.href)])`), "hush")

	link := eval[string](p, "location.href")
	p.click(".answer-back")
	p.await("the front page", `document.getElementById("setup").hidden`)
	p.fillBox("auto.offset.reset=earliest")
	p.press(kb.Enter)
	p.awaitAnswer("resumes from the last commit")
	assertValue(p, "", `document.querySelector(".diagnosis").textContent`)

	p.visit("about:blank")
	p.visit(link)
	p.await("the linked cause", fmt.Sprintf(plays, "frozen"))
}

func TestTheBoxRefusesCorrectsAndTakesADirectory(t *testing.T) {
	p := openBox(t)
	const unknown = "ERROR The printer is on fire"
	p.fillBox(unknown)
	p.press(kb.Enter)
	p.awaitText("#nothing", "does not recognise this error")
	assertValue(p, unknown, `document.getElementById("search").value`)
	p.do(`document.getElementById("search").value = "a=b ".repeat(70000)`)
	p.click("#box-go")
	p.awaitText("#nothing", "256 KiB")
	assertValue(p, []bool{true, true, false}, `[["paste", 70000], ["drop", 70000], ["drop", 9]]
		.map(([type, count]) => {
			const data = new DataTransfer();
			data.setData("text/plain", "a=b ".repeat(count));
			const options = { cancelable: true, clipboardData: data, dataTransfer: data };
			const event = new (type === "paste" ? ClipboardEvent : DragEvent)(type, options);
			return !document.getElementById("search").dispatchEvent(event);
		})`)

	p.fillBox(describedTopic)
	p.press(kb.Enter)
	p.awaitText("#layout-result", "Writes stop")
	p.click(".answer-top p button")
	p.awaitAnswer("A broker may be away")
	p.click(".answer-back")
	p.await("the front page", `document.getElementById("setup").hidden`)
	p.fillBox("retention calculator")
	p.press(kb.Enter)
	p.awaitAnswer("7 d to 14 d")

	p.dropOn(".answer-lead", segments+"transactional-0")
	p.await("the inspector", `!!document.getElementById("inspector")?.contentDocument
		.getElementById("desk")?.textContent.includes("transactional-0")`)
	p.look("box-inspector")
}

func TestAQuestionOffersSymptomsToo(t *testing.T) {
	p := openBox(t)
	p.fillBox("Why do we lose messages?")
	p.await("the results", `document.getElementById("box-suggest").checkVisibility()`)
	p.click("#box-suggest")
	p.awaitAnswer("Records are lost or skipped")
}

func TestAnUnrecognisedTextStillLeadsToTheSymptoms(t *testing.T) {
	p := openBox(t)
	p.fillBox("ERROR The printer hush is on fire")
	p.press(kb.Enter)
	p.awaitText("#nothing", "does not recognise this error")
	assertValue(p, true, `document.getElementById("box-kind").checkVisibility()`)
	p.do(`Object.assign(document.getElementById("box-kind"), { value: "consumer" })
		.dispatchEvent(new Event("change"))`)
	p.awaitAnswer("Nothing was read from the first text")
	p.awaitAnswer("The consumer is stuck, or reads nothing")
	assert.NotContains(t, eval[string](p, "location.href"), "hush")
}

const describedTopic = "Topic: orders PartitionCount: 1 ReplicationFactor: 3 " +
	"Configs: cleanup.policy=compact,min.insync.replicas=3\n" +
	"Topic: orders Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3"

// BenchmarkBox times a text of each kind up to its answer, once the worker has loaded.
func BenchmarkBox(b *testing.B) {
	p := openBox(b)
	took := func(text string) float64 {
		p.do(fmt.Sprintf(`{ window.took = 0; const start = performance.now();
			new MutationObserver((_, observer) => {
				window.took = performance.now() - start;
				observer.disconnect();
			}).observe(document.querySelector(".answer-words"), { childList: true });
			document.getElementById("search").value = %q;
			document.getElementById("box-go").click(); }`, text))
		p.await("the answer", "window.took > 0")
		return eval[float64](p, "window.took")
	}
	took("group.id=billing")
	for b.Loop() {
		slowest := 0.0
		for _, text := range []string{"OffsetOutOfRangeException", "retention.ms=10000",
			"cleanup.policy=compact", "cleanup.policy=compact,delete", "acks=1\nretries=5",
			"a->b.enabled=true", describedTopic, stuckReader,
			"Old records are not deleted.\nretention.ms=60000"} {
			ms := took(text)
			fmt.Printf("%.30q: %.0f ms\n", text, ms)
			slowest = max(slowest, ms)
		}
		b.ReportMetric(slowest, "slowest-answer-ms")
	}
	b.ReportMetric(0, "ns/op")
}
