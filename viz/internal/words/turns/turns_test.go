package turns_test

import (
	"flag"
	"io/fs"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/lesson"
	"highwater/internal/course"
	"highwater/internal/model/conversation"
	"highwater/internal/model/protocol"
	"highwater/internal/publish/article"
	"highwater/internal/testutil/golden"
	"highwater/internal/testutil/suite"
	"highwater/viz/app"
	"highwater/viz/i18n"
	"highwater/viz/internal/player"
	"highwater/viz/internal/words/turns"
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

func printed(t *testing.T, r *player.Run, scene string) string {
	return strings.Join(turns.Lines(texts(t), i18n.EN, r, turns.SceneRange(r, scene)), "\n") + "\n"
}

func TestGoldenConversations(t *testing.T) {
	for scene, id := range map[string]string{"key-returns": "deleted-comes-back",
		"full-file": "segments", "number": "idempotence", "slow-follower": "high-watermark",
		"lowest-mcco": "mcco-mtro", "homecoming": "failback", "atomic": "transactions",
		"short-scan": "index", "clean-transfer": "tombstones-and-markers",
		"revived-transfer": "wrong-marker", "blackout": "failover", "stall": "epoch-ratchet",
		"newcomer": "new-replica", "early-ok": "leader-change",
		"two-timers": "tombstones-and-markers", "rounding": "offsets-mm2",
		"sharing": "basics-partitions", "empty-log": "retention", "order": "idempotence",
		"batch-size": "codecs", "full-disk": "price-of-safety"} {
		golden.File(t, "testdata/"+scene+".txt", printed(t, play(t, id, ""), scene))
	}
}

func TestWordsAndFieldsFollowRenames(t *testing.T) {
	r := play(t, "idempotence", "article")
	assert.Contains(t, printed(t, r, "number"), "Broker 0 appends #42=paid")
	told := turns.Tell(texts(t), i18n.EN, r, turns.SceneRange(r, "number"))
	assert.Equal(t, "0:1,2:3",
		told.Value(protocol.Field{Name: "newIsrWithEpochs", Value: "1:1,3:3"}))
}

func TestEveryFigureOfTheBook(t *testing.T) {
	for _, chapter := range course.Builtin().Chapters() {
		doc, err := article.Read("../../../../web/articles/" + chapter.ID + ".en.md")
		require.NoError(t, err)
		options := article.Options{Texts: assets.Texts, TrustsTerms: true}
		for _, id := range doc.Lessons() {
			options.Lessons = append(options.Lessons, source(t, id))
		}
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
				checkRange(t, r, turns.SceneRange(r, scene))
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

func TestAccidents(t *testing.T) {
	accidents := []string{"level-orders&by=ghost", "level-bills&by=ghost", "level-erasure&by=ghost",
		"machine-acks&moves=1s_slow~b2_1s_slow~b3_2s_off~b1_12s",
		"machine-retries&moves=1s_send_1s_crash_20s", "machine-cleanup&moves=1s_wait_2s_wait_1s",
		"machine-deleted-key&moves=1s_off~b2_2s_delete_2s_wait_2s_wait_2s_on~b2_8s",
		"machine-two-sites&moves=2s_cut_3s_off_2s_fail-over_20s"}
	if !suite.Full {
		accidents = accidents[:1]
	}
	for _, link := range accidents {
		id, _, _ := strings.Cut(link, "&")
		t.Run(id, func(t *testing.T) {
			s, err := app.New(app.Options{Lessons: []app.Source{source(t, id)},
				Texts: assets.Texts})
			require.NoError(t, err)
			start := s.History().Timeline.Len()
			require.NoError(t, s.OpenLink("#lesson="+link+"&v=11"))
			if s.History().Lesson.IsLevel() {
				require.NoError(t, s.Do("machine next"))
			}
			r := player.RunOf(s.History())
			require.Greater(t, r.Timeline.Len(), start)
			checkRange(t, r, turns.RangeAt(r, &player.Figure{}, r.Plan.Total))
		})
	}
}

func checkRange(t *testing.T, r *player.Run, steps turns.Range) {
	require.LessOrEqual(t, steps.First, steps.Last)
	for steps.Read < steps.Last {
		told := turns.Tell(texts(t), i18n.EN, r, steps)
		checkTurns(t, r, told)
		for _, told.Lang = range i18n.Langs() {
			checkWords(t, told)
		}
		steps.Read = told.Last
	}
}

func checkTurns(t *testing.T, r *player.Run, told *turns.Told) {
	require.NotEmpty(t, told.Turns)
	for i, turn := range told.Turns {
		assert.Equal(t, i, told.Find(turn.Address))
		assert.Negative(t, turn.Cause.Compare(turn.Address))
		if i > 0 {
			assert.Same(t, told.Turns[i-1].After, turn.Before)
		}
		for _, fault := range turn.Faults {
			_, err := r.Timeline.With(fault.Step, fault.Command)
			assert.NoError(t, err, "%s: %s", turn.Address, fault.Command)
		}
	}
	assert.Equal(t, r.World(told.Last).Hash(), told.Turns[len(told.Turns)-1].After.Hash())
}

// raw matches a missing text, an unfilled placeholder, a trace's name of a node, and a timestamp.
var raw = regexp.MustCompile("\\[[a-z]+\\.|[{}]|``|<nil>|[ ^]\\d?b\\d\\b|\\b[1-9]\\d{12}| -\\d")

func checkWords(t *testing.T, told *turns.Told) {
	check := func(turn *conversation.Turn) string {
		w := told.Words(turn)
		assert.NotEmpty(t, w.Label, turn.Name)
		assert.Regexp(t, `[.?]$`, w.Headline, turn.Name)
		assert.NotRegexp(t, raw, strings.Join(append(w.WhatIf, w.Headline, w.Explanation, w.Label,
			w.Formula, w.Legend, w.Origin), " "), turn.Name)
		if turn.Message != nil {
			for _, field := range turn.Fields() {
				assert.NotContains(t, told.Meaning(field.Name), "[meaning.")
			}
		}
		return w.Headline
	}
	previous := ""
	for _, turn := range told.Turns {
		said := check(&turn)
		assert.NotEqual(t, previous, said, turn.Address)
		if turn.Kind != conversation.Fold {
			assert.NotEmpty(t, told.Words(&turn).Explanation, "nothing explains %q", said)
		}
		previous = said
		for i := range turn.Folded {
			check(&turn.Folded[i])
		}
	}
}

func BenchmarkTell(b *testing.B) {
	r, all := play(b, "deleted-comes-back", ""), texts(b)
	for b.Loop() {
		turns.Tell(all, i18n.EN, r, turns.SceneRange(r, "key-returns"))
	}
}

func TestMirrorMakerGoesBackInATruncatedLogAndIsNotStoppedByTheAdvice(t *testing.T) {
	told := printed(t, play(t, "unclean-source", "mirrormaker"), "unnoticed")
	assert.Contains(t, told, "goes back from offset 2 to 1")
	assert.NotContains(t, told, "shut down")
}
