//go:build full

package box_test

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/forecast"
	"highwater/ops/box"
	"highwater/ops/logscan"
	"highwater/tests/support/released"
	"highwater/text/amount"
	"highwater/text/markup"
	"highwater/viz/form"
)

var releaseDir = released.Dir26caff11

// missingText is what an answer shows for a key that has no text.
var missingText = regexp.MustCompile(`\[(explain|symptoms|box|forecast|delivery|drill)\.[\w.-]+\]`)

// openReleased requires a whole answer in English.
func openReleased(t *testing.T, link string) box.View {
	t.Helper()
	var b box.Box
	require.NoError(t, b.Open(link), link)
	view := b.View(amount.EN)
	require.NotEmpty(t, view.Answer.Headline, link)
	text, err := json.Marshal(view.Answer)
	require.NoError(t, err)
	assert.Empty(t, missingText.FindString(string(text)), link)
	return view
}

// The words may change with the texts, as long as they say what the link means.
func TestReleasedLinksKeepTheirMeaning(t *testing.T) {
	says := map[string][]string{
		"topic":    {"A broker may be away for 1 h"},
		"producer": {"can lose records without any error", "Duplicates: no |"},
		"log":      {"ISR", "min.insync.replicas"},
	}
	type link struct{ Name, Link, Means string }
	for _, l := range released.Read[link](t, "box-links.json", releaseDir) {
		view := openReleased(t, "https://example.org/"+l.Link)
		assert.EqualValues(t, l.Name, view.Kind)
		lines := []string{view.Answer.Headline, view.Answer.Explanation}
		for _, part := range view.Answer.Parts {
			lines = append(lines, part.Title+": "+part.Value)
		}
		said := strings.Join(strings.Fields(markup.Plain(strings.Join(lines, " | "))), " ")
		require.NotEmpty(t, says[l.Name])
		for _, words := range says[l.Name] {
			assert.Contains(t, said, words, l.Means)
		}
	}
}

func TestReleasedComplaintsKeepTheirPlace(t *testing.T) {
	type link struct{ Name, Link string }
	places := map[string]string{}
	for _, l := range released.Read[link](t, "box-links.json",
		released.Dir8989d5c7, released.Dir67625bfe) {
		places[l.Name] = openReleased(t, l.Link).Place
	}
	assert.Equal(t, map[string]string{"complaint": "nothing-read/open-transaction",
		"other-cause": "nothing-read/starts-at-end", "question": "*",
		"topic": "comes-back/missed-delete", "mixed": "outage/no-spare-why",
		"causes": "*", "opened-cause": "nothing-read/open-transaction"}, places)
}

// sharedAgain is today's link for a released one. It leaves out a topic's forecast, which is slow.
func sharedAgain(t *testing.T, link string) string {
	const topicLink = "#setup=topic&values="
	values, isTopic := strings.CutPrefix(link, topicLink)
	if !isTopic {
		return openReleased(t, link).Link
	}
	require.NoError(t, new(box.Box).Open(link), link)
	setup, err := form.Setup{Values: form.TopicValues{}}.With(forecast.Entries(values))
	require.NoError(t, err, link)
	return topicLink + setup.String()
}

func TestReleasedLinksKeepEveryValueSourceAndNote(t *testing.T) {
	for _, link := range released.Read[string](t, "box-values.json", releaseDir) {
		kind, values, _ := strings.Cut(link, "&values=")
		kindNow, valuesNow, _ := strings.Cut(sharedAgain(t, link), "&values=")
		assert.Equal(t, kind, kindNow)
		if values != "" {
			assert.Subset(t, strings.Split(valuesNow, ","), strings.Split(values, ","), link)
		}
	}
}

func TestReleasedLinksKeepEveryMessageDetailAndCause(t *testing.T) {
	const logLink = "#setup=log&values="
	type message struct {
		Summary        string
		Proven, Likely []string
	}
	for _, m := range released.Read[message](t, "box-messages.json", releaseDir) {
		assert.Equal(t, logLink+m.Summary, openReleased(t, logLink+m.Summary).Link)
		for field, causes := range map[string][]string{"proven": m.Proven, "likely": m.Likely} {
			for _, cause := range causes {
				summary := m.Summary + "," + field + ":" + cause
				openReleased(t, logLink+summary)
				finding, _ := logscan.ParseSummary(summary)
				assert.Equal(t, cause, finding.LikelyCauses()[0], summary)
			}
		}
	}
	for _, fields := range []string{"weight:passing", "weight:stuck,gave-up", "weight:loss"} {
		openReleased(t, logLink+"not-leader,"+fields)
	}
}
