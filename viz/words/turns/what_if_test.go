package turns_test

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/explain/conversation"
	"highwater/sim/line"
	"highwater/tests/support/golden"
	"highwater/tests/support/released"
	"highwater/text/i18n"
	"highwater/text/markup"
	"highwater/viz/app"
	"highwater/viz/app/player"
	"highwater/viz/draw"
	"highwater/viz/words/turns"
)

// pressesMax is how long a branch of the book may be.
const pressesMax = 8

func bookLessons(t *testing.T) (lessons []*lesson.Lesson) {
	files, err := fs.Glob(assets.Lessons(), "*.lesson")
	require.NoError(t, err)
	for _, file := range files {
		l, err := lesson.Parse(file, []byte(source(t, strings.TrimSuffix(file, ".lesson")).Text))
		require.NoError(t, err)
		lessons = append(lessons, l)
	}
	return lessons
}

func countWhatIfs(l *lesson.Lesson) (count int) {
	for _, b := range l.Blocks {
		if b.Verb == "whatif" {
			count++
		}
	}
	return count
}

// controlValues lists a scene's default, as nil, and each value of its control.
func controlValues(r *player.Run, scene string) [][]lesson.Setting {
	all := [][]lesson.Setting{nil}
	for _, p := range r.Lesson.Params {
		if p.Name != r.SceneAt(r.StopsOf(scene)[0]).Control {
			continue
		}
		for _, value := range p.Values {
			if value != r.ValueOf(p.Name, p.Default) {
				all = append(all, []lesson.Setting{{Name: p.Name, Value: value}})
			}
		}
	}
	return all
}

// checkWritten holds a branch to the book's rules, and returns its steps in both languages.
func checkWritten(t *testing.T, r *player.Run, scene string, w *lesson.WhatIf) (printed string) {
	story, head := tell(t, r, turns.SceneRange(r, scene)), player.NewPlayhead(&player.Figure{})
	head.Run = r
	head, steps, err := story.WrittenBranch(head, w)
	require.NoError(t, err)
	told := checkRange(t, head.Run, steps)
	assert.LessOrEqual(t, len(told.Turns), pressesMax, w.Name)
	assert.NotEqual(t, w.Question.RU, w.Question.EN, w.Name)
	var headlines []string
	for _, turn := range told.Turns {
		words := told.Words(turn)
		assert.True(t, words.IsAuthors, "%s: %s", w.Name, words.Headline)
		assert.NotContains(t, headlines, words.Headline, w.Name)
		headlines = append(headlines, words.Headline)
		if turn.Kind == conversation.Message || turn.Kind == conversation.Decision {
			assert.True(t, told.Question.Scene.Casts(turn), "%s: %s", w.Name, words.Headline)
		}
	}
	climax := &r.Stops[lesson.Climax(r.Stops, scene)]
	assert.Equal(t, climax.Outcome, head.Run.Stops[len(head.Run.Stops)-1].Outcome, w.Name)
	assert.NotEmpty(t, head.Run.OutcomeAt(head.Beat, i18n.EN).Text, w.Name)
	for _, told.Lang = range []i18n.Lang{i18n.EN, i18n.RU} {
		printed += forReaders(told.Lines())
	}
	return printed
}

// A value of the control is kept if its steps differ from those above it by more than addresses.
func TestGoldenWrittenBranches(t *testing.T) {
	for _, l := range bookLessons(t) {
		if countWhatIfs(l) == 0 {
			continue
		}
		t.Run(l.ID, func(t *testing.T) {
			var printed, kept []string
			first := play(t, l.ID, "")
			for _, scene := range first.SceneNames() {
				if written, _ := first.Played.WhatIfs(scene); written == nil {
					continue
				}
				for _, set := range controlValues(first, scene) {
					played, err := l.Play("", set)
					require.NoError(t, err)
					whatIfs, err := played.WhatIfs(scene)
					require.NoError(t, err)
					if whatIfs != nil {
						assert.NoError(t, turns.CheckEdits(texts(t), played), set)
					}
					for i := range whatIfs {
						steps := checkWritten(t, player.RunOf(played), scene, &whatIfs[i])
						title := "== " + scene + " whatif=" + whatIfs[i].Name
						for _, s := range set {
							title += " " + s.Name + "=" + s.Value
						}
						if words := withoutAddresses(steps); slices.Contains(kept, words) {
							steps = "The same words.\n"
						} else {
							kept = append(kept, words)
						}
						printed = append(printed, title+"\n"+steps)
					}
				}
			}
			golden.File(t, "testdata/what-if/"+l.ID+".txt", strings.Join(printed, "\n"))
		})
	}
}

func withoutAddresses(steps string) string {
	return strings.Join(slices.DeleteFunc(strings.Fields(steps), func(word string) bool {
		_, err := conversation.ParseAddress(word)
		return err == nil
	}), " ")
}

func TestOnlyFreePlayOffersGeneralFaults(t *testing.T) {
	for _, l := range bookLessons(t) {
		if l.ClockRuns {
			assert.Equal(t, !l.IsMachine() && !l.IsLevel(), l.OffersGeneralFaults(), l.ID)
		}
	}
}

// checkPictures draws each step of a figure's branch, whose last has the outcome.
func checkPictures(t *testing.T, s *app.Session, opens string) {
	require.NoError(t, s.Do(opens))
	require.NoError(t, s.Do("steps on"))
	for _, stop := range s.FigureReport().Stops {
		require.NoError(t, s.Do("seek stop="+stop.ID))
		for _, width := range []float32{358, 720} {
			assert.Empty(t, draw.Check(s.Frame(width, s.FigureHeight(width))), s.Link())
		}
	}
	assert.NotEmpty(t, s.Status().Outcome, s.Link())
}

// suggested lists the commands of a figure's written branches.
func suggested(t *testing.T, s *app.Session) (offers []string) {
	require.NoError(t, s.Do(app.TryOffersLine))
	for _, suggestion := range s.FigureReport().Try.Suggestions {
		offers = append(offers, suggestion.Line)
	}
	return offers
}

func TestEveryWrittenBranchIsOfferedByAChaptersFigure(t *testing.T) {
	unoffered := map[string]int{}
	for _, l := range bookLessons(t) {
		unoffered[l.ID] = countWhatIfs(l)
	}
	var seen []string
	for n, chapter := range course.Builtin().Chapters() {
		doc := readChapter(t, chapter.ID)
		options := optionsFor(t, doc)
		for i, f := range doc.Figures {
			id, _, _ := strings.Cut(f.Scene(), "/")
			if unoffered[id] == 0 {
				continue
			}
			live, err := doc.Open(i, options)
			require.NoError(t, err)
			require.NoError(t, live.Session.OpenLink(live.Link))
			require.NoError(t, live.Session.Do("lang ru"))
			for _, offer := range suggested(t, live.Session) {
				if !slices.Contains(seen, id+offer) {
					seen = append(seen, id+offer)
					unoffered[id]--
					assert.Positive(t, n+i, "the book's first figure has no branch")
					checkPictures(t, live.Session, offer)
				}
			}
		}
	}
	for id, count := range unoffered {
		assert.Zero(t, count, id)
	}
}

// The links are those of the release. Each ending was compared with the two last pictures.
func TestAReleasedLinkToAGeneralBranchEndsTruly(t *testing.T) {
	endings := map[string]string{
		"log": "Now, alice=placed: not in the log; the producer got TimeoutException. " +
			"Before, alice=placed: in the log once; the producer got an OK.",
		"early-ok": "Now, bob=paid: in the log once; the producer got an OK. " +
			"Before, bob=paid: lost; truncated from the log; the producer got an OK.",
		"duplicate": "Now, alice=paid: duplicated; 3 copies in the log. " +
			"Before, alice=paid: duplicated; 2 copies in the log.",
		"min-isr": "Now, carol=paid: in the log once; 2 attempts to send; the broker knew the " +
			"retry by its sequence number, and did not write it. " +
			"Before, carol=paid: in the log once; 1 attempt to send.",
		"on-call": "alice=300, dave=20 and dave=30: in the log once; not read by billing. " +
			"Before, alice=100: compacted out of the leader's log; read by billing once; on " +
			"broker 3. alice=300, dave=20 and dave=30: in the log once; read by billing once.",
		"same-bytes": markup.Plain(texts(t).Say(i18n.EN, "ending.same-says")),
	}
	for _, link := range released.Read[released.Link](t, "links.json",
		released.Dir3ed2c29a) {
		scene, isBranch := strings.CutPrefix(link.Name, "scene-what-if-")
		if !isBranch {
			continue
		}
		id, _, _ := strings.Cut(strings.TrimPrefix(link.Link, "#lesson="), "&")
		for _, lang := range []i18n.Lang{i18n.RU, i18n.EN} {
			s, err := app.New(app.Options{Texts: assets.Texts, Lang: string(lang),
				Lessons: []app.Source{source(t, id)}})
			require.NoError(t, err)
			require.NoError(t, s.OpenLink(link.Link))
			require.NoError(t, s.Do("steps to=999"))
			caption := strings.Join(strings.Fields(markup.Plain(s.Status().Caption)), " ")
			if lang == i18n.EN {
				assert.True(t, strings.HasSuffix(caption, ". "+endings[scene]), caption)
				continue
			}
			for _, verb := range line.Verbs() {
				assert.NotRegexp(t, `(^|[ ,:])`+verb.Name+`([ ,.]|$)`, caption)
			}
		}
		delete(endings, scene)
	}
	assert.Empty(t, endings)
}
