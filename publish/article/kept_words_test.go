package article

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAPageKeepsTheWordsOfHeadingsAndImages(t *testing.T) {
	for source, want := range map[string]string{
		"## Dir {log.dirs=/var/kafka}":      `id="dir-logdirsvarkafka">Dir {log.dirs=/var/kafka}<`,
		"## Reading {topic}":                ">Reading {topic}<",
		`## Old {#new was="Say \"hi\""}`:    `<h2 id="new"><span id="Say &#34;hi&#34;"></span>Old<`,
		"![The `acks=all` path](https://a)": `alt="The acks=all path"`,
	} {
		d, err := Parse("post.md", []byte(source))
		require.NoError(t, err)
		page, err := d.HTML(nil)
		require.NoError(t, err)
		assert.Contains(t, page, want)
	}
}
