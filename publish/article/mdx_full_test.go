//go:build full

package article

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// compileMDX prints the code for the MDX on its standard input.
const compileMDX = `import { compile } from "@mdx-js/mdx"; import { readFileSync } from "node:fs";
	console.log(String(await compile(readFileSync(0, "utf8"))));`

func TestMDXCompiles(t *testing.T) {
	const tools, text = "../../tests/tools", "a <b> {c} *d* & \"e\" ![f](g) \\"
	d, err := play(t, "post.mdx", "import A from './a'\n\nSee [a](#at=a).\n"+
		fenced("caption: "+text+"\nalt: "+text+"\nline a: "+text+"\n"+twoStops)+
		"<A>\n"+fenced("lesson: mine")+"</A>\n\n- ~~~highwater\n  lesson: mine\n  ~~~\n", Options{})
	require.NoError(t, err)
	cmd := exec.Command("node", "--input-type=module", "-e", compileMDX)
	cmd.Dir, cmd.Stdin = tools, strings.NewReader(string(d.Markdown("x/")))
	code, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s", code)
	assert.Equal(t, 3, strings.Count(string(code), `className: "highwater"`))
	assert.Equal(t, 3, strings.Count(string(code), `"a <b> {c} *d* & \"e\" ![f](g) \\"`))
	assert.Equal(t, 1, strings.Count(string(code), "(_components.p,"), "no figure in a paragraph")
}
