package rerun

import (
	"errors"
	"fmt"

	"highwater/core/api"
	"highwater/sim/line"
	"highwater/sim/trace"
)

// ErrTooMuchWork says that a change makes the cluster too busy to be played while a reader waits.
var ErrTooMuchWork = errors.New("the change takes too much work to play")

// A command may take so much more work than the whole script has, in the units of Player.Work, and
// so many steps. A wait gets less, because it can be jumped instead.
const commandWork, waitWork, commandSteps = 1_000_000, 30_000, 4000

// tryWork is the same for all commands together, with those that were taken back.
const tryWork = 2 * commandWork

// jumpLeast is the shortest wait that a jump can make cheaper.
const jumpLeast = 10 * api.Minute

// within gives a command, and takes it back if that exceeds some work.
func (r *run) within(work int64, give func() error) error {
	if r.script == nil {
		return give()
	}
	before := r.player.Timeline()
	err := r.spend(r.player, work, give)
	if errors.Is(err, ErrTooMuchWork) {
		r.player = trace.NewPlayer(before, before.Len())
	}
	return err
}

// spend lets a player do some work. After ErrTooMuchWork, that player must be discarded.
func (r *run) spend(player *trace.Player, work int64, give func() error) (err error) {
	const scriptRuns = 4 // a wait may be tried and then jumped, and the last one is played twice
	start, steps := player.Work(), player.Len()+commandSteps+r.script.last
	limit := start + min(work+2*r.script.work, tryWork+scriptRuns*r.script.work-r.spent)
	if limit <= start {
		return ErrTooMuchWork
	}
	goesOn := func(api.Time) bool { return player.Work() < limit && player.Len() < steps }
	isFinished := player.While(goesOn, func() { err = give() })
	r.spent += player.Work() - start
	if refusal, ok := errors.AsType[*line.Error](err); !isFinished ||
		ok && refusal.Key == line.ErrManySteps {
		return ErrTooMuchWork
	}
	return err
}

// pass lets some time go by with a wait. If clients retry all through a long one, it jumps instead,
// which makes those retries rarer.
func (p *playing) pass(span api.Span, giveWait func() error) error {
	if span < jumpLeast {
		return p.within(commandWork, giveWait)
	}
	if err := p.within(waitWork, giveWait); !errors.Is(err, ErrTooMuchWork) {
		return err
	}
	p.HasJumped = true
	return p.within(commandWork,
		func() error { return p.player.Do(fmt.Sprint("jump ", span), trace.StepsMax) })
}

// passRest lets the time between two steps of the script go by.
func (p *playing) passRest(from, to int) error {
	span := p.of.between(from, to)
	return p.pass(span, func() error { return wait(p.player, span) })
}
