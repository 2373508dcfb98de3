package tests

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/tests/support/stagecheck"
	"highwater/viz/app"
	"highwater/viz/draw"
)

const crowdedScene = `lesson id=x screen=%s
en: Many moves

cluster brokers=2
topic orders replicas=2
producer shop

scene all

produce shop orders records=(alice=placed, bob=placed, carol=placed)

say at=first subject=all%s
en: Three orders are written.

move send on=shop
en: Send another order to the leader

move stop on=b1
en: Stop it

move crash on=b1
en: Crash it

move read on=b1/orders-0/1
en: Read it

move wait
en: Wait

wait 1s

say at=later
en: A second has passed.
`

// checkOwnButtons draws an author's figure at each width, and passes on the places of its groups.
func checkOwnButtons(t *testing.T, lesson, keys string, check func(place func(string) draw.Box)) {
	s, err := app.New(app.Options{Lessons: []app.Source{{Name: "x.lesson", Text: lesson}},
		Texts: assets.Texts, Chrome: app.Canvas})
	require.NoError(t, err)
	require.NoError(t, s.OpenLink("#lesson=x&ui=bare&lang=en"+keys))
	if keys != "" {
		say(t, s, "seek stop=first")
	}
	for _, width := range figureWidths {
		f := s.Frame(width, s.FigureHeight(width))
		assert.Empty(t, draw.Check(f), width)
		assert.Empty(t, stagecheck.Buttons(f), width)
		check(func(id string) draw.Box {
			i := slices.IndexFunc(f.Groups, func(g draw.Group) bool { return g.ID == id })
			require.Positive(t, i, "%s is not drawn at %v", id, width)
			return f.Groups[i].Box
		})
	}
}

func TestAnAuthorsSceneKeepsRoomForItsButtons(t *testing.T) {
	screens := map[string]string{"cluster": " show=(followers)", "replicas": "", "stage": "",
		"producer": ""}
	for screen, parts := range screens {
		t.Run(screen, func(t *testing.T) {
			lesson := fmt.Sprintf(crowdedScene, screen, parts)
			checkOwnButtons(t, lesson, "&scene=all", func(place func(string) draw.Box) {
				broker := place("b1")
				assert.Greater(t, place("move wait").Y, broker.Bottom())
				if screen == "producer" { // its lanes have no feet
					broker = broker.Pad(0, -2*place("move stop").H)
				}
				assert.True(t, broker.Holds(place("move stop").Join(place("move crash")), 0))
			})
		})
	}
}

func TestAnAuthorsMachineHasAButtonForAClientInASite(t *testing.T) {
	text, err := os.ReadFile(root + "/assets/lessons/machine-two-sites.lesson")
	require.NoError(t, err)
	lesson := strings.Replace(string(text), "id=machine-two-sites", "id=x", 1)
	lesson = strings.Replace(lesson, "\nmove ",
		"\nmove own on=shop do=(crash shop)\nru: Уронить\nen: Crash it at once\n\nmove ", 1)
	checkOwnButtons(t, lesson, "", func(place func(string) draw.Box) {
		assert.False(t, place("move own on=shop").Empty())
	})
}
