//go:build full

package inventory

import (
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/subject"
	"highwater/sim/trace"
	"highwater/tests/support/suite"
	"highwater/viz/app"
	"highwater/viz/draw"
)

// figuresOf returns the links of the open lesson's scenes, or of its machine.
func figuresOf(s *app.Session) (links []string) {
	run := s.History()
	if run.Lesson.IsMachine() {
		return []string{bare + run.Lesson.ID}
	}
	for _, stop := range run.Stops {
		if stop.Scene.Name != "" {
			links = append(links, bare+run.Lesson.ID+"&scene="+stop.Scene.Name)
		}
	}
	return slices.Compact(links)
}

// englishWords are names that English sentences also use as ordinary words.
var englishWords = strings.Fields("accounts balances billing clock created fast home new orders " +
	"paid payments placed prices sent shop test")

// renameAll returns the pairs that change all names.
func renameAll(names []string) string {
	var pairs []string
	for i, name := range names {
		if number, isBroker := strings.CutPrefix(name, "broker:"); isBroker {
			pairs = append(pairs, name+"=7"+number)
		} else {
			pairs = append(pairs, fmt.Sprint(name, "=z", i))
		}
	}
	return strings.Join(pairs, ", ")
}

// anyOf matches the names in a text of a language.
func anyOf(names []string, lang string) *regexp.Regexp {
	var patterns []string
	if slices.Contains(names, "shop") {
		patterns = append(patterns, `(?i:магазин|the shop)`)
	}
	for _, name := range names {
		word := strings.TrimPrefix(name, "value:")
		switch number, isBroker := strings.CutPrefix(name, "broker:"); {
		case isBroker:
			patterns = append(patterns, `(?i:(?:broker|брокер)\pL*[\s\x{a0}]|\bb)`+number+`\b`)
		case strings.Trim(word, "#-0123456789") == "": // an offset or a count looks the same
		case lang == "en" && slices.Contains(englishWords, word):
			patterns = append(patterns, "`"+word+"`")
		default:
			patterns = append(patterns, wholeName(name).String())
		}
	}
	return regexp.MustCompile(strings.Join(patterns, "|"))
}

func TestARenameReachesEverything(t *testing.T) {
	s := session(t)
	for _, name := range suite.Lessons() {
		t.Run(name, func(t *testing.T) {
			require.NoError(t, s.OpenLink("#ui=player&lesson="+name))
			names := s.History().Names()
			figures := figuresOf(s)
			require.Equal(t, name == "sandbox", figures == nil)
			for _, figure := range figures {
				link := figure + "&rename=" + url.PathEscape(renameAll(names))
				for _, lang := range []string{"ru", "en"} {
					shown := newWording()
					see := func(at sight) error {
						shown.note(s, at)
						checkMarkersHaveNames(t, figure, at.Frame) // it shares this tour
						return nil
					}
					visit := tour{Session: s, link: link + "&lang=" + lang, width: wide, see: see}
					require.NoError(t, visit.run())
					old := anyOf(names, lang)
					for text := range shown.all {
						assert.Empty(t, old.FindString(text), "%s: %s", figure, text)
					}
				}
				checkCopiedLink(t, s)
			}
		})
	}
}

// checkMarkersHaveNames requires a picture with the sign of a marker to have the term for it.
func checkMarkersHaveNames(t *testing.T, figure string, f *draw.Frame) {
	isSign := func(op draw.Op) bool { // a note may speak of a marker that is not there
		return (op.Text == "ABORT" || op.Text == "COMMIT") &&
			f.Groups[op.Group].Role != draw.RoleNote
	}
	isNamed := func(g draw.Group) bool { return hasName(&g, subject.NameMarker) }
	if slices.ContainsFunc(f.Ops, isSign) {
		assert.True(t, slices.ContainsFunc(f.Groups, isNamed), "%s: a marker has no name", figure)
	}
}

// checkCopiedLink opens the session's link, which must lead to the same history.
func checkCopiedLink(t *testing.T, s *app.Session) {
	require.NoError(t, s.Do("pause"))
	link, names, caption := s.Link(), s.History().Names(), s.FigureReport().Caption
	commands := s.History().Timeline.Journal().Lines
	require.NoError(t, s.OpenLink("#lesson="+s.History().Lesson.ID))
	require.NoError(t, s.OpenLink(link))
	assert.Equal(t, names, s.History().Names())
	assert.Equal(t, caption, s.FigureReport().Caption)
	assert.Equal(t, withoutClock(commands), withoutClock(s.History().Timeline.Journal().Lines))
}

func withoutClock(entries []trace.Entry) (commands []string) {
	for _, entry := range entries {
		if !entry.IsClock() {
			commands = append(commands, entry.Text)
		}
	}
	return commands
}

func TestTheDaresOfAnArticlesMachineCanBeWon(t *testing.T) {
	s := session(t)
	for _, name := range []string{"cleanup", "retries", "deleted-key", "two-sites"} {
		require.NoError(t, s.OpenLink(bare+"machine-"+name+"&variant=article"))
		for s.FigureReport().Offer.Machine.Game.HasNext {
			require.NoError(t, s.Do("machine next"), name)
		}
		assert.Regexp(t, `&won=[a-z]+_[a-z]+`, s.Link())
	}
}

// A figure stands inside an article, and its caption is its alt text.
func TestNoTextOfAFigureSpeaksOfTheArticle(t *testing.T) {
	s := session(t)
	article := regexp.MustCompile(`(?i)\barticle|\PLстать[еиёюя]`)
	for _, name := range suite.Lessons() {
		require.NoError(t, s.OpenLink("#ui=player&lesson="+name))
		for _, block := range s.History().Lesson.Blocks {
			if block.Verb == "variant" { // only the list of variants shows its title
				continue
			}
			for _, texts := range block.Says {
				texts.When = nil
				assert.NotRegexp(t, article, fmt.Sprint(texts), name)
			}
		}
	}
}
