//go:build !unix

package child

import "os/exec"

// tied has no process groups here, so only the test's own cleanup ends the program.
func tied(cmd *exec.Cmd) *exec.Cmd { return cmd }
