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
		isFreePlay := l.ClockRuns && !l.IsMachine() && !l.IsLevel()
		assert.Equal(t, isFreePlay, l.OffersGeneralFaults(), l.ID)
	}
}

// checkPictures draws each step of a figure's branch, whose last has the outcome.
func checkPictures(t *testing.T, s *app.Session, opens string) {
	require.NoError(t, s.Do(opens))
	for _, stop := range s.FigureReport().Stops {
		require.NoError(t, s.Do("seek stop="+stop.ID))
		for _, width := range []float32{358, 720} {
			assert.Empty(t, draw.Check(s.Frame(width, s.FigureHeight(width))), s.Link())
		}
	}
	assert.NotEmpty(t, s.Status().Outcome, s.Link())
}

// offeredAtEnd opens a figure's last step, and lists the commands of its written branches. If it
// has none with its opening value, the reader takes the control to its end.
func offeredAtEnd(t *testing.T, s *app.Session) (offers []string) {
	choices := []string{"pause"}
	if control := s.Status().Figure.Control; control != nil {
		choices = append(choices, control.Positions[len(control.Positions)-1].Line)
	}
	for _, choice := range choices {
		require.NoError(t, s.Do(choice))
		require.NoError(t, s.Do("steps to=999"))
		for _, link := range s.Status().Turn.Links {
			if strings.HasPrefix(link.Line, "steps whatif=") {
				offers = append(offers, link.Line)
			}
		}
		if offers != nil {
			break
		}
	}
	return offers
}

func TestEveryWrittenBranchIsOfferedAtTheEndOfAChaptersFigure(t *testing.T) {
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
			for _, offer := range offeredAtEnd(t, live.Session) {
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
		"log": "alice=placed: now missing from orders-0, but there without the fault; the send " +
			"ends with the error TimeoutException, and without the fault with OK.",
		"early-ok":  "bob=paid: now in payments-0, but not without the fault.",
		"duplicate": "alice=paid: one more copy in order_events-0, 3 instead of 2.",
		"min-isr": "carol=paid: 2 attempts to send instead of 1, but as many copies in the log; " +
			"the broker knew the retry by its sequence number, and did not write it.",
		"on-call":    "alice=100, alice=300 and 2 more: read by billing only without the fault.",
		"same-bytes": markup.Plain(texts(t).Say(i18n.EN, "whatif.same-says")),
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
