//go:build unix

package child

import (
	"bufio"
	"io"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// asDoomed makes the test program the one that dies, and holds the script of its server.
const asDoomed = "HIGHWATER_DOOMED_SERVER"

func TestMain(m *testing.M) {
	script := os.Getenv(asDoomed)
	if script == "" {
		os.Exit(m.Run())
	}
	server := Command("sh", "-c", script)
	server.Stdout = os.Stdout
	if err := server.Start(); err != nil {
		panic(err)
	}
	_, err := io.ReadAll(os.Stdin)
	panic(err)
}

func TestAServerAndItsChildrenEndWhenTheTestsDie(t *testing.T) {
	const (
		withChild = "sleep 60 & echo started; wait"
		patience  = 30 * time.Second
	)
	for _, c := range []struct {
		name, server string
		isKilled     bool
	}{
		{name: "they panic", server: withChild},
		{name: "they are killed", server: withChild, isKilled: true},
		{name: "the server ignores signals", server: "trap '' HUP INT TERM; " + withChild},
	} {
		t.Run(c.name, func(t *testing.T) {
			output, shared, err := os.Pipe()
			require.NoError(t, err)
			defer output.Close()
			require.NoError(t, output.SetReadDeadline(time.Now().Add(patience)))
			tests := Command(os.Args[0])
			tests.Env, tests.Stdout = append(os.Environ(), asDoomed+"="+c.server), shared
			input, err := tests.StdinPipe()
			require.NoError(t, err)
			require.NoError(t, tests.Start())
			require.NoError(t, shared.Close())
			_, err = bufio.NewReader(output).ReadString('\n')
			require.NoError(t, err, "the server starts")

			if c.isKilled {
				require.NoError(t, tests.Process.Kill())
			} else {
				require.NoError(t, input.Close())
			}
			require.Error(t, tests.Wait())
			_, err = io.ReadAll(output)
			require.NoError(t, err, "a process still holds the output of the tests")
		})
	}
}
