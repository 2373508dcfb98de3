package incident

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/app/replay"
	"highwater/viz/cluster"
	"highwater/viz/words/events"
)

// Card is the outcome of an incident. The causes of damaged records are in Panel.Damage.
type Card struct {
	Headline string `json:"headline"`
	Tone     string `json:"tone"`   // "good", "warn" or "bad"
	Totals   string `json:"totals"` // what the headline leaves out, and whether the result is final
	// Causes say where records did not move, and why. The first InView of them are not folded, and
	// the first AboveDamage stand before the damage, because they explain something graver.
	Causes      []string `json:"causes"`
	InView      int      `json:"inView"`
	AboveDamage int      `json:"aboveDamage"`

	harmless bool
	goesOn   bool   // something still waits
	leading  string // the ID of the first measure in the headline
	// harmed has a phrase for each kind of harm to records, the gravest first.
	harmed []string
}

// headlineMost is how many phrases a headline has.
const headlineMost = 2

// Card describes an outcome of the world, to which some actions of the user have led.
func (w Words) Card(o *world.Outcome, actions []Action) *Card {
	ongoing, past := harms(o)
	card := &Card{Tone: string(subject.Good),
		harmless: len(ongoing)+len(past) == 0 && !isUncounted(o), goesOn: len(ongoing) > 0}
	if !card.harmless || o.NoQuorum || len(o.Fragile) > 0 {
		card.Tone = string(subject.Warn)
	}
	lost := o.Lost + o.Deleted + o.Resurrected + o.Skipped + o.Unread + o.Dropped + o.Failed
	if lost+o.Duplicated+o.Reordered > 0 {
		card.Tone = string(subject.Bad)
	}
	order := byGravity(o, ongoing, past)
	if len(order) > 0 {
		card.leading = order[0].ID
	}
	var phrases []string
	for _, m := range order {
		phrases = append(phrases, w.Measure(m, o))
		if slices.Contains(recordHarms(o), m.ID) {
			card.harmed = append(card.harmed, w.Measure(m, o))
		}
	}
	if card.harmless {
		phrases = []string{w.say("outcome.no-stall")}
	}
	if isUncounted(o) {
		phrases = append(phrases, w.say("outcome.copy-unread"))
	}
	if lost == 0 && !mayBeLost(o) {
		at, key := len(ongoing), "outcome.no-loss"
		if card.goesOn {
			key = "outcome.no-loss-yet"
		}
		if card.Tone == string(subject.Bad) {
			at++
		}
		phrases = slices.Insert(phrases, at, w.say(key))
	}
	named := min(len(phrases), headlineMost)
	card.Headline = events.Capital(strings.Join(phrases[:named], "; "))
	card.Totals = w.totals(o, phrases[named:])
	causes := slices.Concat(w.mirroring(o), w.causes(o))
	w.addCauses(card, o, causes, actions, order[:min(len(order), headlineMost)])
	return card
}

// IsOver reports whether nothing has been damaged, and nothing waits any longer.
func (c *Card) IsOver() bool { return c.Tone != string(subject.Bad) && !c.goesOn }

// harms lists the measures that are above zero in order of severity, but a much longer stall
// before the other.
func harms(o *world.Outcome) (ongoing, past []*replay.Measure) {
	for i := range replay.Measures {
		m, list := &replay.Measures[i], &past
		if m.Of(o) == 0 || m.Seconds && o.Reads.Length > 0 {
			continue
		}
		if m.Backlog || m.Stall != nil && m.Stall(o).Open {
			list = &ongoing
		}
		at := slices.IndexFunc(*list, func(other *replay.Measure) bool {
			return m.Stall != nil && other.Stall != nil && m.Of(o) > 2*other.Of(o)
		})
		if at < 0 {
			at = len(*list)
		}
		*list = slices.Insert(*list, at, m)
	}
	return ongoing, past
}

// totals has what the headline leaves out, and says whether the outcome is final.
func (w Words) totals(o *world.Outcome, phrases []string) string {
	totals := append([]string{w.say("outcome.acknowledged", "n", w.real(o.Acknowledged))},
		phrases...)
	if o.Writes.Open && o.Pending > 0 {
		totals = append(totals, w.say("outcome.pending", "n", w.real(o.Pending)))
	}
	if o.FailedYetWritten > 0 {
		totals = append(totals, w.say("outcome.failed-written", "n", w.real(o.FailedYetWritten)))
	}
	if o.Abandoned > o.Dropped {
		totals = append(totals, w.say("outcome.abandoned", "n", w.real(o.Abandoned-o.Dropped)))
	}
	status := w.say("outcome.not-final")
	if o.Final {
		status = w.say("outcome.final")
	}
	if scale := w.real(1); scale > 1 {
		status += " " + w.say("acted.bandwidth-scale", "n", scale)
	}
	return events.Capital(strings.Join(totals, "; ")) + ". " + status
}

// lastAction names what the user had done last when the first stall began.
func (w Words) lastAction(o *world.Outcome, actions []Action) []string {
	const underWay = 2 * api.Second // a record that was sent this much earlier is held up too
	began := api.Never
	for _, s := range []*world.Stall{&o.Writes, &o.Reads} {
		if s.Length > 0 {
			began = min(began, s.From)
		}
	}
	for _, a := range slices.Backward(actions) {
		if began != api.Never && a.At <= began.Add(underWay) && !PassesTime(a.Command) {
			return []string{w.say("outcome.after-action", "clock", w.clock(a.At),
				"action", a.Sentence)}
		}
	}
	return nil
}

// risks says what would not survive the next failure.
func (w Words) risks(o *world.Outcome) (sentences []string) {
	if o.NoQuorum {
		sentences = append(sentences, w.say("outcome.risk-quorum"))
	}
	fragile := slices.DeleteFunc(slices.Clone(o.Fragile),
		func(tp api.TP) bool { return slices.Contains(o.SingleCopy, tp) })
	if len(fragile) > 0 {
		sentences = append(sentences, w.say("outcome.risk-isr", "parts", w.partitions(fragile)))
	}
	return sentences
}

// LeadsWith reports whether a kind of damage is the first harm that the headline names.
func (c *Card) LeadsWith(kind string) bool { return c.leading == kind }

// Tally counts every kind of harm to records. It is empty unless there are several kinds.
func (c *Card) Tally() string {
	if len(c.harmed) < 2 {
		return ""
	}
	return events.Capital(strings.Join(c.harmed, "; "))
}

// Harmless reports whether nothing at all has gone wrong.
func (c *Card) Harmless() bool { return c.harmless }

// Measure is a phrase such as "6 records lost" or "writes waited 9 s".
func (w Words) Measure(m *replay.Measure, o *world.Outcome) string {
	n := m.Of(o)
	switch {
	case n == 0:
		return w.say("outcome." + m.ID + "-none")
	case m.Seconds:
	case m.ID == "skipped" && o.Skipped == 0:
		return w.say("outcome.unread", "n", w.real(n))
	case m.ID == "duplicated" && loops(o):
		return w.say("outcome.duplicated-loop", "n", w.real(n))
	case m.ID == "stranded" && len(o.Mirroring) == 1 && o.Mirroring[0].StrandedInTarget == n:
		return w.say("outcome.stranded-in-target", "n", w.real(n),
			"cluster", cluster.Letter(o.Mirroring[0].Target))
	case m.Stall == nil:
		return w.say("outcome."+m.ID, "n", w.real(n))
	case m.Stall(o).Open && w.hasSeveralClients(m.Stall(o) == &o.Reads):
		return w.say("outcome."+m.ID+"-open-of", "time", w.seconds(n), "client", m.Stall(o).Client)
	case m.Stall(o).Open:
		return w.say("outcome."+m.ID+"-open", "time", w.seconds(n))
	case m.Stall(o).Times > 1:
		return w.say("outcome."+m.ID+"-often", "time", w.seconds(n))
	}
	return w.say("outcome."+m.ID, "time", w.seconds(n))
}

// hasSeveralClients reports whether a stall must name its group, or else its producer, because
// another one may have gone on.
func (w Words) hasSeveralClients(reads bool) bool {
	switch {
	case w.World == nil:
		return false
	case reads:
		return slices.ContainsFunc(w.World.Members,
			func(m world.Member) bool { return m.Group != w.World.Members[0].Group })
	}
	return len(w.World.Producers) > 1
}

func (w Words) seconds(n int64) string {
	return i18n.Duration(w.Lang, (api.Span(n) * api.Second).MS())
}

// causes has one paragraph for each obstacle, first for those that are still there.
func (w Words) causes(o *world.Outcome) (paragraphs []paragraph) {
	var obstacles []world.Obstacle
	add := func(obstacle world.Obstacle, sentence string, measures ...string) {
		if i := slices.Index(obstacles, obstacle); i >= 0 {
			paragraphs[i].text += " " + sentence
			paragraphs[i].measures = append(paragraphs[i].measures, measures...)
			return
		}
		obstacles = append(obstacles, obstacle)
		paragraphs = append(paragraphs, paragraph{text: sentence, measures: measures})
	}
	isAlike := o.Writes.Obstacle == o.Reads.Obstacle && o.Writes.Open == o.Reads.Open &&
		slices.Equal(o.Writes.Partitions, o.Reads.Partitions)
	together := isAlike && !w.hasSeveralClients(false) && !w.hasSeveralClients(true)
	failure := w.say("outcome.where-failed", "error", o.Error.String())
	if o.Expired {
		failure = w.say("outcome.where-expired")
	}
	if o.FailedYetWritten > 0 {
		failure += " " + w.say("outcome.where-written", "n", w.real(o.FailedYetWritten))
	}
	stalls := func(open bool) {
		switch {
		case o.Writes.Length == 0 || o.Writes.Open != open:
		case together:
			add(o.Writes.Obstacle, w.stalled("outcome.where-both", &o.Writes), "writes", "reads")
		case w.hasSeveralClients(false) && o.Writes.Times <= 1:
			add(o.Writes.Obstacle, w.stalled("outcome.where-writes-of", &o.Writes), "writes")
		default:
			add(o.Writes.Obstacle, w.stalled("outcome.where-writes", &o.Writes), "writes")
		}
		if o.Failed > 0 && o.Writes.Open == open {
			add(o.Writes.Obstacle, failure, "failed")
		}
		if o.Reads.Length > 0 && o.Reads.Open == open && !together {
			add(o.Reads.Obstacle, w.stalled("outcome.where-reads", &o.Reads), "reads")
		}
	}
	backlog := func(id string, b *world.Backlog) {
		key := "outcome.where-" + id
		if id == "unreadable" && b.Obstacle.Reason == "open-transaction" {
			key = "outcome.where-unstable"
		}
		if b.Records > 0 {
			add(b.Obstacle, w.say(key, "parts", w.partitions(b.Partitions)), id)
		}
	}
	stalls(true)
	backlog("unreadable", &o.Unreadable)
	backlog("behind", &o.Behind)
	if !failoverLoses(o) { // the offer to fail over says the same
		backlog("unmirrored", &o.Unmirrored)
	}
	stalls(false)
	if o.Dropped > 0 {
		add(world.Obstacle{}, w.say("outcome.where-dropped"), "dropped")
	}
	if o.Unread > 0 {
		add(world.Obstacle{}, w.say("outcome.where-unread"), "skipped")
	}
	for i, obstacle := range obstacles {
		if obstacle.Reason != "" {
			paragraphs[i].text += " " + w.obstacle(obstacle)
		}
		if obstacle.Reason == "open-transaction" && obstacle == o.Unreadable.Obstacle {
			paragraphs[i].text += w.transactionOwners()
		}
	}
	return paragraphs
}

// transactionOwners names the producers whose open transactions block records now, if any is known.
func (w Words) transactionOwners() string {
	var names []string
	for _, d := range w.World.Damage() {
		name := "`" + d.Cause.Client + "`"
		if d.Kind == "blocked" && d.Cause.Client != "" && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if names == nil {
		return ""
	}
	return " " + w.say("outcome.open-by", "n", len(names),
		"list", events.List(w.Texts, w.Lang, names))
}

func (w Words) stalled(key string, s *world.Stall) string {
	if s.Times > 1 {
		key += "-often"
	}
	return w.say(key, "parts", w.partitions(s.Partitions), "client", s.Client,
		"clock", w.clock(s.From))
}

func (w Words) obstacle(o world.Obstacle) string {
	return w.say("outcome.because", "cause", w.obstacleName(o))
}

func (w Words) obstacleName(o world.Obstacle) string {
	key := "obstacle." + string(o.Reason)
	if timed := "obstacle-until." + string(o.Reason); o.Config != "" && w.Texts.Has(timed) {
		key = timed
	}
	return w.say(key,
		"broker", int64(o.Broker.Local()), "client", o.Client, "n", o.Value,
		"exception", o.Exception,
		"setting", o.Config+"="+strconv.FormatInt(o.Value, 10))
}

// real converts simulated records to those that they stand for.
func (w Words) real(records int64) int64 {
	if w.World == nil {
		return records
	}
	return w.World.Link.Real(records)
}
