package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"syscall"
	"time"
)

const (
	// setChildSubreaper is PR_SET_CHILD_SUBREAPER of prctl(2).
	setChildSubreaper = 36
	// orphanGrace is how long the orphans of a command may take to end, and still be counted.
	orphanGrace = 3 * time.Second
)

// measure runs a command, and returns its exit status and the CPU time of all its descendants.
// It adopts the orphans among them: a browser that is killed never waits for its renderers.
func measure(command []string) (status int, cpu time.Duration, err error) {
	if _, _, errno := syscall.RawSyscall(syscall.SYS_PRCTL, setChildSubreaper, 1, 0); errno != 0 {
		return 0, 0, fmt.Errorf("adopting orphans: %w", errno)
	}
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	if err := cmd.Start(); err != nil {
		return 0, 0, err
	}
	ended, allEnded := make(chan syscall.WaitStatus, 1), make(chan struct{})
	go func() {
		reapChildren(cmd.Process.Pid, ended)
		close(allEnded)
	}()
	result := <-ended
	select {
	case <-allEnded:
	case <-time.After(orphanGrace):
	}
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_CHILDREN, &usage); err != nil {
		return 0, 0, err
	}
	if result.Signaled() {
		return 0, 0, fmt.Errorf("%s: %v", command[0], result.Signal())
	}
	return result.ExitStatus(), time.Duration(usage.Utime.Nano() + usage.Stime.Nano()), nil
}

// reapChildren waits until no child is left, and reports how the one with the given id ended.
func reapChildren(command int, ended chan<- syscall.WaitStatus) {
	for {
		var status syscall.WaitStatus
		pid, err := syscall.Wait4(-1, &status, 0, nil)
		if errors.Is(err, syscall.ECHILD) {
			return
		}
		if pid == command {
			ended <- status
		}
	}
}
