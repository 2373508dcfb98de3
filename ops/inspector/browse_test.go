package inspector_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/ops/inspect"
	"highwater/ops/inspector"
	"highwater/ops/logdir"
	"highwater/viz/draw"
)

func browse(t *testing.T, lang string, dirs []logdir.Dir) *inspector.Desk {
	theme := map[string]string{"en": "light", "ru": "dark"}[lang]
	d, err := inspector.Browse(inspector.Options{Texts: assets.Files(), Lang: lang, Theme: theme,
		Now: now}, dirs)
	require.NoError(t, err)
	t.Cleanup(d.Close)
	d.Wait()
	return d
}

func checkLayout(t *testing.T, d *inspector.Desk) {
	t.Helper()
	d.Wait()
	for _, size := range [][2]float32{{1440, 900}, {760, 460}, {390, 844}} {
		f := d.Frame(size[0], size[1])
		assert.Empty(t, draw.Check(f), size)
		assert.Empty(t, draw.Targets(f), size)
		assert.NotRegexp(t, `(overview|input|same|finding)\.\w`, f.Say)
	}
}

func TestOverviewListsTheWorstFirst(t *testing.T) {
	root := t.TempDir()
	for name, sample := range map[string]string{"a-0": "plain-0", "b-0": "damaged/truncated-tail-0",
		"c-0.bak": "plain-0"} {
		require.NoError(t, os.CopyFS(filepath.Join(root, name), os.DirFS(segments+"/"+sample)))
	}
	require.NoError(t, os.WriteFile(filepath.Join(root, "meta.properties"), nil, 0o600))
	source, err := logdir.Find(root)
	require.NoError(t, err)
	checkLayout(t, browse(t, "ru", source.Dirs))
	d := browse(t, "en", source.Dirs)
	checkLayout(t, d)
	assert.Regexp(t, `(?s)Checked 3 of 3.*c-0.bak: The broker will not start.*b-0: .*incomplete`,
		d.Text(false))

	point(t, d, "directory "+filepath.Join(root, "b-0"), true)
	checkLayout(t, d)
	assert.Regexp(t, `(?s)^b-0\n.*incomplete`, d.Text(false))
	require.True(t, d.AddReplicas(source.Dirs[:1], true))
	assert.Contains(t, d.Text(false), "appear to be different partitions")

	point(t, d, "overview", true)
	require.NoError(t, d.Do("find a-"))
	require.True(t, d.Key("Enter"))
	assert.Regexp(t, `^a-0`, d.Text(false))
}

func TestAnyNumberOfReplicas(t *testing.T) {
	r := play(t, "deleted-comes-back")
	step := 0
	for _, stop := range r.Stops {
		if stop.ID == "back" {
			step = stop.Step
		}
	}
	var files []inspect.File
	for i, broker := range []int{1, 2, 3, 1, 2} {
		for _, f := range left(t, r, step, broker).Files {
			f.Name = fmt.Sprintf("broker-%d/accounts-0/%s", i+1, f.Name)
			files = append(files, f)
		}
	}
	source, err := logdir.FromFiles(files)
	require.NoError(t, err)
	checkLayout(t, browse(t, "ru", source.Dirs))
	d := browse(t, "en", source.Dirs[:3])
	checkLayout(t, d)
	assert.Regexp(t, `(?s)3 replicas.*diverged.*C returns 100`, d.Text(true))
	point(t, d, "pair 0 1", true)
	assert.Contains(t, d.Text(true), "The replicas agree")

	require.True(t, d.AddReplicas(source.Dirs[3:], false))
	d.Wait()
	point(t, d, "pair 2 4", true)
	checkLayout(t, d)
	assert.Regexp(t, `(?s)C returns 100.*E returns nothing`, d.Text(true))
	point(t, d, "cell 0 0", true)
	assert.Contains(t, d.Text(true), "alice = 100")
	assert.Error(t, d.Do("pair 2 5"))
}

func TestRejectedInputIsExplained(t *testing.T) {
	d := browse(t, "en", nil)
	for format, want := range map[logdir.Format]string{logdir.Dump: "kafka-dump-log.sh",
		logdir.Text: "text file", logdir.Redpanda: "Redpanda", logdir.Archive: "Unpack",
		logdir.Empty: "is empty", logdir.Unknown: "does not look like a Kafka segment"} {
		d.Reject(&logdir.FormatError{Path: "x", Format: format})
		assert.Contains(t, d.Text(false), want)
		checkLayout(t, d)
	}
	assert.False(t, d.Key("Enter"))
}

func TestCheckpointedHighWatermarkIsALowerBound(t *testing.T) {
	root := t.TempDir()
	dir := filepath.Join(root, "t-0")
	require.NoError(t, os.CopyFS(dir, os.DirFS(segments+"/multi-segment-0")))
	require.NoError(t, os.WriteFile(filepath.Join(root, "replication-offset-checkpoint"),
		[]byte("0\n1\nt 0 1\n"), 0o600))
	source, err := logdir.Find(dir)
	require.NoError(t, err)
	for lang, want := range map[string]string{"en": "lower bound", "ru": "нижняя граница"} {
		d := browse(t, lang, source.Dirs)
		require.NoError(t, d.Do("tab why"))
		checkLayout(t, d)
		assert.Contains(t, d.Text(false), want)
		assert.NotRegexp(t, "catch up|lagging|догнать|отстают", d.Text(false))
	}
}
