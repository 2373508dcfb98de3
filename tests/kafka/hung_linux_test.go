//go:build full

package kafka

import (
	"fmt"
	"strings"
	"sync"
	"syscall"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// checkHungBroker suspends each healthy broker in turn. Each leads some partitions and stays in
// the ISR. The other must still be compared with the diverged broker 3.
func (c *cluster) checkHungBroker(diverged int) {
	addresses := strings.Split(c.addresses["PLAINTEXT"], ",")
	for hung, other := range map[int32]int32{1: 2, 2: 1} {
		var results [6]result
		var wg sync.WaitGroup
		require.NoError(c.t, c.processes[hung].Process.Signal(syscall.SIGSTOP))
		for i := range results {
			bootstrap := [][]string{{addresses[2]}, {addresses[other-1]},
				{addresses[hung-1], addresses[other-1], addresses[2]}}[i%3]
			wg.Go(func() {
				results[i] = c.audit("PLAINTEXT", "", "-timeout", "10s",
					"-bootstrap-server", strings.Join(bootstrap, ","))
			})
		}
		wg.Wait()
		require.NoError(c.t, c.processes[hung].Process.Signal(syscall.SIGCONT))
		for _, r := range results {
			assert.Equal(c.t, diverged, r.Diverged, r.output)
			assert.Contains(c.t, r.output, fmt.Sprintf("broker %d: no response", hung))
		}
		c.waitForISR(3)
	}
}
