//go:build full

package article

import (
	"bytes"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// marked is race with a scene mark before one of its stops.
func marked(stop, mark string) string {
	return strings.Replace(race, "say at="+stop, mark+"\nsay at="+stop, 1)
}

func TestABlockNamesAScene(t *testing.T) {
	lesson := marked("written", "scene copies control=brokers as=buttons")
	d := played(t, fenced("scene: copies\nlines: titles\n"+lesson), Options{})
	assert.Empty(t, d.Warnings())
	assert.Contains(t, string(d.Markdown("")), `scene="copies" lang="en" stops="written counted"`)
	recorded := string(bytes.Join(slices.Collect(maps.Values(d.Files())), nil))
	assert.Contains(t, recorded, `"form":"buttons"`)
	assert.Contains(t, recorded, `"file":"race-`, "a press plays a whole take")
}

func TestABlockThatOpensOnAnotherSceneKeepsItsRangeAndIsWarned(t *testing.T) {
	d := played(t, fenced("at: counted\n"+marked("counted", "scene count")), Options{})
	assert.Contains(t, string(d.Markdown("")), `stops="written counted"`)
	assert.Contains(t, strings.Join(d.Warnings(), "\n"), "write `scene: count` instead")
}

func TestAScenesControlThatChangesOnlyItselfIsAWarning(t *testing.T) {
	d := played(t, fenced("scene: x\n"+marked("written", "scene x control=name")), Options{})
	assert.Contains(t, strings.Join(d.Warnings(), "\n"), "control: name changes nothing")
}

func TestALineReplacesTheOutcomeOfARange(t *testing.T) {
	for keys, drawn := range map[string]bool{"lines: titles": false,
		"lines: titles\nshow: outcome": true, "lines: titles\ncontrol: brokers": true} {
		d := played(t, fenced(keys+"\n"+race), Options{})
		still := d.Files()[d.Figures[0].Stills[0].Name]
		assert.Equal(t, drawn, bytes.Contains(still, []byte(">One copy<")), keys)
	}
}
