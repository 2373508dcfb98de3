//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

// placesOfOffers has the place of each of the verdict's buttons, from the corner of the first.
const placesOfOffers = `Object.fromEntries([...document.querySelectorAll("#offers button")]
	.map((button) => {
		const first = document.querySelector("#offers [data-id=records]").getBoundingClientRect();
		const { x, y } = button.getBoundingClientRect();
		return [button.dataset.id, [x, y - first.y].map(Math.round).join()];
	}))`

func TestAnOfferThatArrivesMovesNoOther(t *testing.T) {
	for _, size := range []setup{{w: 1280, h: 800}, {w: 1000, h: 800}, phone()} {
		p := enterSandbox(t, size)
		p.say("pause", "do slow b2 by=10s", "do slow b3 by=10s", "wait 4s", "do kill b1", "pause")
		p.awaitText("#offers [data-id=repair]", "brokers")
		before := eval[map[string]string](p.tab, placesOfOffers)
		assert.NotContains(t, before, "why")

		p.say("wait 15s", "pause")
		p.await("the offer of a replay", `document.querySelector("#offers [data-id=replay]")`)
		assert.Subset(t, eval[map[string]string](p.tab, placesOfOffers), before, size.w)
		p.assertOnScreen("#offers [data-id=why]")
	}
}

func TestTheWindowCutsOffNoOfferOfASolvedChallenge(t *testing.T) {
	for _, size := range []setup{{w: 1280, h: 800}, {w: 1280, h: 720}} {
		p := warm(t, size, "en/sandbox/#variant=challenge-deleted-key&motion=none")
		p.say("do stop b3", "do send shop accounts records=(carol)")
		for range 3 {
			p.say("wait 6s", "jump 1h")
		}
		p.say("do start b3", "wait 20s", "pause")
		p.await("all offers",
			`document.querySelector("#offers:has([data-id=next]) [data-id=replay]")`)
		p.assertOnScreen("#offers button")
	}
}

func TestAPhoneDrawsTheClientsThatItsButtonsMoveBetweenSites(t *testing.T) {
	for variant, clients := range map[string][]string{"drill": {"shop", "billing"},
		"challenge-failover": {"shop"}} {
		v := visitSandbox(t, phone(), "en")
		v.say("link #lesson=sandbox&variant=" + variant)
		v.await(variant, fmt.Sprintf("highwater.last.variant === %q", variant))
		var pressable []string
		for _, hit := range v.frame().Hits {
			pressable = append(pressable, hit.Line)
		}
		for _, client := range clients {
			assert.Contains(t, pressable, "select "+client, variant)
		}
	}
}
