package launch

import (
	"bufio"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"time"
)

// DefaultAddr is where the site's server listens unless told otherwise.
const DefaultAddr = "127.0.0.1:8080"

// ProgressInterval is the time between two lines about the same step of a build.
const ProgressInterval = 5 * time.Second

// Report prints a line about a build, after the seconds that the build has taken so far.
func Report(log io.Writer, elapsed time.Duration, text string) {
	fmt.Fprintf(log, "[%3.0fs] %s\n", elapsed.Seconds(), text)
}

// RunBuilder compiles cmd/wasm with the tag builder, and replaces this process with it. It returns
// only if that fails.
func RunBuilder(args []string) error {
	c, err := FindCheckout()
	if err != nil {
		return err
	}
	program := c.builderPath()
	if err := c.compileBuilder(program); err != nil {
		return fmt.Errorf("compiling the site's builder: %w", err)
	}
	return replaceProcess(program, args)
}

// builderPath is the same at every start, so that Go links the builder only after a change. It is
// in the build cache because the checkout may be read-only.
func (c Checkout) builderPath() string {
	name := fmt.Sprintf("highwater-builder-%08x", crc32.ChecksumIEEE([]byte(c.Root)))
	if runtime.GOOS == "windows" {
		name += ".exe"
	}
	return filepath.Join(c.GoCache, name)
}

// compileBuilder passes no flag to the compiler, so `go test` can use the same compiled packages.
func (c Checkout) compileBuilder(program string) error {
	start := time.Now()
	Report(os.Stdout, 0, "compiling the site's builder (slow the first time)")
	cmd := exec.Command(c.Go, "build", "-v", "-tags=builder", "-buildvcs=false", "-ldflags=-w",
		"-o", program, "./cmd/wasm")
	cmd.Dir = c.Root
	cmd.Env = append(os.Environ(), "GOGC=300") // the compiler trades memory for time
	output, err := cmd.StderrPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	err = follow(output, os.Stdout, os.Stderr, func() time.Duration { return time.Since(start) })
	return errors.Join(err, cmd.Wait())
}

// follow reads the output of go build -v. It counts the lines that name a package, and reports them
// to log every few seconds. Any other line, such as an error or a download, goes to messages.
func follow(output io.Reader, log, messages io.Writer, elapsed func() time.Duration) error {
	var packages int
	var reported time.Duration
	lines := bufio.NewScanner(output)
	for lines.Scan() {
		line := lines.Text()
		if line == "" || strings.ContainsAny(line, " \t:") {
			fmt.Fprintln(messages, line)
			continue
		}
		packages++
		if now := elapsed(); now-reported >= ProgressInterval {
			Report(log, now, fmt.Sprintf("  package %d: %s", packages, line))
			reported = now
		}
	}
	return lines.Err()
}

// replaceProcess keeps the process ID, so that signals and the exit status are the program's own.
// Windows cannot do that, so there it waits for the program, and exits as that does.
func replaceProcess(program string, args []string) error {
	if runtime.GOOS != "windows" {
		err := syscall.Exec(program, append([]string{program}, args...), os.Environ())
		return fmt.Errorf("starting %s: %w", program, err)
	}
	cmd := exec.Command(program, args...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	signal.Notify(make(chan os.Signal, 1), os.Interrupt) // the console sends it to the program too
	err := cmd.Run()
	if cmd.ProcessState != nil {
		os.Exit(cmd.ProcessState.ExitCode())
	}
	return err
}
