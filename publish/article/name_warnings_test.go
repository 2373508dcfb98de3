package article

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// secondScene is a figure that draws bob and carol, of a lesson that also has alice.
func secondScene(pairs string) string {
	return "```highwater\nscene: two\nrename: " + pairs + `

lesson id=own screen=stage
en: Two scenes

cluster
topic orders
topic sales
producer shop
produce shop orders records=(alice=1)
produce shop sales records=(bob=2, carol=3)
scene one cast=(orders)
say at=one subject=all
en: One.

scene two cast=(sales)
say at=two subject=all focus=b1/sales-0
en: Two.
` + "```\n"
}

func TestARenameMayTakeANameThatItsFigureDoesNotShow(t *testing.T) {
	for _, pairs := range []string{"bob=alice", "bob=alice, alice=bob"} {
		d, err := checked(t, secondScene(pairs), "")
		require.NoError(t, err, pairs)
		assert.Empty(t, d.Warnings(), pairs)
	}
	_, err := checked(t, secondScene("bob=carol"), "")
	assert.ErrorContains(t, err, "post.md:3: rename: this figure already shows carol")
}

func TestAWarningListsTheNamesThatARenameCanChange(t *testing.T) {
	d, err := checked(t, secondScene("alice=K, bob=L"), "")
	require.NoError(t, err)
	assert.Regexp(t, "does not show alice; it shows .*bob", strings.Join(d.Warnings(), " "))
}
