package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// The limits of a promise's search. scriptsMax counts as if every move were always on offer.
const (
	pausesMax    = 8
	pauseMax     = api.Minute
	aftermathMax = 5 * api.Minute
	scriptsMax   = 100_000_000
)

// Promise says that a row of a level's card never turns bad, despite some faults.
type Promise struct {
	// Name is that of the outcome, and Row its place on the card.
	Name string
	Row  int
	// Faults tells the Moves and their limits in words.
	Title, Faults Say
	Moves         []string
	// A search makes up to Steps moves, and then lets the cluster run for the Aftermath. Each move
	// follows one of the Pauses: a time, or a fact that is to change.
	Pauses    []string
	Steps     int
	Aftermath api.Span

	limits []moveLimit
}

// moveLimit is how often some moves may be made, counted together.
type moveLimit struct {
	moves []string
	most  int
}

// Covers reports whether the promise must survive some moves.
func (p *Promise) Covers(moves []string) bool {
	counted, _ := p.Excess(moves)
	return counted == nil
}

// Excess finds a limit that some moves pass. It returns those that count towards it, or nil, and
// how many the promise allows. A move that it does not name has a limit of 0.
func (p *Promise) Excess(moves []string) (counted []string, most int) {
	for _, move := range moves {
		if !slices.Contains(p.Moves, move) {
			return []string{move}, 0
		}
	}
	for _, limit := range p.limits {
		counted = slices.DeleteFunc(slices.Clone(moves),
			func(move string) bool { return !slices.Contains(limit.moves, move) })
		if len(counted) > limit.most {
			return counted, limit.most
		}
	}
	return nil, 0
}

// promise adds that of a block to the round above it, if that is the run's.
func (r *runner) promise(b *Block, ln line.Line) error {
	round := r.openRound
	if round == nil {
		return nil
	}
	stop := &r.Stops[len(r.Stops)-1]
	moves, _ := ln.Get("moves")
	pauses, _ := ln.Get("pauses")
	p := Promise{Name: ln.Value("row"), Moves: moves.Vals, Pauses: pauses.Vals,
		Steps: int(ln.Number("steps", 0))}
	p.Row = slices.IndexFunc(stop.Game.rows, func(o outcome) bool { return o.name == p.Name })
	switch {
	case p.Row < 0:
		return fmt.Errorf("promise %s: card= has no row of that name", p.Name)
	case slices.ContainsFunc(round.Promises, func(q Promise) bool { return q.Row == p.Row }):
		return fmt.Errorf("duplicate promise %q", p.Name)
	case len(round.Promises) == promisesMax:
		return fmt.Errorf("too many promises: at most %d in a round", promisesMax)
	case stop.Game.Harms(r.player.World(), r.player.Timeline())[p.Row].Count > 0:
		return fmt.Errorf("promise %s is broken before the clock starts", p.Name)
	}
	texts := b.say(r.now())
	if texts.Note == (Say{}) {
		return errors.New("a promise needs a note that says which faults it must survive")
	}
	var titleErr, faultsErr error
	p.Title, titleErr = r.expand(texts.Say)
	p.Faults, faultsErr = r.expand(texts.Note)
	err := cmp.Or(titleErr, faultsErr, p.readLimits(ln), p.readTimes(ln, r.player.World()),
		p.checkSize(stop))
	round.Promises = append(round.Promises, p)
	return err
}

// readLimits reads items such as "stop+wipe<=3".
func (p *Promise) readLimits(ln line.Line) error {
	limits, _ := ln.Get("limits")
	for _, text := range limits.Vals {
		sum, bound, _ := strings.Cut(strings.ReplaceAll(text, " ", ""), "<=")
		most, err := strconv.Atoi(bound)
		limit := moveLimit{moves: strings.Split(sum, "+"), most: most}
		isUnknown := func(move string) bool { return !slices.Contains(p.Moves, move) }
		if err != nil || most < 0 || slices.ContainsFunc(limit.moves, isUnknown) {
			return fmt.Errorf("limits=: %.40q: expected a sum of its moves= and a number, such as "+
				"stop+crash<=2", text)
		}
		p.limits = append(p.limits, limit)
	}
	return nil
}

func (p *Promise) readTimes(ln line.Line, w *world.World) (err error) {
	p.Aftermath, err = api.ParseSpan(ln.Value("aftermath"))
	if err != nil || p.Aftermath < api.Second || p.Aftermath > aftermathMax {
		return fmt.Errorf("aftermath=: expected a time from 1s to %s", aftermathMax)
	}
	if len(p.Pauses) == 0 || len(p.Pauses) > pausesMax {
		return fmt.Errorf("pauses=: expected 1 to %d times or facts", pausesMax)
	}
	for _, pause := range p.Pauses {
		span, err := api.ParseSpan(pause)
		if err != nil {
			_, err = Fact(w, pause)
		} else if span <= 0 || span > pauseMax {
			err = fmt.Errorf("%s: expected more than 0s, and at most %s", pause, pauseMax)
		}
		if err != nil {
			return fmt.Errorf("pauses=: %w", err)
		}
	}
	return nil
}

func (p *Promise) checkSize(stop *Stop) error {
	choices := 0
	for _, name := range p.Moves {
		before := choices
		for _, move := range stop.Moves {
			if move.ID == name && move.On != subject.AnyRecord {
				choices += len(p.Pauses)
			}
		}
		if choices == before {
			return fmt.Errorf("moves=: %.40q is not declared above, or is made on=record", name)
		}
	}
	if p.Steps == 0 || choices == 0 {
		return errors.New("a promise needs moves=, and in steps= the most that a search makes")
	}
	scripts := int64(1)
	for range p.Steps {
		scripts *= int64(choices)
		if scripts > scriptsMax {
			return fmt.Errorf("the search is too large: %d choices of a pause and a move, in %d "+
				"steps, make more than %d scripts", choices, p.Steps, scriptsMax)
		}
	}
	return nil
}

// takeCauses moves the cases with breaks= out of the account.
func (g *Game) takeCauses(rowNames []string, isLevel bool) error {
	var lines []outcomeCase
	for _, c := range g.account.cases {
		switch {
		case c.breaks == "":
			lines = append(lines, c)
		case !isLevel || !slices.Contains(rowNames, c.breaks):
			return fmt.Errorf("outcome %s: breaks=%s needs a round, and a row of that name in "+
				"card=", g.account.name, c.breaks)
		default:
			g.causes = append(g.causes, c)
		}
	}
	g.account.cases = lines
	return nil
}

// Cause tells why a promise is broken in w, the world at the end of a timeline. It is zero if no
// case with breaks= holds.
func (g *Game) Cause(p *Promise, w *world.World, tl *trace.Timeline, lang string) subject.Cause {
	possible := outcome{since: g.account.since}
	possible.cases = slices.DeleteFunc(slices.Clone(g.causes),
		func(c outcomeCase) bool { return c.breaks != p.Name })
	history := timelinePrefix{tl, tl.Len()}
	told, c := possible.withCase("", w, history, lang)
	cause := subject.Cause{Text: told.Text, Name: told.Note, Scene: c.scene}
	// It stays empty if the reader has removed what one of its facts is about.
	cause.Because, _ = facts(w, history, c.because.In(lang), lang)
	return cause
}
