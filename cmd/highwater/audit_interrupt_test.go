//go:build full && unix

package main

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAuditPrintsPartialResultsOnCtrlC(t *testing.T) {
	self, err := os.FindProcess(os.Getpid())
	require.NoError(t, err)
	m := healthyMock(t)
	interruptLastTopic(m, func() { assert.NoError(t, self.Signal(os.Interrupt)) })
	status, out, _ := runWith("audit", "-bootstrap-server", m.address)
	assert.Equal(t, exitNotChecked, status)
	assert.Contains(t, out, "-0: consistent")
	assert.Contains(t, out, "last-0: not checked (brokers 1, 2, 3)\n  the audit was interrupted")
}
