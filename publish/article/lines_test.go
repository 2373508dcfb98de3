//go:build full

package article

import (
	"bytes"
	"html"
	"image/gif"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// race loses its record if the leader dies at once. Its parameter "name" changes only a caption.
const race = `lesson id=race screen=replicas
en: Race

param brokers is=1 values=(1, 2)
en: Replicas

param name is=a values=(a, b)
en: Name

cluster brokers=2
topic orders replicas=$brokers
producer shop acks=all
produce shop orders key=alice value=paid
wait 1s
say at=written subject=(key:alice) note=b1
en: Written by $name.
note en: A remark
line en: The record is written.

outcome copy given=(b1.isr=1) tone=bad
en: One copy

outcome copy given=(b1.isr=2) tone=good
en: Two copies

wait 1s
say at=counted outcome=copy
en: Counted.
line en: The copies are counted.
`

func warningsOf(t *testing.T, keys string) string {
	return strings.Join(played(t, fenced(keys+"\n"+race), Options{}).Warnings(), "\n")
}

func TestALineFollowsTheOutcomeAndTellsFacts(t *testing.T) {
	d := played(t, fenced("control: brokers\nline counted good: $brokers replicas, $5 each\n"+
		"line counted: Only {b1.isr} {sic}\nline written: Fixed\n"+race), Options{})
	assert.Empty(t, d.Warnings())
	recorded := string(bytes.Join(slices.Collect(maps.Values(d.Files())), nil))
	assert.Contains(t, recorded, "2 replicas, $5 each")
	assert.Contains(t, recorded, "Only 1 {sic}")
	page := string(d.Markdown(""))
	assert.Contains(t, page, `line-written="Fixed"`)
	assert.NotContains(t, page, "line-counted")
}

func TestWarningsOfLinesAndControls(t *testing.T) {
	for keys, want := range map[string]string{
		"control: brokers\nline counted: Lost": "post.md:3: line counted is the same whatever",
		"line counted good: Kept":              "line counted good is never shown",
		"line counted: {b9.leo} and $nothing":  "it is published as text",
		"control: name": "name changes nothing at this figure's stops; " +
			"remove it",
	} {
		assert.Contains(t, warningsOf(t, keys), want, keys)
	}
	assert.Empty(t, warningsOf(t, "control: brokers\nline written: Written"))

	_, err := play(t, "post.md", fenced("line counted fine: Kept\n"+race), Options{})
	assert.ErrorContains(t, err, "expected a colon or one of good, warn, bad")
}

func TestADeadSliderIsToldWhereItMatters(t *testing.T) {
	d := played(t, fenced("lesson: deleted-comes-back\nat: setting\ncontrol: outage"), Options{})
	require.Len(t, d.Warnings(), 1)
	assert.Regexp(t, "outage changes nothing.*it decides the outcome at .*back", d.Warnings()[0])
}

func TestTheOutcomeAndTheNotesCanBeHidden(t *testing.T) {
	still := func(keys string) []byte {
		d := played(t, fenced(keys+"\n"+race), Options{Images: "png"})
		assert.Empty(t, d.Warnings(), keys)
		return d.Files()["01-race.png"]
	}
	assert.NotEqual(t, still("at: counted"), still("at: counted\nhide: outcome"))
	assert.NotEqual(t, still("at: written"), still("at: written\nhide: notes"))
}

func TestARemarkAboutTheModelGoesToTheAuthorAndTheReader(t *testing.T) {
	const figure = "lesson: unclean-source\nvariant: article\nat: verdict\n"
	plain := played(t, fenced(figure), Options{Images: "png"})
	assert.Contains(t, strings.Join(plain.Differences(), "\n"), "a rule changed on purpose")
	hidden := played(t, fenced(figure+"hide: notes"), Options{Images: "png"})
	assert.NotEqual(t, plain.Files(), hidden.Files())
}

func TestAnImageLinksToItsStop(t *testing.T) {
	d := played(t, fenced("lesson: deleted-comes-back\nvariant: article\nset: outage=3d\nat: back"),
		Options{Images: "png", Lang: "ru"})
	d.Site = "https://example.org/k/"
	assert.Contains(t, html.UnescapeString(string(d.Markdown(""))), ".png)](https://example.org/k/"+
		"ru/deleted-comes-back/#at=back&variant=article&set.outage=3d&back=)")
}

func TestALongFigureReportsItsProgress(t *testing.T) {
	var lines []string
	f := &Figure{number: 2, stops: make([]string, 41)}
	report := f.reporter(wideWidth, func(line string) { lines = append(lines, line) })
	report(1, 1)
	report(3, 16)
	assert.Equal(t, []string{"figure 2, 720 pixels wide: recording 3 of 16, with 41 stops"}, lines)
}

func TestAGIFHasItsLinesInItsFrames(t *testing.T) {
	height := func(keys string) int {
		d := played(t, fenced(keys+race), Options{Images: "gif"})
		assert.Equal(t, "![Counted.](01-race.gif)\n", string(d.Markdown("")))
		size, err := gif.DecodeConfig(bytes.NewReader(d.Files()["01-race.gif"]))
		require.NoError(t, err)
		return size.Height
	}
	oneRow := height("lines: titles\n")
	assert.Greater(t, oneRow, height(""))
	assert.Greater(t, height("line written: "+strings.Repeat("a long line ", 7)+"\n"), oneRow)

	file := func(line string) []byte {
		d := played(t, fenced("line counted: "+line+"\n"+race), Options{Images: "gif"})
		return d.Files()["01-race.gif"]
	}
	assert.False(t, bytes.Equal(file("One"), file("Other")), "the words are painted")
}
