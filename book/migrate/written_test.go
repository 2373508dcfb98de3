package migrate

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAListOfNamesBecomesOneOfUnknownHashes(t *testing.T) {
	const today = WrittenHeading + "\n? - a/x.js\n? - my page.html\n"
	assert.Equal(t, today, Written("a/x.js\r\nlist.txt\n\nmy page.html\n", "list.txt"))
	assert.Equal(t, today, Written(today, "list.txt"))
}

func TestOnlyAnOldPostNamesTheFilesBesideItsText(t *testing.T) {
	assert.Equal(t, WrittenHeading+"\n? - index.html\n? - img/cat.png\n",
		Post{Copied: []string{"img/cat.png"}}.Written("index.html"))
	assert.Empty(t, Post{Version: Version}.Written("index.html"))
}
