//go:build unix

package fulldisk

import (
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// room is the size of the largest file that can be written. The log that `go test` keeps for its
// cache must fit, since the limit holds for the whole process.
const room = 16 << 20

// TooMuch returns a content that does not fit.
func TooMuch() []byte { return make([]byte, room+1) }

// During calls write with the limit in force. The test must not be a parallel one.
func During(t *testing.T, write func()) {
	t.Helper()
	var usual syscall.Rlimit
	require.NoError(t, syscall.Getrlimit(syscall.RLIMIT_FSIZE, &usual))
	require.NoError(t, syscall.Setrlimit(syscall.RLIMIT_FSIZE,
		&syscall.Rlimit{Cur: room, Max: usual.Max}))
	defer func() { require.NoError(t, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &usual)) }()
	write()
}
