package lesson

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/sim/check"
	"highwater/sim/line"
	"highwater/sim/proofread"
	"highwater/sim/world"
)

// diagnosis remembers what earlier commands did, to explain what goes wrong later.
type diagnosis struct {
	names         []string          // of the topics, clients, groups and mirrors so far
	clients       []string          // the names, without the topics
	refusedTopics map[string]*Error // by name
	refusal       *Error            // of the latest command, until a stop shows it
	needsWait     bool              // an election or the end of a transaction had no time to spread
	toldOfDelay   bool              // of the first retention check
	reader        proofread.Reader
	isRehearsal   bool              // so its blocks stand on no line
	lastRemark    *proofread.Remark // that of the latest command
}

const addWait = "add `wait 1s` before this line"

// noteCommand records a command that has played in some steps.
func (r *runner) noteCommand(b *Block, ln line.Line, steps []event.Step) {
	for _, arg := range []string{"topic", "client", "group", "mirror"} {
		name := ln.Value(arg)
		if name != "" && !slices.Contains(r.names, name) {
			r.names = append(r.names, name)
		}
		if name != "" && arg != "topic" && !slices.Contains(r.clients, name) {
			r.clients = append(r.clients, name)
		}
	}
	_, async := ln.Get("async")
	switch ln.Verb {
	case "elect", "txn", "reassign":
		r.needsWait = !async && !r.player.Waits()
	case "wait", "jump":
		r.needsWait = false
	}
	r.reportRefusal()
	if ln.Verb == "topic" {
		delete(r.refusedTopics, ln.Value("topic"))
	}
	refused := func(e event.Event) bool { return e.Kind == event.ConfigRefused }
	if len(steps) > 0 && slices.ContainsFunc(steps[0].Events, refused) {
		r.refusal = &Error{r.Lesson.Name, b.At, &Refusal{Reason: steps[0].Words}}
		if ln.Verb == "topic" {
			r.refusedTopics[ln.Value("topic")] = r.refusal
		}
	}
}

// reportRefusal warns of a rejected config that no stop has shown.
func (r *runner) reportRefusal() {
	if r.refusal != nil {
		r.Warnings, r.refusal = append(r.Warnings, r.refusal), nil
	}
}

// blame returns the line that caused a block's error, and what to say there.
func (r *runner) blame(b *Block, err error) (int, error) {
	e, ok := errors.AsType[*line.Error](err)
	switch {
	case !ok:
	case e.Key == line.ErrNoTopic && r.refusedTopics[e.Got] != nil:
		return r.refusedTopics[e.Got].Line, r.refusedTopics[e.Got].Err
	case e.Key == line.ErrLeaderless && r.unsettled() != "":
		return b.At, fmt.Errorf("%w yet; %s", err, addWait)
	}
	return b.At, err
}

// warnIfEarly warns of a block that looks at the cluster before a command has had its effect.
func (r *runner) warnIfEarly(b *Block) {
	if reason := r.unsettled(); reason != "" {
		r.Warnings = append(r.Warnings,
			&Error{r.Lesson.Name, b.At, fmt.Errorf("%s; %s", reason, addWait)})
	}
}

// unsettled says what an election or a transaction has left unfinished, or returns "".
func (r *runner) unsettled() string {
	if !r.needsWait {
		return ""
	}
	w := r.player.World()
	for b := range w.AllBrokers() {
		if !b.Up || b.Paused {
			continue
		}
		if b.Txn != nil && len(b.Txn.Ends) > 0 {
			return "the transaction's markers are still being written"
		}
		for _, replica := range b.Replicas {
			p := w.Of(b.ID).Partition(replica.Topic, replica.Part)
			if p != nil && p.Leader == b.ID && !b.Leads(replica.TP()) {
				return "the new leader has not heard of its election yet"
			}
		}
	}
	return ""
}

// checkStopObjects fails a stop whose focus= or note= names something that does not exist.
func (r *runner) checkStopObjects(b *Block, ln line.Line, w *world.World) {
	for _, arg := range []string{"focus", "note"} {
		if err := r.checkObject(ln.Value(arg), w); err != nil {
			r.Failed = append(r.Failed, &Error{r.Lesson.Name, b.At, fmt.Errorf("%s=%w", arg, err)})
		}
	}
}

// checkObject requires that each part of an object's name stands for something.
func (r *runner) checkObject(object string, w *world.World) error {
	path := object[strings.IndexByte(object, ':')+1:]
	path, _, _ = strings.Cut(path, "@")
	for name := range strings.SplitSeq(path, "/") {
		if name != "" && !r.exists(w, name) {
			return fmt.Errorf("%s: there is no broker, partition, topic, client or mirror %q",
				clip(object), clip(name))
		}
	}
	return nil
}

// exists reports whether one part of an object's name stands for something. Offsets, messages and
// batches come and go, so any number will do.
func (r *runner) exists(w *world.World, name string) bool {
	number := strings.TrimLeft(strings.TrimSuffix(name, ".log"), "mrB")
	isNumber := number != "" && strings.Trim(number, "0123456789") == ""
	isController := strings.HasSuffix(name, "ctl") && line.IsNode(name)
	if isNumber || name == "cleaner" || isController {
		return true
	}
	if brokerNamed(w, name) != nil || w.Producer(name) != nil || slices.Contains(r.names, name) {
		return true
	}
	for i := range w.Clusters {
		for _, topic := range w.Clusters[i].Image().Topics {
			for part := range topic.Partitions() {
				if name == topic.Name || name == fmt.Sprintf("%s-%d", topic.Name, part) {
					return true
				}
			}
		}
	}
	return false
}

// brokenError explains an invariant that a check line does not expect to be broken.
func brokenError(w *world.World, v event.Violation) error {
	a, b := eventview.RawViolation(&v)
	detail := fmt.Sprintf(" (%d, %d)", a, b)
	switch v.Name {
	case check.SameTable:
		leader := w.Of(v.Node).LeaderReplica(v.Topic, v.Part)
		follower := w.Broker(v.Node).Replica(v.Topic, v.Part)
		detail = ": " +
			tableDifference(world.Read(leader.Log, true), world.Read(follower.Log, true))
	case check.SameLSO:
		stable := eventview.SameLSO(&v)
		detail = fmt.Sprintf(": the last stable offset is %d there and %d on the leader",
			stable.AtFollower, stable.AtLeader)
	}
	return fmt.Errorf("invariant %s is broken at %s%s; if the lesson shows this, write "+
		"check broken=(%s)", v.Name, v.Node, detail, v.Name)
}

// tableDifference names the first key whose value differs between two replicas.
func tableDifference(leader, follower world.Reading) string {
	value := func(table world.Reading, key string) string {
		for _, row := range table.Rows {
			if row.Key == key {
				return fmt.Sprintf("%q", clip(row.Value))
			}
		}
		return "absent"
	}
	if max(leader.Keys, follower.Keys) <= world.RowsMax {
		for _, row := range slices.Concat(leader.Rows, follower.Rows) {
			if there, led := value(follower, row.Key), value(leader, row.Key); there != led {
				return fmt.Sprintf("key %q is %s there and %s on the leader", row.Key, there, led)
			}
		}
	}
	return fmt.Sprintf("its table of %d keys differs from the leader's, which has %d",
		follower.Keys, leader.Keys)
}

// warnOfEmptyFacts names the facts of a stop's caption and line that have no value yet.
func (r *runner) warnOfEmptyFacts(b *Block, c *CaseSay, w *world.World) {
	all := c.Say.RU + c.Say.EN + c.Line.RU + c.Line.EN
	filled, _ := r.withParams(Say{EN: all}) // setTexts reports its errors
	var names []string
	for _, rest := range strings.Split(strings.ReplaceAll(filled.EN, "{{", ""), "{")[1:] {
		name, _, _ := strings.Cut(rest, "}")
		v, err := find(w, r.player.Timeline(), name)
		if err == nil && v.none && !slices.Contains(names, name) {
			names = append(names, name)
			r.Warnings = append(r.Warnings, &Error{r.Lesson.Name, b.At,
				fmt.Errorf("{%s} has no value at this stop, and is shown as a dash", name)})
		}
	}
}

// warnOfFirstCheck explains, once, an expired record that a broker keeps because it has only just
// started. A lesson that sets the delay knows of it.
func (r *runner) warnOfFirstCheck(b *Block, w *world.World) {
	const config = "log.initial.task.delay.ms"
	namesIt := func(b Block) bool { return strings.Contains(b.Text, config) }
	for _, cluster := range w.Clusters {
		for _, node := range cluster.Brokers {
			delay := api.Span(node.Config.InitialDelayMS) * api.Millisecond
			first := node.Tasks.Started.Add(delay)
			awaitsFirstCheck := node.Up && first > w.Now
			if r.toldOfDelay || !awaitsFirstCheck || !keepsExpired(node, w.Now) ||
				slices.ContainsFunc(r.Lesson.Blocks, namesIt) {
				continue
			}
			r.toldOfDelay = true
			r.Warnings = append(r.Warnings, &Error{r.Lesson.Name, b.At, fmt.Errorf(
				"%s keeps expired records, because its first retention check comes %s after its "+
					"start, in %s; wait longer, or set %s on the cluster line",
				node.ID, delay, api.Span(first-w.Now), config)})
		}
	}
}

// keepsExpired reports whether a broker has a segment that is older than its retention.
func keepsExpired(b *broker.Broker, now api.Time) bool {
	return slices.ContainsFunc(b.Replicas, func(r *broker.Replica) bool {
		config, oldest := r.Log.Config, &r.Log.Segments[0]
		ms := config.LocalRetentionMS()
		deletesByAge := config.Delete && !config.Compact && ms >= 0
		return deletesByAge && oldest.Size > 0 && now.MS()-oldest.LargestTimestamp() > ms
	})
}

// advise adds some sentences to the first failed expectation.
func (r *runner) advise(advice proofread.Text) {
	for _, failure := range r.Failed {
		remark, isRemark := errors.AsType[*proofread.Remark](failure)
		if isRemark && advice.EN != "" {
			stated := proofread.Text{EN: remark.Text.EN + ".", RU: remark.Text.RU + "."}
			remark.Text = stated.And(advice)
			return
		}
	}
}
