package article

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

// choosable has the stops empty, sent and written, a control, and a move that sets it.
const choosable = "```highwater\nid: orders\nscene: sending\n\n" +
	"lesson id=orders screen=replicas\nen: Orders\n\n" +
	"param state is=paid values=(paid, sent)\nen: State\n\n" +
	"cluster brokers=2\ntopic orders replicas=2\nproducer shop\n\n" +
	"scene sending cast=(shop) control=state\nen: An order is written.\n\n" +
	"say at=empty\nen: Empty.\n\nmove ship do=(set state=sent)\nen: Ship it\n\n" +
	"move pay do=(set state=paid)\nen: Pay\n\n" +
	"produce shop orders key=alice value=$state\nsay at=sent\nen: Sent.\nwatch en: It goes.\n\n" +
	"wait 1s\nsay at=written subject=(key:alice)\nen: Written.\nwatch en: It is copied.\n```\n\n"

func drawAll(d *Document) {
	d.drawFigures(Options{Texts: assets.Texts, LightStills: true, Sessions: &Sessions{}})
}

func TestACueThatNamesNothingIsAnErrorWithItsLine(t *testing.T) {
	place := fmt.Sprintf("post.md:%d: cue ", strings.Count(choosable, "\n")+1)
	for cue, want := range map[string]string{
		"[](#cue=never)A":                         `no stop "never"; it has empty, sent, written`,
		"[](#cue=written&from=never)A":            `no stop "never"`,
		"[](#cue=sent&from=written)A":             "written comes after sent",
		"[](#cue=sent&set.state=lost)A":           `"state=lost"; it has state=paid, state=sent`,
		"[](#cue=sent&set.colour=red)A":           `no value "colour=red"`,
		"[](#cue=sent&move=jump)A":                `no move "jump"; it has ship, pay`,
		"[](#cue=sent&figure=other)A":             `no figure has the id "other"`,
		"[](#cue=sent&move=ship&set.state=paid)A": cueForm,
		"[](#cue=sent&colour=red)A":               cueForm,
		"[](#cue=%zz)A":                           cueForm,
		"[](#from=never&cue=sent)A":               `no stop "never"`,
		"[](#cue=sent)":                           "its paragraph has no words",
		"![[](#cue=sent)A](a.png)":                "only a paragraph or an item of a list",
		"[](#cue=)A":                              cueForm,
		`<a href="#cue=sent">A</a>`:               cueForm,
		"[](#cue=sent)A [](#cue=written)B":        "already has one; split the paragraph",
		"## [](#cue=sent)A heading":               "only a paragraph or an item of a list",
		"[](#cue=only&set.state=paid&figure=one)A\n\n" +
			strings.Replace(oneBroker, "\n", "\nid: one\n\n", 1): "has no control",
	} {
		_, err := checked(t, choosable+cue+"\n", "")
		var problems Problems
		require.ErrorAs(t, err, &problems, cue)
		assert.Len(t, problems, 1, cue)
		assert.ErrorContains(t, err, want, cue)
		assert.ErrorContains(t, err, place, cue)
	}
	_, err := checked(t, "[](#cue=sent)Too early.\n\n"+choosable, "")
	assert.ErrorContains(t, err, `post.md:1: cue "#cue=sent": there is no figure above it`)
	folded := strings.Replace(choosable, "id: orders", "fold: Why?", 1)
	_, err = checked(t, folded+"[](#cue=sent)Under a fold.\n\n"+choosable, "")
	assert.ErrorContains(t, err, "the nearest figure above it is folded")
}

func TestAStillCanShowAnotherValueThanTheFigureOpensWith(t *testing.T) {
	stillOf := func(keys string) (string, error) {
		d, err := checked(t, strings.Replace(choosable, "id: orders", keys, 1), "")
		if err != nil {
			return "", err
		}
		drawAll(d)
		f := d.Figures[0]
		assert.False(t, f.link.Has("set.state"))
		return string(f.Files[f.Stills[0].Name]), nil
	}
	usual, err := stillOf("id: orders")
	require.NoError(t, err)
	assert.Contains(t, usual, ">paid<")
	other, err := stillOf("still: state=sent")
	require.NoError(t, err)
	assert.NotContains(t, other, ">paid<")
	_, err = stillOf("still: state=lost")
	assert.ErrorContains(t, err, `post.md:2: still: the figure has no value "state=lost"`)
}
