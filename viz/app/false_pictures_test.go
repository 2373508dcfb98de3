package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/draw"
)

// invoicing reads one topic, and writes another in a transaction that also commits its offset.
const invoicing = `lesson id=x screen=cluster
en: Offsets in a transaction

cluster
topic order_events
topic invoices
producer orders
produce orders order_events records=(#42=paid)
consumer in order_events group=billing enable.auto.commit=false auto.offset.reset=earliest
producer out transactional.id=billing-0
txn out init
wait 5s

scene s cast=(out, in, order_events, invoices)
txn out begin
produce out invoices records=(#42=invoice)
txn out offsets of=in

say at=open subject=all show=(positions, commits, transactions) why=none
en: Open.

txn out abort
txn out begin
produce out invoices records=(#42=invoice)
txn out commit

say at=committed why=none
en: Committed.
`

func figureOfText(t *testing.T, text, keys string, width float32) *draw.Frame {
	s, err := New(Options{Lessons: []Source{{Name: "x.lesson", Text: text}}, Texts: assets.Texts,
		Chrome: Canvas})
	require.NoError(t, err)
	require.NoError(t, s.OpenLink("#lesson=x&ui=bare&scene=s&lang=en&"+keys))
	f := s.Frame(width, s.FigureHeight(width))
	assert.Empty(t, draw.Check(f))
	return f
}

func hasGroupWith(f *draw.Frame, prefix string) bool {
	return slices.ContainsFunc(f.Groups,
		func(g draw.Group) bool { return strings.HasPrefix(g.ID, prefix) })
}

func TestAnArrowLeadsOnlyToATopicThatTheProducerWrites(t *testing.T) {
	f := figureOfText(t, invoicing, "at=open", 720)
	assert.True(t, hasGroupWith(f, "out>invoices-0"))
	assert.False(t, hasGroupWith(f, "out>order_events-0"))
}

func TestAnOffsetIsPendingWhileItsTransactionIsOpen(t *testing.T) {
	onStage := strings.NewReplacer("screen=cluster", "screen=replicas", "commits, ", "")
	for _, text := range []string{invoicing, onStage.Replace(invoicing)} {
		assert.True(t, hasGroupWith(figureOfText(t, text, "at=open", 720), "pending billing"))
		assert.False(t, hasGroupWith(figureOfText(t, text, "at=committed", 720), "pending"))
	}
}

func TestAPhoneKeepsAPartitionsNameAndASignOfEarlierRecords(t *testing.T) {
	written := writtenIn(figureOfText(t, invoicing, "at=committed", 340))
	assert.Regexp(t, `order_\S*-0`, written)
	assert.Contains(t, written, "···")
}

func TestRenamedKeysWithNumbersKeepDifferentColours(t *testing.T) {
	s := bareScene(t, "lesson=deleted-comes-back&scene=key-returns&at=back&"+
		"rename=alice=%2342,bob=%2377,carol=%2399")
	inks := map[draw.RGBA]bool{}
	for _, op := range figureFrame(s, wideFigure).Ops {
		if op.Text == "#77" || op.Text == "#99" {
			inks[op.Fill] = true
		}
	}
	assert.Len(t, inks, 2)
}
