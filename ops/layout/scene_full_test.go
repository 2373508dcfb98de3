//go:build full

package layout

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/text/i18n"
)

func TestFailingCellsOpenTheirOutcome(t *testing.T) {
	random, say := rand.New(rand.NewPCG(*evidenceSeed, 8)), speaker(t, i18n.EN)
	layouts := []*Layout{read(t, troubled), read(t, payments(101)), read(t, described(110))}
	for range 24 {
		layouts = append(layouts, randomLayout(random))
	}
	seen := map[string]bool{}
	for i, l := range layouts {
		r := check(t, l, []string{"all", "all", "1", "0"}[i%4])
		for row, words := range r.Table(say, "sandbox").Rows {
			for column, cell := range words.Cells {
				if r.union(r.rows[row], r.columns[column].failures) == 0 {
					continue
				}
				assert.True(t, cell.Level == "assumed" || len(cell.Causes) > 0, rowText(words))
				shown := checkScene(t, r, row, column, cell.Link)
				family := r.Failures[r.columns[column].failures[0]].Type
				for _, e := range effects {
					if shown&e.Outcome != 0 {
						seen[fmt.Sprint(e.cell, family)] = true
					}
				}
			}
		}
	}
	assert.GreaterOrEqual(t, len(seen), 3*len(effects), "effects by type of failure: %v", seen)
}

func TestEveryLinkOpensInTheSandbox(t *testing.T) {
	odd := strings.NewReplacer("pair", "__x", "safe", strings.Repeat("y", 249), "z1", "зона/1")
	s := newSandbox(t)
	for _, text := range []string{odd.Replace(recorded(t)), troubled, described(40)} {
		table := check(t, read(t, text), "all").Table(speaker(t, i18n.EN), "sandbox")
		openInSandbox(t, s, table.Link)
		for _, row := range table.Rows {
			for _, cell := range row.Cells {
				openInSandbox(t, s, cell.Link)
				played, _ := playScene(t, cell.Link)
				assert.Equal(t, played.Outcome(), shownWorld(s).Outcome(), rowText(row))
			}
		}
	}
}
