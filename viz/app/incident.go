package app

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/sim/line"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/app/replay"
	"highwater/viz/words/answer"
	"highwater/viz/words/damage"
	"highwater/viz/words/incident"
)

// incidentState keeps the account of a running cluster between frames.
type incidentState struct {
	incident.Account
	whatIf  whatIf
	of      incidentMoment
	panel   *incident.Panel
	outcome world.Outcome
	damage  []world.Damage
	answer  *answer.Summary
	// headline is the caption, and news takes its place beside the card.
	headline, news string
	// rolled and kept are what a run without harm says of its logs, and routine what they wait for.
	rolled, kept string
	routine      []incident.Upcoming
	// jumpHint says what has become of the traffic, while the latest action is a jump.
	jumpHint string
	// rejected tells of the latest config that Kafka has not accepted.
	rejected string
	// drillSummary is the first news once a drill is over.
	drillSummary string
	// typed is the whole answer at the end of a typed history.
	typed typedAnswer
	// reasons are those of the entries that have been asked about, by their ID and text.
	reasons map[string][]string
}

type incidentMoment struct {
	run       *player.Run
	told, end int
	lang      i18n.Lang
	replay    *replay.Replay
}

// incidentPanel is the account of a running cluster, or nil in a lesson whose clock stands still.
func (s *snapshot) incidentPanel() *incident.Panel {
	if !s.run().Live() {
		return nil
	}
	if board := s.board(); board != nil {
		return withVerdict(*s.account().panel, board)
	}
	return s.account().panel
}

// account is up to date with the moment on display.
func (s *snapshot) account() *incidentState {
	r, beat := s.comparison.Own(&s.playhead)
	a := s.incident
	at := incidentMoment{run: r, told: r.Complete(beat), end: r.Timeline.Len(), lang: s.lang,
		replay: s.comparison.Replay()}
	if s.playhead.Ticking() {
		at.end = at.told // the newest tick has not been shown yet
	}
	if at == a.of {
		return a
	}
	h := incident.History{Timeline: r.Timeline, OwnFrom: r.OwnFrom, Start: r.ForkStep, End: at.end,
		World:    r.World,
		Describe: s.narrator(r).Sentence,
		Harms:    func(w *world.World) []incident.Harm { return damage.Harms(s.texts, s.lang, w) }}
	if !r.Forked {
		h.OwnFrom, h.Start = len(r.Timeline.Journal().Lines), r.Home().Timeline.Len()
	}
	a.Update(s.texts, s.lang, h)
	w := r.World(at.told)
	a.of, a.panel = at, s.incidentAt(at.told, w)
	a.outcome, a.damage, a.drillSummary = w.Outcome(), w.Damage(), s.drillSummary(w)
	a.answer = answer.OfWorld(s.texts, s.lang, w).Summary()
	if s.board() == nil {
		s.addOutcome(a.panel, w, &a.outcome)
	}
	gravest := damage.Headline(s.texts, s.lang, w)
	if card := a.panel.Outcome; card != nil && card.AboveDamage > 0 {
		gravest = card.Causes[0]
	}
	a.headline = a.Headline(at.told, w, gravest)
	a.news = a.News(at.told, w)
	if s.run().Live() && !s.run().Lesson.IsMachine() {
		words := incident.Words{Texts: s.texts, Lang: s.lang, World: w}
		a.rolled, a.kept = words.LogNews(r.Timeline, at.told)
		a.kept = strings.TrimSpace(words.HeldTombstone() + " " + a.kept)
		a.jumpHint, a.rejected = a.JumpHint(h, at.told), s.rejectedConfig(r, at.told)
		hint := s.say("incident.catch-up-steps")
		a.headline, a.news = a.WithCatchUpHint(a.headline, hint), a.WithCatchUpHint(a.news, hint)
	}
	return a
}

// newsBeside returns what replaces a caption that repeats the outcome's card, or else "".
func (s *snapshot) newsBeside(caption string) string {
	if !s.run().Live() {
		return ""
	}
	a := s.account()
	note, repeats := strings.CutPrefix(caption, a.headline)
	if !repeats || len(a.panel.Damage) == 0 || a.panel.Outcome == nil {
		return ""
	}
	return cmp.Or(a.news, s.openingCaption()) + note
}

// incidentWords writes about the learner's own history.
func (s *snapshot) incidentWords() incident.Words {
	r, _ := s.comparison.Own(&s.playhead)
	return incident.Words{Texts: s.texts, Lang: s.lang, World: r.World(r.Timeline.Len())}
}

// presentWords writes about the moment on display.
func (s *snapshot) presentWords() incident.Words {
	r, beat := s.comparison.Own(&s.playhead)
	return incident.Words{Texts: s.texts, Lang: s.lang, World: r.World(r.Complete(beat))}
}

// addOutcome gives a panel the outcome and the other settings, once something has happened.
func (s *snapshot) addOutcome(p *incident.Panel, w *world.World, o *world.Outcome) {
	summary := s.incident.answer
	if s.replaying() {
		p.Table = s.comparisonTable()
	}
	acted := slices.ContainsFunc(s.incident.Actions,
		func(a incident.Action) bool { return a.At <= w.Now })
	if acted || !summary.IsHarmless {
		p.Outcome, p.Repairs = summary.Card, s.repairChoices(w, o)
		s.addDrillAdvice(p, w)
		p.Again = s.againList(p)
	}
	if len(p.Damage) == 1 && len(p.Damage[0].Records) == 0 {
		p.Damage[0].Folded = summary.Findings[0].Harm == p.Damage[0].Kind
	}
}

func (s *snapshot) incidentAt(told int, w *world.World) *incident.Panel {
	a := s.incident
	words := incident.Words{Texts: s.texts, Lang: s.lang, World: w}
	p := &incident.Panel{Damage: damage.Describe(s.texts, s.lang, w)}
	for i, d := range p.Damage {
		if !s.reader.opened[strings.TrimPrefix(d.ListLine, "why ")] {
			p.Damage[i].Records = nil
		}
	}
	a.routine = nil
	if !s.replaying() {
		p.Upcoming, a.routine = words.Upcoming()
	}
	p.Starters = s.starters()
	p.Charts, p.Marks = words.Charts(a.Actions)
	if a.Omitted {
		p.Omitted = s.say("incident.omitted")
	}
	open := map[string][]string{}
	for i := range a.Items {
		item := &a.Items[i]
		entry := item.Entry
		entry.Later = item.After(told, w)
		key := item.ID + item.Text
		if s.reader.opened[item.ID] {
			open[key] = a.reasons[key]
			if open[key] == nil {
				open[key] = s.reasonsOf(item)
			}
			entry.Why.Reasons = open[key]
		}
		p.Entries = append(p.Entries, entry)
	}
	a.reasons = open
	return p
}

// reasonsOf follows an event back to the configs and the command that caused it.
func (s *snapshot) reasonsOf(item *incident.Item) []string {
	if item.Notable == nil {
		return item.Reasons
	}
	own, _ := s.comparison.Own(&s.playhead)
	return s.reasons().OfNotable(own.Timeline, item.Notable)
}

// runningCaption is the caption while the clock runs; it is empty at any other moment.
func (s *snapshot) runningCaption() string {
	r, n := s.run(), s.playhead.Told()
	switch {
	case s.replaying():
		verdict := s.replayVerdict()
		return strings.TrimSpace(verdict.Headline + " " + verdict.Text + " " + verdict.News)
	case s.showsMachine():
		return s.machineView().Line
	case s.zoomLevel() != levelCluster && r.Live() && !s.playhead.Playing:
		return s.say("cluster.about-" + levelNames[s.zoomLevel()])
	case !r.Live() && r.Timeline.ClockStart(n) == n:
		return ""
	case !r.OnClusterScreen(): // the other screens animate one event at a time
		return s.tell(r, r.LatestEventful(n))
	}
	a := s.account()
	isUntouched := !r.Forked || n <= r.ForkStep || r.Written != nil && r.Before == nil
	if r.Live() && isUntouched && len(a.panel.Damage) == 0 {
		return s.openingCaption()
	}
	return cmp.Or(a.headline, s.quietCaption())
}

// skipWait runs the sandbox's clock to the next deadline of a kind.
func (s *Session) skipWait(kind string) error {
	s.playhead.Settle()
	s.comparison.Close(&s.playhead, player.Replayed)
	if reason := s.presentWords().SkipRefusal(world.DeadlineKind(kind)); reason != "" {
		return s.refuse("error.not-skipped", "reason", reason)
	}
	command := incident.SkipCommand(s.run().Timeline, s.playhead.Told(), world.DeadlineKind(kind))
	if command == "" {
		return s.refuse("error.nothing-due")
	}
	return s.perform(command, command)
}

// openingCaption is what a scenario says before the first press.
func (s *snapshot) openingCaption() string {
	return cmp.Or(s.run().Home().Stops[0].Say.In(string(s.lang)), s.say("sandbox.invitation"))
}

// quietCaption is the caption of a run in which nothing is worth telling.
func (s *snapshot) quietCaption() string {
	if s.run().Written != nil {
		return s.openingCaption()
	}
	return s.say("incident.quiet")
}

// rewind goes to a time since the sandbox's start, or to a share of its time bar.
func (s *Session) rewind(l line.Line) error {
	if text := l.Value("share"); text != "" {
		share, err := strconv.ParseFloat(text, 64)
		if err != nil || !(share >= 0 && share <= 1) {
			return &line.Error{Key: line.ErrChoice, Got: text, Want: "0 … 1"}
		}
		sceneEnd := s.run().TimeAfter(s.run().Steps[0])
		s.comparison.Rewind(&s.playhead, max(s.timeBar().TimeAt(share), sceneEnd))
		return nil
	}
	since, err := api.ParseSpan(l.Value("time"))
	if err == nil {
		s.comparison.Rewind(&s.playhead, api.Start.Add(since))
	}
	return err
}

// IncidentReport is the incident of a running cluster as Markdown: its damage, events and configs.
// address is the URL of the page, to which the link of the moment is appended. It is empty in a
// lesson whose clock stands still.
func (s *Session) IncidentReport(address string) string {
	p := s.incidentPanel()
	if p == nil {
		return ""
	}
	own, beat := s.comparison.Own(&s.playhead)
	drill := s.drillReport(own, own.Complete(beat))
	return s.presentWords().Report(s.title(), p, address+s.Link(), drill...)
}
