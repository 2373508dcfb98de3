package replay_test

import (
	"highwater/assets"
	"highwater/core/configs"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/app/replay"
	"highwater/viz/words/answer"
)

// The package of answers words this one's effects, so only an outer test can import it.
func init() {
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		panic(err)
	}
	replay.CausesOf = func(w *world.World) []configs.Cause {
		return answer.Causes(answer.OfWorld(texts, i18n.EN, w).Findings())
	}
}
