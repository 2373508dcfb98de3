//go:build full

package browser

import (
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lessonsearch"
)

// search enters a query on the front page and returns the links of the results.
func (p *tab) search(query string) []string {
	p.do(fmt.Sprintf(`{ const box = document.getElementById("search"); box.value = %q;
		box.dispatchEvent(new Event("input")) }`, query))
	p.await("results",
		fmt.Sprintf(`document.getElementById("results").dataset.query === %q`, query))
	return eval[[]string](p, `[...document.querySelectorAll("#results a")].map((a) => a.href)`)
}

func TestPageAndCLIRankAlike(t *testing.T) {
	p := newTab(t, setup{})
	p.visit(siteURL + "en/")
	response, err := http.Get(eval[string](p,
		`new URL(document.getElementById("search").dataset.index, location).href`))
	require.NoError(t, err)
	defer response.Body.Close()
	var data struct {
		Index     lessonsearch.Index
		Summaries []struct{ Href string }
	}
	require.NoError(t, json.NewDecoder(response.Body).Decode(&data))
	for i := range data.Index.Places { // a section's places differ in nothing that is published
		data.Index.Places[i].Summary.EN = data.Summaries[i].Href
	}
	for _, query := range []string{"min.insync", "why is my consumer stuck?", "Растёт лог", "батчи",
		"org.apache.kafka.clients.producer.KafkaProducer timeout", "acks=1 data loss?", "KIP-1279",
		"constructor of the idempotent produ", "max.inflight=1 breaks ordering?",
		"Отменённая транзакция становится закоммиченной", "KRaft quorum lost", "растёт лаг консь",
		"no leader after a rolling restart", "Консьюмер завис, а транзакций у нас нет",
		"Messages arrive out of order, and idempotence is enabled"} {
		want, _ := data.Index.Search(query)
		require.NotEmpty(t, want, query)
		got := p.search(query)
		require.Len(t, got, len(want), query)
		for i, place := range want {
			href := place.Summary.EN
			assert.Equal(t, siteURL+href, got[i], query)
			assert.Regexp(t, "/articles/|/procedures/#|/(scene/#lesson=)?"+place.Lesson+
				"/?([#&]at=)?"+place.Stop+"([#&]variant=)?"+place.Variant+"(&scene=)?$",
				href, query)
		}
	}
}

func TestSearchOpensTheMatchingStop(t *testing.T) {
	p := newTab(t, setup{before: figureProbes})
	p.visit(siteURL + "en/")
	assert.Empty(t, p.search("kubernetes"))
	assertValue(p, false, `document.getElementById("nothing").hidden`)
	p.search("last stable offset")
	assert.Contains(t, eval[string](p, `document.querySelector(".definition").textContent`), "LSO")
	assert.Contains(t, p.search("why are there duplicates?")[0], "/articles/producer/#a-lost-")
	found := p.search("What breaks if the MTRO ignores offline replicas?")
	at := slices.IndexFunc(found, regexp.MustCompile(`/scene/#lesson=take-a-rule`).MatchString)
	require.GreaterOrEqual(t, at, 0, found)
	p.visit(found[at])
	p.awaitScenePage()
	assertValue(p, "take-a-rule-away", `lastMoment("f").lesson`)
	p.visit(siteURL + "en/")
	p.visit(p.search("rack awareness")[0])
	p.await("first picture", loaded)
	assertStatus(p, "zones", "variant")
}

func TestNextBackAndDefinitionsByPointer(t *testing.T) {
	p := warm(t, setup{w: 390, h: 844}, "en/high-watermark/#motion=none")
	p.atRest()
	assertStatus(p, "stuck", "stop")
	p.click("#caption .term")
	p.await("a definition", `!document.getElementById("definition").hidden`)
	p.click("#buttons .next")
	p.await("the second stop", "highwater.last.stopIndex === 1")
	p.click("#buttons .prev")
	p.await("the first stop", "highwater.last.stopIndex === 0")
}
