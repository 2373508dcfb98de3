package turns_test

import (
	"flag"
	"io/fs"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/explain/protocol"
	"highwater/tests/support/suite"
	"highwater/text/i18n"
	"highwater/viz/app"
	"highwater/viz/app/player"
	"highwater/viz/words/turns"
)

var _ = flag.Bool("rewrite", false, "rewrite the golden conversations")

var shipped = sync.OnceValues(func() (*i18n.Texts, error) { return i18n.Parse(assets.Texts) })

func texts(t testing.TB) *i18n.Texts {
	all, err := shipped()
	require.NoError(t, err)
	return all
}

func source(t testing.TB, id string) app.Source {
	text, err := fs.ReadFile(assets.Lessons(), id+".lesson")
	require.NoError(t, err)
	return app.Source{Name: id + ".lesson", Text: string(text)}
}

func play(t testing.TB, id, variant string) *player.Run {
	l, err := lesson.Parse(id+".lesson", []byte(source(t, id).Text))
	require.NoError(t, err)
	played, err := l.Play(variant, nil)
	require.NoError(t, err)
	return player.RunOf(played)
}

func tell(t testing.TB, r *player.Run, steps turns.Range) *turns.Told {
	return turns.Tell(texts(t), i18n.EN, r, steps, nil)
}

func printed(t *testing.T, r *player.Run, scene string) string {
	return strings.Join(tell(t, r, turns.SceneRange(r, scene)).Lines(), "\n") + "\n"
}

func TestWordsAndFieldsFollowRenames(t *testing.T) {
	r := play(t, "idempotence", "article")
	assert.Contains(t, printed(t, r, "number"), "Broker 0 appends #42=paid")
	told := tell(t, r, turns.SceneRange(r, "number"))
	assert.Equal(t, "0:1,2:3",
		told.Value(protocol.Field{Name: "newIsrWithEpochs", Value: "1:1,3:3"}))
}

func TestEveryFigureOfTheBook(t *testing.T) {
	for _, chapter := range course.Builtin().Chapters() {
		doc := readChapter(t, chapter.ID)
		options := optionsFor(t, doc)
		for i, f := range doc.Figures {
			if !suite.Full && i > 0 {
				break
			}
			t.Run(chapter.ID+"/"+f.Scene(), func(t *testing.T) {
				live, err := doc.Open(i, options)
				require.NoError(t, err)
				require.NoError(t, live.Session.OpenLink(live.Link))
				if live.IsMachine { // its own steps only set it up
					return
				}
				assert.NotEmpty(t, live.Session.ConversationLines())
				r, stops := player.RunOf(live.Session.History()), live.Session.FigureReport().Stops
				stepAt := func(stop int) int {
					require.NoError(t, live.Session.Do("seek stop="+stops[stop].ID))
					return live.Session.FigureReport().Step
				}
				checkRange(t, r, turns.Range{First: stepAt(0) + 1, Last: stepAt(len(stops) - 1)})
				_, scene, _ := strings.Cut(f.Scene(), "/")
				checkBranches(t, r, checkRange(t, r, turns.SceneRange(r, scene)))
				checkChoices(t, live.Session, scene)
			})
		}
	}
}

// checkChoices goes through a scene at both ends of its control.
func checkChoices(t *testing.T, s *app.Session, scene string) {
	control := s.FigureReport().Control
	if control == nil {
		return
	}
	for _, i := range []int{0, len(control.Positions) - 1} {
		require.NoError(t, s.Do(control.Positions[i].Line))
		r := player.RunOf(s.History())
		checkRange(t, r, turns.SceneRange(r, scene))
	}
}

func BenchmarkTell(b *testing.B) {
	r, all := play(b, "deleted-comes-back", ""), texts(b)
	for b.Loop() {
		turns.Tell(all, i18n.EN, r, turns.SceneRange(r, "key-returns"), nil)
	}
}

func TestMirrorMakerGoesBackInATruncatedLogAndIsNotStoppedByTheAdvice(t *testing.T) {
	told := printed(t, play(t, "unclean-source", "mirrormaker"), "unnoticed")
	assert.Contains(t, told, "finds its position beyond the end of A's log")
	assert.NotContains(t, told, "shut down")
}
