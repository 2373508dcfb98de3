package lesson

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"highwater/internal/base/subject"
	"highwater/internal/testutil/golden"
)

func TestTheReferenceListsEveryPart(t *testing.T) {
	table := []byte("| Screen | Part | Draws |\n| --- | --- | --- |\n")
	for _, group := range partsByScreen {
		screens := "all"
		if group.screens != nil {
			screens = "`" + strings.Join(group.screens, "`, `") + "`"
		}
		for _, p := range group.parts {
			table = fmt.Appendf(table, "| %s | `%s` | %s |\n", screens, p.name, p.draws)
			screens = ""
		}
	}
	table = append(table, "\nReleased names keep working:"...)
	for _, part := range subject.MergedParts {
		table = fmt.Appendf(table, " `%s` means `%s`;", part.Released, part.Current)
	}
	table = append(bytes.TrimSuffix(table, []byte(";")), ".\n"...)
	golden.Section(t, "../../docs/reference/screens.md", "parts", string(table))
}
