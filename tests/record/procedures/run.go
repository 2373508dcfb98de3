package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"highwater/ops/advice"
)

// patience bounds every wait.
const patience = 8 * time.Minute

// run is one recording: a cluster, and the shell of the operator who repairs it.
type run struct {
	cluster
	ctx       context.Context
	tools     tools
	procedure *advice.Procedure
	situation string
	broken    bool
	// written counts the numbered records. The keys of the first ones may be deleted.
	written, deleted int
	dir              string
	variables        map[string]string
	transcript       strings.Builder
}

func (r *run) name() string { return r.procedure.Name + "." + r.situation }

func (r *run) begin() {
	var err error
	r.dir, err = os.MkdirTemp("", "trial")
	must(err)
	r.variables = map[string]string{}
	r.write("%s on Kafka %s", r.name(), advice.Release)
}

// write adds to the recording, in which the run's directory is /trial.
func (r *run) write(format string, args ...any) {
	line := strings.TrimRight(fmt.Sprintf(format, args...), " \t")
	fmt.Printf("%s: %s\n", r.name(), line)
	r.transcript.WriteString(strings.ReplaceAll(line, r.dir, "/trial") + "\n")
}

func (r *run) note(format string, args ...any) { r.write("# "+format, args...) }

// set takes pairs of a variable and its value.
func (r *run) set(pairs ...any) {
	for pair := range slices.Chunk(pairs, 2) {
		name, value := pair[0].(string), fmt.Sprint(pair[1])
		r.variables[name] = value
		r.write("set %s=%s", name, value)
	}
}

// shell runs a line, and returns what it printed and its exit status.
func (r *run) shell(line string) (output string, status int) {
	cmd := exec.CommandContext(r.ctx, "bash", "-u", "-c", line)
	cmd.Dir = r.dir
	cmd.Env = append(os.Environ(), "PATH="+r.tools.dir+":"+os.Getenv("PATH"))
	for name, value := range r.variables {
		cmd.Env = append(cmd.Env, name+"="+value)
	}
	out, err := cmd.CombinedOutput()
	must(r.ctx.Err())
	if exit := new(exec.ExitError); !errors.As(err, &exit) {
		must(err)
	}
	return string(out), cmd.ProcessState.ExitCode()
}

// do runs a line that is no part of the procedure.
func (r *run) do(format string, args ...any) string {
	line := fmt.Sprintf(format, args...)
	out, status := r.shell(line)
	if status != 0 {
		must(fmt.Errorf("%s: exit status %d: %s", line, status, out))
	}
	return out
}

// attempt is one execution of a step's commands.
type attempt struct {
	output string
	failed bool
	lines  []string
}

func (r *run) attempt(steps []advice.Step, key string) (a attempt) {
	i := slices.IndexFunc(steps, func(s advice.Step) bool { return s.Key == key })
	if i < 0 {
		must(fmt.Errorf("the procedure has no %s", key))
	}
	for _, command := range steps[i].Commands {
		out, status := r.shell(command)
		a.output += out
		a.lines = append(a.lines, "$ "+command)
		a.lines = append(a.lines, quoted(out)...)
		if status != 0 {
			a.failed = true
			a.lines = append(a.lines, fmt.Sprintf("  [exit status %d]", status))
		}
	}
	return a
}

// quoted indents an output, and leaves out stack frames and the middle of a long one.
func quoted(output string) (lines []string) {
	const keptAtEachEnd = 20
	for line := range strings.Lines(output) {
		if !strings.HasPrefix(line, "\tat ") {
			lines = append(lines, "  "+strings.TrimSuffix(line, "\n"))
		}
	}
	if cut := len(lines) - 2*keptAtEachEnd; cut > 1 {
		return slices.Replace(lines, keptAtEachEnd, keptAtEachEnd+cut,
			fmt.Sprintf("  [%d more lines]", cut))
	}
	return lines
}

func (r *run) keep(heading string, a attempt) {
	r.write("%s", heading)
	for _, line := range a.lines {
		r.write("%s", line)
	}
}

// reading is how an operator reads a step's output.
type reading func(output string) bool

func verdict(holds bool) string {
	if holds {
		return "holds"
	}
	return "fails"
}

// check records whether a condition holds. In the situation met, it also records what a login
// without any ACL would have concluded.
func (r *run) check(key string, holds reading) {
	a := r.attempt(r.procedure.Checks, key)
	held := holds(a.output)
	r.keep("check "+key+" "+verdict(held), a)
	if r.situation != met {
		return
	}
	own := maps.Clone(r.variables)
	r.variables["CLIENT"] = r.clientFile(guest)
	r.variables["BACKUP"] = r.dir + "/guest-backup"
	a = r.attempt(r.procedure.Checks, key)
	r.variables = own
	r.keep("unauthorized check "+key+" "+verdict(holds(a.output)), a)
}

// step carries out one, whose commands must succeed.
func (r *run) step(key string) {
	a := r.attempt(r.procedure.Steps, key)
	r.keep("step "+key, a)
	if a.failed {
		must(fmt.Errorf("step %s failed", key))
	}
}

// stepUntil repeats a step that says to wait, and records its last attempt.
func (r *run) stepUntil(key string, done reading) {
	var a attempt
	r.waitFor(key, func() bool {
		a = r.attempt(r.procedure.Steps, key)
		return done(a.output)
	})
	r.keep("step "+key, a)
}

// prove waits for a sign of success. A broken run may never show it, and looks once.
func (r *run) prove(key string, holds reading) {
	var a attempt
	r.waitFor(key, func() bool {
		a = r.attempt(r.procedure.Proofs, key)
		return r.broken || holds(a.output)
	})
	r.keep("proof "+key+" "+verdict(holds(a.output)), a)
}

func (r *run) waitFor(what string, done func() bool) {
	deadline := time.Now().Add(patience)
	for !done() {
		must(r.ctx.Err())
		if time.Now().After(deadline) {
			must(fmt.Errorf("waited in vain for %s", what))
		}
		time.Sleep(time.Second)
	}
}
