package article

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func checkedInBook(t *testing.T, post string) (*Document, error) {
	d, err := Parse("post.md", []byte(post))
	require.NoError(t, err)
	return d, d.Check(allLessons(t))
}

func TestABlockOfAFormerStoryIsLedToTodaysWithWarnings(t *testing.T) {
	const failover = "lesson: failover\nscene: outage\n"
	for _, c := range []struct{ post, written, warning string }{
		{blockOf("lesson: basics\nscene: log\nrelease: 8"), `scene="log"`,
			"post.md:4: release: the figure plays today's story"},
		{blockOf("lesson: machine-storage"), `lesson="machine-cleanup"`,
			"post.md:2: lesson: machine-storage is not in today's story; write machine-cleanup"},
		{blockOf("lesson: leader-change\nscene: truncation\nset: acks=1"), `"diverged-logs"`,
			"post.md:4: set.acks: 1 is not in today's story, and is left out"},
		{blockOf(failover + "set: late=2 first=stop"), `set="first=stop"`,
			"post.md:4: set.late: 2"},
		{blockOf(failover + "line dark: Dark."), `line-stranded="Dark."`, "post.md:4: line: dark"},
		{blockOf(failover + "ask: predict"), `hold="stranded"`, "write guess-repeats"},
		{blockOf("lesson: new-replica\nscene: joining\nline added: A."), `scene="still-copying"`,
			"post.md:4: in today's story this line is left out: line added"},
		{blockOf(failover + "moments: dark"), `scene="blackout"`, "post.md:4: moments: dark"},
		{"[A](#at=dark)\n\n" + blockOf(failover), "[A](#at=stranded)", "post.md:1: at: dark"},
		{`<a href="#at=dark">A</a>` + "\n\n" + blockOf("lesson: basics\nscene: log") +
			blockOf(failover), `<a href="#at=stranded">`, "post.md:1: at: dark"},
		{blockOf(failover) + "\n[](#cue=dark&set.late=2) A.", `data-highwater-cue="stranded">`,
			"only the cue's stop is kept"},
		{"[A](#object=app)\n\n" + blockOf("lesson: tiers\nscene: upload"), `data-object="shop"`,
			"post.md:1: object: app is not in today's story; write shop"},
		{"[A](#object=offset:99)\n\n" + blockOf(failover), ">A</span>", "point at nothing"},
	} {
		d, err := checkedInBook(t, c.post)
		require.NoError(t, err, c.post)
		assert.Contains(t, string(d.Markdown("")), c.written, c.post)
		assert.Contains(t, strings.Join(d.Warnings(), "\n"), c.warning, c.post)
	}
}

func TestANameThatNoReleaseHadIsStillAMistake(t *testing.T) {
	const today = "lesson: failover\nscene: blackout\n"
	for post, message := range map[string]string{
		blockOf("lesson: failover\nscene: outrage"):          "scene=outrage",
		blockOf(today + "line open: A."):                     "no such stop",
		blockOf(today + "release: 26caff11"):                 "expected 7, 8",
		blockOf("lesson: failover\nscene: outage\nsceen: x"): "unknown key",
		blockOf("release: 7\ncluster\ntopic t"):              "only a built-in lesson",
		"[A](#at=open)\n\n" + blockOf(today):                 "no figure can show that stop",
		"[A](#object=offset:99)\n\n" + blockOf(today):        "has no object",
	} {
		_, err := checkedInBook(t, post)
		assert.ErrorContains(t, err, message, post)
	}
}

func TestAnAuthorsFileWithABuiltInIDKeepsItsNames(t *testing.T) {
	file := filepath.Join(t.TempDir(), "own.lesson")
	require.NoError(t, os.WriteFile(file, []byte("lesson id=failover screen=stage\nen: Mine\n\n"+
		"cluster\ntopic t\nsay at=dark\nen: It is dark.\n"), 0o600))
	d, err := checkedInBook(t, blockOf("lesson: "+file+"\nat: dark"))
	require.NoError(t, err)
	assert.Equal(t, "dark", d.Figures[0].Still)
}
