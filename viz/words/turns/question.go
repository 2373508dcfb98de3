package turns

import (
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/conversation"
	"highwater/explain/fate"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/app/player"
	"highwater/viz/words/damage"
)

// ask finds the question of a range, and returns the step from which to read for it.
func (c *Told) ask(steps Range) (first int) {
	r, q := c.run, &c.Question
	end, stop := r.World(steps.Last), stopAt(r, steps.Last)
	c.drawsSites = r.ArrangementAt(stop) == subject.Sites || r.IsMachine() && len(end.Clusters) > 1
	c.namesClusters = c.drawsSites && len(r.SceneAt(stop).Cast.Brokers) == 0
	c.isChosen = steps.Follow != ""
	q.Branch, q.WithRest, q.WithMoves = steps.Branch, !c.isChosen, isHistory(r)
	q.Walker = fate.NewWalker(end)
	if !c.isChosen {
		c.verdict = steps.Verdict
	}
	q.Harms = damage.Groups(conversation.HarmBetween(r.World(min(steps.First-1, steps.Last)), end))
	if len(q.Harms) > 1 || c.account(end) == "" {
		q.Harms = slices.DeleteFunc(q.Harms, isIntended)
	}
	if q.Branch != nil {
		q.Harms = c.addedHarms(q.Harms, end)
	}
	hasScene := len(r.Stops) > 0 && r.Lesson.History == nil
	followsAuthor := !r.Forked || q.Branch != nil
	if steps.Written != nil {
		c.askWritten(steps)
	} else if hasScene && !r.Live() && followsAuthor && !c.isChosen {
		c.askScene(steps, r.SceneAt(stop).Name)
	}
	if !c.isChosen && (q.Scene != nil || !hasScene || r.Live()) {
		c.askEdits(r.SceneAt(stop).Name, steps.Written)
	}
	switch {
	case c.isChosen:
		q.Harms = damage.Groups(end.Damage())
		if row := c.Table.Find(steps.Follow, c.Table.isOwn); row != nil {
			return c.askRow(steps, row)
		}
	case c.closingStop != nil:
		q.Harms = nil // the scene has its own last words
	case isHistory(r) && q.Branch == nil:
		c.askHistory()
	case c.verdict.Harmed != nil:
		q.Record, q.WithMoves = c.savedRecord(), true
		q.WithRest = q.Record == nil
	case q.Scene == nil && q.Branch == nil:
		q.Record = harmedIn(q, end, c.namedHarm(end, steps.Last), c.account(end) != "")
		q.WithRest = q.Record == nil || !r.Live() // there every line is the reader's
	case len(q.Harms) > 0:
		q.Record = q.ChoiceOf(&q.Harms[0][0])
	}
	if r.Live() && q.Branch == nil {
		first, q.Since = opening(r, steps, q)
		return first
	}
	return steps.First
}

// choiceOf is a row's record, with the tombstones that some log has missed.
func (c *Told) choiceOf(row *fate.Row) *conversation.Choice {
	choice := &conversation.Choice{ID: row.ID}
	for _, l := range c.Table.SectionOf(row).Logs {
		for _, cell := range l.Cells(row) {
			if cell.Missed != nil {
				choice.Related = append(choice.Related, cell.Missed.ID)
			}
		}
	}
	return choice
}

// askRow follows a record from its call, or from the first move if that is earlier.
func (c *Told) askRow(steps Range, row *fate.Row) (first int) {
	r, q := c.run, &c.Question
	q.Record = c.choiceOf(row)
	if !r.Live() {
		return min(steps.First, row.Step, r.SceneAt(stopAt(r, steps.Last)).From+1)
	}
	moved := firstMove(r, steps)
	q.Since = min(r.TimeAfter(moved).Add(-quietReach), row.At)
	return min(max(r.Timeline.StepAt(q.Since), steps.First), row.Step)
}

// askHistory asks for all commands, and for the first record of each harm and each conflict.
func (c *Told) askHistory() {
	q := &c.Question
	for _, group := range q.Harms {
		q.Harmed = append(q.Harmed, q.ChoiceOf(&group[0]))
	}
	isEarly := func(m world.Mirroring) bool { return m.StoppedEarly }
	if end := c.Table.World; slices.ContainsFunc(end.Mirroring(), isEarly) {
		q.Harmed = append(q.Harmed, q.Stranded(end))
	}
	for i := range c.Table.Sections {
		for _, conflict := range c.Table.Sections[i].Conflicts() {
			q.Harmed = append(q.Harmed, c.choiceOf(conflict.Rows[0]))
		}
	}
}

// savedRecord is the one that the same moves have harmed with other settings. It may be nil.
func (c *Told) savedRecord() *conversation.Choice {
	w := c.verdict.Harmed
	other := conversation.Question{Walker: fate.NewWalker(w), Harms: damage.Groups(w.Damage())}
	harmed := harmedIn(&other, w, c.verdict.NamedHarm, true)
	if harmed == nil || harmed.ID == (fate.ID{}) {
		return nil
	}
	return &conversation.Choice{ID: harmed.ID, Related: harmed.Related}
}

func (c *Told) namedHarm(end *world.World, step int) string {
	if game := c.game(); game != nil {
		return game.NamedHarm(end, c.run.Timeline, step)
	}
	return ""
}

// harmedIn is the record of the harm that a game's sentence names. Without one it is that of the
// worst damage, or else one that is held up. It may be nil.
func harmedIn(q *conversation.Question, end *world.World, named string,
	hasBadRow bool) *conversation.Choice {
	var latest *world.Damage
	for _, group := range q.Harms {
		for i := range group {
			if d := &group[i]; string(d.Kind) == named && (latest == nil || d.At > latest.At) {
				latest = d
			}
		}
	}
	switch stranded, waiting := q.Stranded(end), q.Waiting(end); {
	case latest != nil:
		return q.Exposed(end, latest)
	case named == "stranded" && stranded != nil:
		return stranded
	case len(q.Harms) > 0 && (named != "waiting" || waiting == nil):
		return q.Exposed(end, &q.Harms[0][0])
	case waiting == nil && hasBadRow:
		return q.Forgotten(end)
	default:
		return waiting
	}
}

// game is that of a machine or a level, or nil.
func (c *Told) game() *lesson.Game {
	if len(c.run.Stops) == 0 {
		return nil
	}
	return c.run.Stops[len(c.run.Stops)-1].Game
}

// isIntended reports whether records are read again because somebody has asked for that.
func isIntended(group []world.Damage) bool {
	reason := group[0].Cause.Reason
	return group[0].Kind == "reread" && (reason == "seek" || reason == "offsets-reset")
}

// stopAt is the first stop that is not before a step, or else the last.
func stopAt(r *player.Run, step int) (stop int) {
	for stop < len(r.Steps)-1 && r.Steps[stop] < step {
		stop++
	}
	return stop
}

// askScene takes what a scene declares. A fault may hand the work to any broker.
func (c *Told) askScene(steps Range, name string) {
	home := c.run.Home()
	stops := home.StopsOf(name)
	last := stops[len(stops)-1]
	if steps.Branch == nil {
		last = stopAt(home, steps.Last)
	}
	scene := &conversation.Scene{Scene: home.SceneAt(last),
		Subject: home.SceneSubject(last, c.run.World(steps.Last))}
	for _, i := range stops {
		stop := &home.Stops[i]
		scene.Stops = append(scene.Stops, conversation.Stop{Name: stop.ID, Step: stop.Step,
			Why: stop.Why})
		isInRange := steps.First <= stop.Step && stop.Step <= steps.Last
		if steps.Branch == nil && player.InStory(stop) && stop.Line != (lesson.Say{}) && isInRange {
			c.stops = append(c.stops, stop)
		}
	}
	if steps.Branch != nil {
		scene.Cast.Brokers, scene.Cast.Topics = nil, c.stage.Topics
		if scene.Play != nil {
			scene.Play = append(slices.Clip(scene.Play), event.LeaderChanged.String())
		}
	}
	if n := len(c.stops); n > 0 && c.stops[n-1].Step == steps.Last {
		c.closingStop = c.stops[n-1]
	}
	c.Question.Scene = scene
}

// quietReach is how much of a running clock is told before the first move, or without any.
const quietReach = 3 * api.Second

// firstMove is the step before the reader's first move on a running clock, or else the last.
func firstMove(r *player.Run, steps Range) int {
	for _, entry := range r.Timeline.Journal().Lines {
		isInRange := steps.First-1 <= entry.At && entry.At < steps.Last
		if !entry.RunOn && isInRange && (r.IsMachine() || !strings.HasPrefix(entry.Text, "wait")) {
			return entry.At
		}
	}
	return steps.Last
}

// savedReach is how long before an attack the write of a record that survives it is still told.
const savedReach = api.Minute

// opening is the step and the time from which to read a running clock: that of the reader's first
// move, or of the followed record's sending if that is earlier.
func opening(r *player.Run, steps Range, q *conversation.Question) (first int, at api.Time) {
	moved := firstMove(r, steps)
	at = r.TimeAfter(moved)
	if q.Record == nil && moved < steps.Last {
		return moved + 1, 0
	}
	at = at.Add(-quietReach)
	if q.Record != nil {
		switch kept := fate.NewLedger(q.Walker, r.World(moved)).Row(q.Record.ID); {
		case kept == nil && moved == steps.Last:
			return steps.First, 0
		case kept != nil && steps.Verdict.Harmed != nil &&
			api.FromMS(kept.Timestamp) < at.Add(-savedReach):
		case kept != nil && api.FromMS(kept.Timestamp) < max(at, r.TimeAfter(steps.First-1)):
			written := api.FromMS(kept.Timestamp) // perhaps by the lesson itself
			return sendingStep(r, written), written
		}
	}
	return max(r.Timeline.StepAt(at), steps.First), at
}

// sendingStep is the step in which a record of some time is sent. The steps that set a cluster up
// take no time, and are not to be drawn.
func sendingStep(r *player.Run, written api.Time) int {
	step := max(r.Timeline.StepAt(written), 1)
	for step < r.Timeline.Len() && r.TimeAfter(step) <= written && !concernsRecords(r, step, step) {
		step++
	}
	return step
}
