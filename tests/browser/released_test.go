//go:build full

package browser

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/link"
	"highwater/book/migrate"
	"highwater/tests/support/released"
	"highwater/tests/support/suite"
	"highwater/viz/app"
)

// The CLI's tests open every link. The page gets a sample of each release, and all that it opens
// in another way.
func TestReleasedLinksOpenInTheBrowser(t *testing.T) {
	p := newTab(t, setup{before: heard})
	for i, link := range released.Links(t) {
		if strings.Contains(link.Link, "#machine=") { // see TestReleasedSaveShopAndDesignOpen
			continue
		}
		isBare := strings.Contains(link.Link, "&ui=bare")
		if !isBare && link.File == "" && !suite.InSample(i, 5) {
			continue
		}
		if isBare && link.File == "" { // its page is a figure, without a status
			p.visit("about:blank")
			p.leaveFor(siteURL + link.Link)
			p.await(link.Name, fmt.Sprintf("heard.some((m) => m.stop === %q)", todaysStop(link)))
			assert.Empty(t, eval[[]string](p, failures), link.Name)
			continue
		}
		if link.File != "" {
			source, err := os.ReadFile(link.File)
			require.NoError(t, err)
			// A figure gets its file from its post, and only the whole page asks for one.
			_, keys, _ := strings.Cut(strings.Replace(link.Link, "&ui=bare", "", 1), "#")
			if isBare {
				link.Link = "en/open/#" + keys
			}
			p.visit(siteURL + link.Link)
			p.await("the file prompt", `"awaitingFile" in document.documentElement.dataset`)
			p.do(fmt.Sprintf(`{ const dataTransfer = new DataTransfer();
				dataTransfer.items.add(new File([%q], "my.lesson"));
				document.body.dispatchEvent(new DragEvent("drop", { dataTransfer })); }`, source))
			p.await("the lesson", loaded)
		} else {
			p.openReleased(link)
		}
		p.atRest()
		got := p.wholeStatus()
		t.Run(link.Name, func(t *testing.T) { link.Check(t, got) })
	}
}

// openReleased ends in the player. A link that leads to a scene's page must first open there.
func (p *tab) openReleased(old released.Link) {
	p.t.Helper()
	p.goTo(siteURL + old.Link)
	const isElsewhere = `/\/(scene|articles\/.*)\/$/.test(location.pathname)`
	p.await(old.Name, "("+loaded+") || "+isElsewhere)
	if !eval[bool](p, isElsewhere) {
		return
	}
	assert.NotRegexp(p.t, `[#&](j|whatif|ui)=`, old.Link, "it needs the player")
	if !eval[bool](p, `location.pathname.includes("/articles/")`) {
		p.awaitScenePage()
		assert.Empty(p.t, eval[[]string](p, failures), old.Name)
	}
	p.open(old.Link)
}

// todaysStop is the nearest one to the stop that a link showed when it was made.
func todaysStop(old released.Link) string {
	lesson := link.MustParse(old.Link).Get("lesson")
	place, _ := migrate.Place(link.To(lesson).With("at", old.State.Stop))
	return place.Get("at")
}

func TestReleasedProgressIsKept(t *testing.T) {
	p := newLearner(t, setup{}, "en", map[string]string{"highwater.read": "rolling compaction"})
	p.assertText("1 of 6 scenes read", "#route-storage [data-count]")
	p.open("en/segments/")
	assertValue(p, "rolling compaction", `localStorage.getItem("highwater.read")`)
	p.do("localStorage.clear()")
}

func TestReleasedSeenScenesAreCounted(t *testing.T) {
	p := newLearner(t, setup{}, "en",
		map[string]string{"highwater.scenes": "segments/full-file retention/files"})
	p.assertText("2 of 6 scenes read", "#route-storage [data-count]")
	p.do("localStorage.clear()")
}

func TestReleasedSaveShopAndDesignOpen(t *testing.T) {
	const shown = `[...document.querySelectorAll("#ending .design")]
		.map((design) => design.dataset.tries.trim().split(" ")[0]).join("_")`
	stored := released.ReadBrowser(t, released.Dir7b9989c3)
	chapter, shop, _ := strings.Cut(stored.Shop, "#shop=")
	p := newLearner(t, setup{before: figureProbes, media: reducedMotion()}, "en",
		stored.LocalStorage)
	p.visit(siteURL + stored.Shop)
	p.showLevel(0)
	assertValue(p, shop, shown)
	assertValue(p, true, `[...document.querySelectorAll("#ending [data-shared]")]
		.every((owner) => owner.textContent === owner.dataset.shared)`)
	p.await("the saved game", fmt.Sprintf("%s?.includes(%q)", machineLink,
		stored.LocalStorage["highwater.level.level-orders"]))

	design := released.Read[released.Link](t, "links.json", released.Dir7b9989c3)[0]
	p.do(fmt.Sprintf("location.hash = %q", strings.TrimPrefix(design.Link, chapter)))
	p.await("the attack", machineLink+`.includes("by=ghost&accident=lost_all_3_1_false")`)
	p.do("localStorage.clear()")
}

func TestReleasedBoxAddressOpensOnTheFrontPage(t *testing.T) {
	type link struct{ Link string }
	topic := released.Read[link](t, "box-links.json", released.Dir26caff11)[0]
	p := newTab(t, setup{media: reducedMotion()})
	p.visit(siteURL + topic.Link)
	p.awaitAnswer("1 ч")
	p.do("localStorage.clear()")
}

func TestReleasedPlaceAndVisitedStopsAreKept(t *testing.T) {
	p := newLearner(t, setup{before: figureProbes}, "en", map[string]string{
		"highwater.place": "tour segments full", "highwater.visited": "compaction/pass"})
	p.click("#learn")
	p.awaitScenePage()
	assertValue(p, []string{"segments", "full"}, `[lastMoment("f").lesson, lastMoment("f").stop]`)
	assert.Contains(t, eval[string](p, `localStorage.getItem("highwater.visited")`),
		"compaction/pass")
	p.do("localStorage.clear()")
}

// An article may speak to a frame without embed.js, so the messages are a promise too.
func TestReleasedFileMessages(t *testing.T) {
	p := newTab(t, setup{})
	p.visit(newStaticHost(t, t.TempDir()).post(`<script>
		window.heard = [];
		addEventListener("message", ({ source, data }) => {
			heard.push(data);
			if (data.highwater !== 1 || data.type !== "file") return;
			source.postMessage({ highwater: 1, name: "bad.lesson", file: new Blob(["?"]) }, "*");
		});
		</script><iframe src="` + siteURL + `en/open/?from=parent"></iframe>`))
	p.await("the error in the file", `heard.some((m) => m.highwater === 1 &&
		m.type === "error" && m.fatal === true && m.text.includes("bad.lesson"))`)
}

func TestReleasedLinksToStepsShowThem(t *testing.T) {
	p := newTab(t, setup{before: heard})
	for _, link := range released.Read[released.Link](t, "links.json", released.Dir8a5aeb5a,
		released.DirA8dde53f, released.Dir3ed2c29a, released.Dir63d0f311) {
		if strings.Contains(link.Link, "&steps=") {
			p.openReleased(link)
			if strings.Contains(link.Link, "&steps=records") { // the table, which has no turns
				p.await(link.Name, visibility("#fates tbody td"))
			} else {
				p.await(link.Name, "highwater.last.turn?.last > 0")
			}
			link.Check(t, p.wholeStatus())
		}
	}
}

func (p *tab) wholeStatus() (status app.Status) {
	text := eval[string](p, "JSON.stringify(highwater.last)")
	require.NoError(p.t, json.Unmarshal([]byte(text), &status))
	return status
}
