//go:build full

package causescene_test

import (
	"fmt"
	"io/fs"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/ops/causescene"
	"highwater/publish/article"
	"highwater/sim/quantity"
	"highwater/sim/world"
	"highwater/text/amount"
	"highwater/viz/app"
)

func TestEverySceneHasTheValuesThatItDeclares(t *testing.T) {
	options := article.Options{Texts: assets.Texts, Lang: "en"}
	for _, name := range assets.LessonNames() {
		text, err := fs.ReadFile(assets.Lessons(), name+".lesson")
		require.NoError(t, err)
		options.Lessons = append(options.Lessons,
			app.Source{Name: name + ".lesson", Text: string(text)})
	}
	for _, scene := range causescene.All {
		doc, err := article.Parse(scene.Name, []byte(scene.Block()))
		require.NoError(t, err)
		live, err := doc.Open(0, options)
		require.NoError(t, err)
		timeline := live.Session.History().Timeline
		w := timeline.World(live.Session.Status().Step)
		for _, value := range scene.Has {
			name, words, _ := strings.Cut(value, "=")
			if values := valuesOf(w, name); values != nil {
				assert.Contains(t, values, words, "%s: %s", scene.Name, name)
			} else { // a consumer's or MirrorMaker's
				assert.Contains(t, fmt.Sprint(timeline.Journal().Lines), value, scene.Name)
			}
		}
	}
}

// valuesOf returns what the topics and the producers of a world have for a config, in words.
func valuesOf(w *world.World, name string) (values []string) {
	add := func(value string, ok bool) {
		ms, err := strconv.ParseInt(value, 10, 64)
		if err == nil && strings.HasSuffix(name, ".ms") {
			value = strings.Join(strings.Fields(quantity.Milliseconds.Words(amount.EN, ms)), " ")
		}
		if ok {
			values = append(values, value)
		}
	}
	for b := range w.AllBrokers() {
		for _, r := range b.Replicas {
			add(r.Log.Config.Get(name))
		}
	}
	for _, p := range w.Producers {
		add(p.Client.Config.Get(name))
	}
	return values
}
