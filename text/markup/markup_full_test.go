//go:build full

package markup

import (
	"encoding/json"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheRuleIsTheSameInGoAndInThePage(t *testing.T) {
	var texts []string
	for text := range examples {
		texts = append(texts, text)
	}
	input, err := json.Marshal(texts)
	require.NoError(t, err)
	output, err := exec.Command("node", "--input-type=module", "-e", `
		import { readFileSync } from "node:fs";
		const source = readFileSync("../../web/js/markup.js", "base64");
		const { pieces } = await import("data:text/javascript;base64," + source);
		console.log(JSON.stringify(JSON.parse(process.argv[1]).map((text) => pieces(text))));`,
		string(input)).Output()
	require.NoError(t, err)
	var inPage [][]Piece
	require.NoError(t, json.Unmarshal(output, &inPage))
	for i, text := range texts {
		assert.Equal(t, shown(Pieces(text)), shown(inPage[i]))
	}
}
