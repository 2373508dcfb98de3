package mirror

import (
	"testing"

	"highwater/viz/stage"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/viz/parts/sitelogs"
)

func someSpan(t *rapid.T) stage.Column {
	from := rapid.Int64Range(0, 100_000).Draw(t, "from")
	return stage.Column{From: from, To: from + rapid.Int64Range(1, 5000).Draw(t, "offsets")}
}

func TestALengthHoldsEveryOffset(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		span := someSpan(t)
		copied := &sitelogs.Lane{Shift: rapid.Int64Range(0, 1000).Draw(t, "shift")}
		most := rapid.Int64Range(columnsLeast, 40).Draw(t, "columns")
		a := tileAxis{per: 1, families: map[int][]stage.Column{}}
		spans := map[int]stage.Column{0: span}
		require.LessOrEqual(t, a.spread(spans, most, rapid.Bool().Draw(t, "scrolls")), most)
		own := stage.Column{From: span.From - copied.Shift, To: span.To - copied.Shift}
		require.Equal(t, []stage.Column{own}, a.split(copied, own.From, own.To))
	})
}

func TestFoldingKeepsEveryOffsetAndTheMostNotableTiles(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		span := someSpan(t)
		notable := rapid.SliceOfN(rapid.Int64Range(span.From, span.To-1), 2, 9).Draw(t, "notable")
		count := rapid.IntRange(columnsLeast, 12).Draw(t, "columns")
		columns := foldAround(notable, span, count)
		require.LessOrEqual(t, len(columns), count)
		next := span.From
		for _, c := range columns {
			require.Equal(t, next, c.From)
			next = c.To
		}
		require.GreaterOrEqual(t, next, span.To)
		for _, offset := range notable[:2] {
			require.Contains(t, columns, stage.Column{From: offset, To: offset + 1})
		}
	})
}
