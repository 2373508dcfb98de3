package child

import (
	"context"
	"os/exec"
)

// Command is exec.Command for a program that must not outlive the tests.
func Command(name string, args ...string) *exec.Cmd { return tied(exec.Command(name, args...)) }

// CommandContext is the same for exec.CommandContext.
func CommandContext(ctx context.Context, name string, args ...string) *exec.Cmd {
	return tied(exec.CommandContext(ctx, name, args...))
}
