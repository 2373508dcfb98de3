package inspector_test

import (
	"bytes"
	"fmt"
	"io/fs"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/ops/compare"
	"highwater/ops/inspect"
	"highwater/ops/inspector"
	"highwater/ops/logdir"
	"highwater/text/i18n"
	"highwater/viz/draw"
)

// left is the partition as a lesson leaves it on a broker.
func left(t *testing.T, r *lesson.Run, step, broker int) inspector.Directory {
	t.Helper()
	w := r.Timeline.World(step)
	b := w.Brokers()[broker-1]
	for i := range b.Replicas {
		if w.Topics()[b.Replicas[i].Topic].Name != "accounts" {
			continue
		}
		l := b.Replicas[i].Log.Clone()
		l.Close()
		d := inspector.Directory{Name: "accounts-0", Path: fmt.Sprintf("b%d/accounts-0", broker)}
		for _, f := range l.Files() {
			d.Files = append(d.Files, inspect.File{Name: f.Name, Size: int64(len(f.Data)),
				Data: bytes.NewReader(f.Data)})
		}
		return d
	}
	require.Fail(t, "the broker has no such replica")
	return inspector.Directory{}
}

func play(t *testing.T, name string) *lesson.Run {
	t.Helper()
	text, err := fs.ReadFile(assets.Lessons(), name+".lesson")
	require.NoError(t, err)
	l, err := lesson.Parse(name, text)
	require.NoError(t, err)
	r, err := l.Play("", nil)
	require.NoError(t, err)
	return r
}

// beside opens what two brokers have at a stop.
func beside(t *testing.T, r *lesson.Run, stop, lang, theme string) *inspector.Desk {
	t.Helper()
	step := -1
	for _, s := range r.Stops {
		if s.ID == stop {
			step = s.Step
		}
	}
	require.GreaterOrEqual(t, step, 0, stop)
	d, err := inspector.Open(left(t, r, step, 1),
		inspector.Options{Texts: assets.Files(), Lang: lang, Theme: theme, Now: now})
	require.NoError(t, err)
	require.NoError(t, d.Beside(left(t, r, step, 3)))
	d.Wait()
	return d
}

// TestReplicasBesideEachOther: each of the four divergences is named in the picture, at every size.
func TestReplicasBesideEachOther(t *testing.T) {
	looks := []struct {
		w, h        float32
		lang, theme string
	}{{1440, 900, "en", "light"}, {1440, 900, "ru", "dark"}, {760, 460, "ru", "light"},
		{760, 460, "en", "dark"}, {390, 844, "ru", "dark"}, {390, 844, "en", "light"}}
	texts, err := i18n.Parse(assets.Files())
	require.NoError(t, err)
	for _, x := range []struct {
		lesson, stop string
		title        string
	}{
		{"deleted-comes-back", "back", "ambiguous"},
		{"aborted-becomes-committed", "leads", "aborted-becomes-committed"},
		{"committed-becomes-aborted", "leads", "committed-becomes-aborted"},
		{"stuck-lso", "still", "stuck-lso"},
	} {
		r := play(t, x.lesson)
		for _, l := range looks {
			d := beside(t, r, x.stop, l.lang, l.theme)
			for _, line := range []string{"differ 0", "rows 3", "rows -1", "offset 1", "tab state",
				"tab copies", "cell 1 0", "up", "up", "copy 1", "tab clean", "tab copies"} {
				_ = d.Do(line) // not every copy has a record at offset 0
				d.Wait()
				f := d.Frame(l.w, l.h)
				where := fmt.Sprint(x.lesson, " ", l, " after ", line)
				assert.Empty(t, draw.Check(f), where)
				assert.Empty(t, draw.Targets(f), where)
				assert.NotRegexp(t, rawKey, f.Say, where)
				if line == "differ 0" {
					assert.Contains(t, f.Say, texts.Say(i18n.Lang(l.lang),
						"differ."+x.title), where)
				}
			}
		}
	}
	for k := compare.DeletedComesBack; k <= compare.OtherRecord; k++ {
		for _, part := range []string{"", "-why"} {
			assert.True(t, texts.Has("differ."+k.String()+part), k.String()+part)
		}
		if k != compare.StuckLSO && k != compare.OtherRecord {
			assert.True(t, texts.Has("differ."+k.String()+"-or"), k)
		}
	}
}

// TestSameReplicas: a copy is equal to itself.
func TestSameReplicas(t *testing.T) {
	r := play(t, "deleted-comes-back")
	one := left(t, r, r.Timeline.Len(), 1)
	d, err := inspector.Open(one,
		inspector.Options{Texts: assets.Files(), Lang: "en",
			Theme: "light", Now: now})
	require.NoError(t, err)
	d.Wait()
	require.NoError(t, d.Do("tab copies"))
	assert.Contains(t, d.Frame(1440, 900).Say, "from another broker")
	require.NoError(t, d.Beside(one))
	d.Wait()
	assert.Contains(t, d.Frame(1440, 900).Say, "The replicas agree on")
	point(t, d, "cell 0 3", true)
	assert.Contains(t, d.Frame(1440, 900).Say, "offset 3 ")
}

func TestRepairStepsNeedTheCleanupPolicy(t *testing.T) {
	d := beside(t, play(t, "stuck-lso"), "still", "en", "light")
	assert.Contains(t, d.Text(true), "2. Change nothing yet")
	assert.NotContains(t, d.Text(true), "Rebuild B")
	point(t, d, "policy compact", true)
	d.Wait()
	assert.Regexp(t, `(?s)1. Back up.*find-hanging.*Check that A is in the ISR.*Rebuild B`,
		d.Text(true))
}

// recorded opens the two replicas of an archive from real Kafka.
func recorded(t *testing.T, name, lang, theme string) *inspector.Desk {
	source, err := logdir.Find("../compare/testdata/" + name + ".tgz")
	require.NoError(t, err)
	t.Cleanup(func() { source.Close() })
	var dirs []inspector.Directory
	for _, dir := range source.Dirs {
		snapshot, err := dir.Open()
		require.NoError(t, err)
		t.Cleanup(func() { snapshot.Close() })
		dirs = append(dirs, inspector.Directory{Name: dir.Name, Files: snapshot.Files})
	}
	d, err := inspector.Open(dirs[0],
		inspector.Options{Texts: assets.Files(),
			Lang: lang, Theme: theme, Now: now})
	require.NoError(t, err)
	require.NoError(t, d.Beside(dirs[1]))
	d.Wait()
	require.NoError(t, d.Do("policy compact"))
	d.Wait()
	return d
}

func TestAnAbortedDeleteGetsBothReadings(t *testing.T) {
	text := recorded(t, "aborted-delete", "en", "light").Text(true)
	assert.Regexp(t, `(?s)B treats.*key K.*Or B is correct, and A missed a delete.*Do not delete`,
		text)
	assert.NotContains(t, text, "Rebuild")
}

func TestALongKeyIsMarkedAndCopiedWhole(t *testing.T) {
	d := recorded(t, "long-keys", "en", "light")
	for i, id := range []string{"1001", "1003"} {
		require.NoError(t, d.Do(fmt.Sprint("differ ", i)))
		assert.Regexp(t, `"…".*`+id+`.* bytes, sha256`, d.Frame(1440, 900).Say)
		assert.Regexp(t, `key "\{\\"schema[^…]*`+id+`\}\}"`, d.Text(true))
		assert.NotContains(t, d.Text(false), id)
		for _, size := range [][2]float32{{1440, 900}, {760, 460}, {390, 844}} {
			assert.Empty(t, draw.Check(d.Frame(size[0], size[1])))
		}
	}
}
