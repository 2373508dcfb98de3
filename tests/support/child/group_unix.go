//go:build unix

package child

import (
	"errors"
	"fmt"
	"io"
	"os/exec"
	"sync"
	"syscall"
)

// killAtEndOfInput ignores the hangup that an orphaned group gets if one of its members is stopped.
const killAtEndOfInput = `trap '' HUP; read -r line; kill -s KILL -- -$$`

// lifeline is the input of the group's leader. Only this process has it, and nothing closes it but
// the system, when this process ends.
var lifeline io.WriteCloser

// group starts a shell that leads a new process group, and returns the id of that.
var group = sync.OnceValues(func() (id int, err error) {
	leader := exec.Command("/bin/sh", "-c", killAtEndOfInput)
	leader.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	lifeline, err = leader.StdinPipe()
	if err != nil {
		return 0, err
	}
	if err := leader.Start(); err != nil {
		return 0, errors.Join(err, lifeline.Close())
	}
	return leader.Process.Pid, nil
})

// tied puts a command into the group, or else makes it fail to start.
func tied(cmd *exec.Cmd) *exec.Cmd {
	id, err := group()
	if err != nil {
		cmd.Err = errors.Join(cmd.Err, fmt.Errorf("starting the tests' process group: %w", err))
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pgid: id}
	return cmd
}
