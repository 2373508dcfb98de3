package proofread_test

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/book/lesson"
	"highwater/book/lessonfile"
	"highwater/sim/proofread"
)

// remarksOn returns a draft's errors or, if it has none, how its lines were read.
func remarksOn(draft string) (remarks []*lesson.Error, isRefused bool) {
	l, err := lesson.LoadHistory("draft", []byte(draft))
	var run *lesson.Run
	if err == nil {
		run, err = l.Play("", nil)
	}
	if err != nil {
		return lessonfile.Errors(err), true
	}
	return lessonfile.Remarks(run), false
}

func offerOf(e *lesson.Error) []string {
	if remark, ok := e.Err.(*proofread.Remark); ok {
		return remark.Offer
	}
	return nil
}

// withOffers takes every offer, and deletes the refused lines that have none.
func withOffers(draft string, remarks []*lesson.Error, isRefused bool) string {
	lines := strings.Split(draft, "\n")
	for _, e := range remarks {
		offer, text := offerOf(e), e.Err.Error()
		if offer != nil || isRefused && !strings.Contains(text, "Change line") {
			lines[e.Line-1] = strings.Join(offer, "\n")
		}
	}
	return strings.Join(lines, "\n")
}

func requireOffersWork(t require.TestingT, draft string) []*lesson.Error {
	remarks, isRefused := remarksOn(draft)
	mended := withOffers(draft, remarks, isRefused)
	left, isStillRefused := remarksOn(mended)
	require.False(t, isStillRefused, "%s\n\nbecame\n\n%s\n\n%v", draft, mended, left)
	return remarks
}

// usage matches the optional arguments of a verb's form.
var usage = regexp.MustCompile(`(expected [^[]*?)( \[[^]]*\])+`)

// TestDrafts prints what each draft's author is told, and runs every line that is offered.
func TestDrafts(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		var beginning string
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			drafts := []string{d.Input}
			switch d.Cmd {
			case "beginning":
				beginning = d.Input + "\n"
				return ""
			case "proposals":
				return proposalsFor(t, beginning, d.Input)
			case "each-line":
				drafts = strings.Split(d.Input, "\n")
			case "draft":
				beginning = ""
			}
			var out strings.Builder
			for _, draft := range drafts {
				if len(drafts) > 1 {
					fmt.Fprintln(&out, draft)
				}
				draft = beginning + strings.ReplaceAll(draft, " / ", "\n")
				for _, e := range requireOffersWork(t, draft) {
					text := usage.ReplaceAllString(e.Err.Error(), "$1 …")
					fmt.Fprintf(&out, "    %d: %s\n", e.Line, text)
				}
			}
			return out.String()
		})
	})
}

// TestTheOffersForAnyDamagedDraftWork drops, swaps and repeats the words and lines of the examples.
func TestTheOffersForAnyDamagedDraftWork(t *testing.T) {
	examples := lessonfile.Examples("en")
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.SampledFrom(examples).Draw(t, "example").Text
		lines := strings.Split(strings.TrimSpace(text), "\n")[1:]
		all := strings.Fields(strings.Join(lines, " "))
		for range rapid.IntRange(1, 3).Draw(t, "slips") {
			at := rapid.IntRange(1, len(lines)-1).Draw(t, "line")
			words := strings.Split(lines[at], " ")
			i := rapid.IntRange(0, len(words)-1).Draw(t, "word")
			switch rapid.IntRange(0, 4).Draw(t, "slip") {
			case 0:
				words = slices.Delete(words, i, i+1)
			case 1:
				words[0], words[i] = words[i], words[0]
			case 2:
				words[i] = rapid.SampledFrom(all).Draw(t, "other")
			case 3:
				words[i] = words[i][:rapid.IntRange(0, len(words[i])).Draw(t, "cut")]
			default:
				words = nil
			}
			lines[at] = strings.Join(words, " ")
		}
		requireOffersWork(t, strings.Join(lines, "\n"))
	})
}

func TestNoExampleNeedsARemark(t *testing.T) {
	for _, example := range lessonfile.Examples("en") {
		remarks, _ := remarksOn(example.Text)
		require.Empty(t, remarks, example.Title)
	}
}

func TestTheManualsHistoryRunsAsItStands(t *testing.T) {
	page, err := os.ReadFile("../../docs/sandbox.md")
	require.NoError(t, err)
	_, history, _ := strings.Cut(string(page), "```text\n")
	history, _, isClosed := strings.Cut(history, "```")
	require.True(t, isClosed)
	remarks, _ := remarksOn(history)
	require.Empty(t, remarks)
}
