package inspector

import (
	"os"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/ops/logdir"
)

// writeReplica replaces the partition t-0 with one that has a single record.
func writeReplica(t *testing.T, root, value string) {
	l := log.New("t-0", log.DefaultConfig(), 0)
	_, code := l.AppendLeader(record.Build(record.NewSpec(record.None),
		[]record.Record{{Timestamp: 1, Key: []byte("k"), Value: []byte(value)}}), 0, 1)
	require.Zero(t, code)
	require.NoError(t, os.RemoveAll(root+"/t-0"))
	require.NoError(t, os.Mkdir(root+"/t-0", 0o700))
	for _, f := range l.Files() {
		require.NoError(t, os.WriteFile(root+"/t-0/"+f.Name, f.Data, 0o600))
	}
}

func lockAsBroker(t *testing.T, root string) {
	lock, err := os.Create(root + "/.lock")
	require.NoError(t, err)
	t.Cleanup(func() { lock.Close() })
	const ofdSetLock = 37 // unlike F_SETLK, visible to the process that holds it
	require.NoError(t, syscall.FcntlFlock(lock.Fd(), ofdSetLock,
		&syscall.Flock_t{Type: syscall.F_WRLCK}))
}

func TestLiveDifferenceIsConfirmed(t *testing.T) {
	for _, c := range []struct {
		event, want string
		waits       int
	}{{"offline", "diverged", 0}, {"none", "diverged", 2}, {"truncate", "replicas agree", 1},
		{"stop", "stopped|cancelled", 1}, {"delete", "no such file", 1}} {
		a, b := t.TempDir(), t.TempDir()
		writeReplica(t, a, "new")
		writeReplica(t, b, "old")
		if c.event != "offline" {
			lockAsBroker(t, b)
		}
		source, err := logdir.FindAll([]string{a, b})
		require.NoError(t, err)
		d, err := Browse(Options{Texts: assets.Files(), Lang: "en", Theme: "light"},
			source.Dirs[:1])
		require.NoError(t, err)
		t.Cleanup(d.Close)
		waits := 0
		d.sleep = func(time.Duration) {
			waits++
			require.NotContains(t, d.Frame(1440, 900).Say, "diverged") // needs the UI's lock
			switch c.event {
			case "truncate":
				writeReplica(t, b, "new")
			case "stop":
				require.NoError(t, d.Do("stop"))
			case "delete":
				require.NoError(t, os.RemoveAll(b+"/t-0"))
			}
		}
		require.True(t, d.AddReplicas(source.Dirs[1:], false))
		d.Wait()
		require.Equal(t, c.waits, waits, c.event)
		require.Regexp(t, c.want, d.Text(true), c.event)
		if c.event == "truncate" {
			require.NoError(t, d.Do("cell 1 0"))
			require.Contains(t, d.Text(true), "k = new")
		}
	}
}
