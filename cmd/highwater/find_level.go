package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"

	"highwater/book/accident"
	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/explain/search"
)

const (
	// levelStates is how many attacks on one promise are tried, unless -states says otherwise.
	levelStates = 200_000
	// attacksPerWorker is small, because most designs fall to one of the first attacks.
	attacksPerWorker = 16
)

var (
	errNoInvariant = errors.New("specify an invariant; `highwater find -h` lists them")
	errInterrupted = errors.New("interrupted")
)

// levelJudge prints the verdicts of a level.
type levelJudge struct {
	*finder
	out     io.Writer
	level   *lesson.Lesson
	options search.Options
	status  int
}

// judgeLevel attacks every design of every round.
func (k *finder) judgeLevel(out io.Writer, name string, flags *flag.FlagSet,
	given search.Options) (int, error) {
	level, err := openLesson(name)
	if err != nil {
		return exitUsage, err
	}
	if !level.IsLevel() {
		return exitUsage, fmt.Errorf("%s has no round, so it is no level: %w", name, errNoInvariant)
	}
	j := levelJudge{finder: k, out: out, level: level}
	j.options, err = levelOptions(flags, given)
	var openings []*lesson.Run // a mistake in the last round is reported before any search
	for i := 0; i < len(level.Variants) && err == nil; i++ {
		var opening *lesson.Run
		opening, err = level.Play(level.Variants[i].ID, nil)
		openings = append(openings, opening)
	}
	for i := 0; i < len(openings) && err == nil; i++ {
		err = j.judgeRound(openings[i])
	}
	if err != nil && !errors.Is(err, errInterrupted) {
		return exitUsage, err
	}
	return j.status, nil
}

// levelOptions takes the limits that were given, and refuses what the level itself declares.
func levelOptions(flags *flag.FlagSet, given search.Options) (o search.Options, err error) {
	o = search.Options{States: levelStates, MemoryMB: given.MemoryMB}
	flags.Visit(func(f *flag.Flag) {
		switch f.Name {
		case "steps":
			o.Steps = given.Steps
		case "states":
			o.States = given.States
		case "lesson", "memory", "workers":
		default:
			err = fmt.Errorf("-%s needs an invariant: a level declares its own faults", f.Name)
		}
	})
	return o, err
}

func (j *levelJudge) judgeRound(opening *lesson.Run) error {
	round := opening.Round()
	var dials, winners []string
	for _, dial := range round.Dials {
		dials = append(dials, dial.Name)
	}
	fmt.Fprintf(j.out, "\n# Round %s, with the dials %s.\n", opening.Variant.ID, listed(dials))
	for _, design := range round.Designs() {
		run, err := j.level.Play(opening.Variant.ID, round.Settings(design))
		if refusal, isRefused := errors.AsType[*lesson.Refusal](err); isRefused {
			fmt.Fprintf(j.out, "# %s is %v\n", listed(design), refusal)
			continue
		}
		holds := false
		if err == nil {
			holds, err = j.judgeDesign(run)
		}
		if err != nil {
			return fmt.Errorf("round %s, design %s: %w", opening.Variant.ID, listed(design), err)
		}
		if holds {
			winners = append(winners, " "+listed(design))
		}
	}
	fmt.Fprintf(j.out, "# A complete search found no accident in %d of %d designs.%s\n",
		len(winners), len(round.Designs()), strings.Join(winners, ""))
	return nil
}

func (j *levelJudge) judgeDesign(run *lesson.Run) (holds bool, err error) {
	round := run.Round()
	holds = true
	for i := range round.Promises {
		promise := &round.Promises[i]
		attacks := accident.Against(run, promise, j.options)
		j.search = attacks.Search
		progress := j.work(attacksPerWorker)
		verdict, err := attacks.Verdict()
		holds = holds && verdict.Attacks > 0
		if errors.Is(err, accident.ErrCutShort) {
			j.status = exitFailed
			fmt.Fprintf(j.out, "# %s has no verdict on %s: %v after %d attacks, with up to %d of "+
				"%d moves.\n", listed(round.Design), promise.Name, err, progress.States,
				progress.Steps, promise.Steps)
			err = nil
		} else if err == nil {
			err = j.printVerdict(run, promise, verdict)
		}
		if progress.End == search.Open {
			err = errInterrupted
		}
		if err != nil {
			return false, err
		}
	}
	return holds, nil
}

func (j *levelJudge) printVerdict(run *lesson.Run, p *lesson.Promise, v lesson.Verdict) error {
	fmt.Fprintln(j.out, run.Round().VerdictLine(p, v))
	if v.Accident == nil {
		return nil
	}
	cause, err := gameplay.CauseOf(run, p, v.Accident, "en")
	if err == nil && cause.Text == "" {
		j.status = exitFailed
		fmt.Fprintf(j.out, "# No outcome with breaks=%s explains that accident.\n", p.Name)
	}
	return err
}

func listed(items []string) string { return "(" + strings.Join(items, ", ") + ")" }
