package turns

import (
	"slices"

	"highwater/book/lesson"
	"highwater/explain/conversation"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/app/player"
	"highwater/viz/cluster"
)

// A branch is either general or written. A general one changes one thing in any history, and ends
// on the rows of the table that differ. A written one is a lesson's.

// Offers words the faults that a reader can try at a turn, in their order. A scene has none: its
// faults are tried in its figure.
func (c *Told) Offers(t *conversation.Turn) (questions []string) {
	for i := 0; c.offersFaults && i < len(t.Faults); i++ {
		f := t.Faults[i]
		questions = append(questions, c.say("whatif.if-"+f.Name, "actor", c.ownName(t, f.Node)))
	}
	return questions
}

// FaultClause says what one of a turn's faults does, in words that hold away from that turn too.
func (c *Told) FaultClause(t *conversation.Turn, f conversation.Fault) string {
	return c.say("whatif.fault-"+f.Name, "actor", c.ownName(t, f.Node))
}

// askWhatIfs decides what the menu has. Commands that a reader has typed into a lesson are that
// reader's history, whatever the lesson offers.
func (c *Told) askWhatIfs(steps Range) {
	r := c.run
	if steps.Branch != nil {
		c.offersFaults = steps.offersFaults
		return
	}
	isReadersOwn := r.Forked && !r.Live() && steps.Written == nil
	isFreePlay := r.Live() && r.Lesson.OffersGeneralFaults()
	c.offersFaults = isFreePlay || isReadersOwn || isHistory(r)
	if c.Question.Scene == nil || r.Played == nil || r.Forked {
		return
	}
	all, _ := r.Played.WhatIfs(c.Question.Scene.Name) // CheckEdits reports its error
	c.whatIfs = slices.DeleteFunc(all, func(w lesson.WhatIf) bool {
		return r.Steps[w.After] < steps.First-1 || r.Steps[w.After] > steps.Last
	})
}

// WhatIf finds a written branch that leaves the story within the conversation, or returns nil.
func (c *Told) WhatIf(name string) *lesson.WhatIf {
	for i := range c.whatIfs {
		if c.whatIfs[i].Name == name {
			return &c.whatIfs[i]
		}
	}
	return nil
}

// WrittenBranch plays such a branch. It returns a playhead at the end of that run, and the
// range to tell there.
func (c *Told) WrittenBranch(head player.Playhead,
	w *lesson.WhatIf) (player.Playhead, Range, error) {
	tl, ending, err := c.run.Played.Try(w)
	if err != nil {
		return head, Range{}, err
	}
	head.ForkToEnding(tl, w.After, ending)
	return head, Range{First: c.run.Steps[w.After] + 1, Last: tl.Len(), Written: w}, nil
}

// tellWritten reads a written branch without a reader's playhead.
func (c *Told) tellWritten(w *lesson.WhatIf) (*Told, error) {
	head := player.NewPlayhead(&player.Figure{})
	head.Run = c.run
	head, steps, err := c.WrittenBranch(head, w)
	if err != nil {
		return nil, err
	}
	return Tell(c.plainTexts, c.Lang, head.Run, steps, nil), nil
}

// askWritten asks of a written branch what its scene asks. It has one stop, which is its ending.
func (c *Told) askWritten(steps Range) {
	home, ending := c.run.Home(), &c.run.Stops[len(c.run.Stops)-1]
	stops := home.StopsOf(ending.Scene.Name)
	stop := conversation.Stop{Step: steps.Last}
	for _, i := range stops {
		stop.Why = append(stop.Why, home.Stops[i].Why...)
	}
	c.Question.Scene = &conversation.Scene{Scene: ending.Scene, Stops: []conversation.Stop{stop},
		Subject: home.SceneSubject(stops[len(stops)-1], c.run.World(steps.Last))}
	c.written, c.closingStop = steps.Written, ending
}

// Branch plays the rest of the conversation again with a fault. It returns a playhead at the end of
// that run, which is in the same scene, and the range to tell there.
func (c *Told) Branch(head player.Playhead, f conversation.Fault) (player.Playhead, Range, error) {
	b, err := f.Try(c.run.Timeline, c.Last)
	if err != nil {
		return head, Range{}, err
	}
	head.Fork(b.Timeline, b.Step, "")
	head.Rest(head.Run.Plan.Total)
	if !c.run.Live() {
		head.EnterScene(c.run.SceneAt(stopAt(c.run, c.Last)).Name)
	}
	stage := c.stageOfBranch()
	return head, Range{First: b.Step + 1, Last: b.Timeline.Len(), Branch: b,
		stage: &stage, offersFaults: c.offersFaults}, nil
}

// stageOfBranch is who a scene's general branch may speak of, since a lesson's world also has what
// its other scenes have left. If the cast names no topic, it has those of the scene's steps.
func (c *Told) stageOfBranch() (stage subject.Cast) {
	if c.Question.Branch != nil || isHistory(c.run) || c.run.Live() {
		return c.stage
	}
	stage = c.run.SceneAt(stopAt(c.run, c.Last)).Cast
	if stage.Topics != nil {
		return stage
	}
	for _, t := range c.Turns {
		if t.Event.Topic < 0 || t.IsInternal() || t.Records.Count == 0 {
			continue
		}
		name := cluster.TopicName(t.World, t.Event.Topic)
		if !slices.Contains(stage.Topics, name) {
			stage.Topics = append(stage.Topics, name)
		}
	}
	return stage
}

// addedHarms keeps the damage on stage of which a general branch has more than its original.
func (c *Told) addedHarms(harms [][]world.Damage, end *world.World) (added [][]world.Damage) {
	original := c.Question.Branch.Original
	for _, group := range harms {
		group = slices.DeleteFunc(group, func(d world.Damage) bool {
			return !c.stage.Topics.Allows(cluster.TopicName(end, d.TP.Topic)) ||
				conversation.DamageLike(end, &d) <=
					conversation.DamageLike(original.World(original.Len()), &d)
		})
		if len(group) > 0 {
			added = append(added, group)
		}
	}
	return added
}
