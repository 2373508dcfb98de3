package wildcard

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestExpand(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	for _, name := range []string{"broker-1/orders-0", "broker-2/orders-0", "broker-2/users-0",
		"copy [1]/orders-0", ".hidden/orders-0"} {
		require.NoError(t, os.MkdirAll(name, 0o755))
	}
	require.NoError(t, os.WriteFile("broker.txt", nil, 0o644))
	cases := map[string]string{
		"broker-?/orders-0": "broker-1/orders-0, broker-2/orders-0",
		"*/orders-0":        "broker-1/orders-0, broker-2/orders-0, copy [1]/orders-0",
		"broker*":           "broker-1, broker-2, broker.txt",
		"broker*/":          "broker-1/, broker-2/",
		"./*2/*":            "./broker-2/orders-0, ./broker-2/users-0",
		"*[1]/orders-0":     "copy [1]/orders-0",
		".h*":               ".hidden",
		"*/payments-0":      "*/payments-0",
		"Is it down?":       "Is it down?",
		"missing":           "missing",
		dir + "/*/users-0":  dir + "/broker-2/users-0",
		"BROKER-*":          "BROKER-*",
	}
	if runtime.GOOS == "windows" {
		cases["BROKER-*"] = "broker-1, broker-2"
	}
	for pattern, want := range cases {
		got := Expand(filepath.FromSlash(pattern))
		require.Equal(t, filepath.FromSlash(want), strings.Join(got, ", "), pattern)
	}
}
