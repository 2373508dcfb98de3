package lesson

import (
	"fmt"
	"strings"
	"testing"

	"highwater/tests/support/golden"
)

func TestTheReferenceListsEveryPart(t *testing.T) {
	table := []byte("| Screen | Part | Shape | Draws |\n| --- | --- | --- | --- |\n")
	for _, group := range partsByScreen {
		screens := "all"
		if group.screens != nil {
			screens = "`" + strings.Join(group.screens, "`, `") + "`"
		}
		for _, p := range group.parts {
			table = fmt.Appendf(table, "| %s | `%s` | %s | %s |\n", screens, p.name, p.shape,
				p.draws)
			screens = ""
		}
	}
	golden.Section(t, "../../docs/reference/screens.md", "parts", string(table))
}
