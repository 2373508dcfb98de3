package history

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/errcode"
	"highwater/core/log"
	"highwater/text/amount"
)

// dump prints what a recorded dump holds as it is here, and compares the two. The recorded one says
// which topic it is about, and which brokers.
func (p *player) dump(args []string) (string, error) {
	name := args[0]
	f, ok := p.h.file(name)
	if !ok {
		return "", fmt.Errorf("there is no file %s", name)
	}
	if err := p.rest(); err != nil {
		return "", err
	}
	want := lines(f.Text)
	if len(want) == 0 {
		return "", fmt.Errorf("%s is empty", name)
	}
	p.report.used = append(p.report.used, name)
	if args, ok := Match(metaHead, want[0]); ok {
		topic := strings.TrimSuffix(args[0], "-0")
		got := p.metadataDump(topic)
		p.compareDump(f, stableMeta(want), stableMeta(got))
		return "dump " + name, nil
	}
	if args, ok := Match(tiersHead, want[0]); ok {
		got, err := p.tiersDump(args[0])
		p.compareDump(f, numbered(want), numbered(got))
		return "dump " + name, err
	}
	if args, ok := Match(copyHead, want[0]); ok {
		p.compareDump(f, numbered(want), numbered(p.copiesDump(args[0])))
		return "dump " + name, nil
	}
	if strings.HasPrefix(want[0], stateHead) {
		p.compareDump(f, stableState(want), stableState(p.stateDump()))
		return "dump " + name, nil
	}
	if p.link != nil && strings.HasPrefix(want[0], linkHead) {
		return "dump " + name, p.linkDump(f, want)
	}
	if p.mirror != nil && !strings.HasPrefix(want[0], "part ") {
		unsure := p.h.unsure(f)
		got := p.internals(p.topics[0])
		p.compareDump(f, stableInternals(want, unsure), stableInternals(got, unsure))
		return "dump " + name, nil
	}
	return "dump " + name, p.replicasDump(f, want)
}

// replicasDump compares a dump of a partition with all its replicas.
func (p *player) replicasDump(f File, want []string) error {
	topic, rest, _ := strings.Cut(strings.TrimPrefix(want[0], "part "), " ")
	topic = strings.TrimSuffix(topic, "-0")
	stable := stableDump
	if p.mirror != nil && p.atTarget(topic) {
		defer p.turnTo(target)()
		stable = stableCopy
	}
	if rest == "" || p.partition(topic) == nil {
		return fmt.Errorf("%s is not about a topic of this history: %s", f.Name, want[0])
	}
	got := p.clusterDump(topic, recordedBrokers(want))
	if got == nil {
		return fmt.Errorf("%s names a broker that there is not", f.Name)
	}
	p.compareDump(f, stable(want), stable(got))
	return nil
}

// rest leaves the cluster alone before a dump.
func (p *player) rest() error {
	switch {
	case p.mirror == nil:
		return p.pass(settles)
	case p.mirror.rested:
		return nil // the dumps of a step are taken one right after the other
	}
	p.mirror.rested = true
	return p.pass(copied)
}

// recordedBrokers are the brokers that a dump tells of.
func recordedBrokers(dump []string) []string {
	var names []string
	for _, line := range dump {
		if name, rest, ok := strings.Cut(line, " state "); ok && rest != "" {
			names = append(names, name)
		}
	}
	return names
}

// clusterDump prints a partition and all its replicas; nil if a broker does not exist.
func (p *player) clusterDump(topic string, brokers []string) []string {
	out := []string{p.partLine(topic)}
	for _, name := range brokers {
		id, err := p.broker(name)
		if err != nil {
			return nil
		}
		out = append(out, p.replica(p.world().Broker(id), topic)...)
	}
	return out
}

// asleep tells that some broker does not get the processor: then nobody was asked.
func (p *player) asleep() bool {
	return slices.ContainsFunc(p.cluster().Brokers, func(b *broker.Broker) bool { return b.Paused })
}

// partLine is Admin.describeTopics.
func (p *player) partLine(topic string) string {
	if p.asleep() {
		return "part " + topic + "-0 not asked, brokers are paused"
	}
	q := p.partition(topic)
	leader := "none"
	if q.Leader != 0 {
		leader = strconv.Itoa(int(q.Leader.Local()))
	}
	isr := slices.Sorted(slices.Values(q.ISR))
	return fmt.Sprintf("part %s-0 leader=%s replicas=%s isr=%s elr=%s lastelr=%s", topic, leader,
		joined(q.Replicas, ","), joined(isr, ","), joined(q.ELR, ","), joined(q.LastELR, ","))
}

// replica prints what one broker has of a partition: what it answers, then its files.
func (p *player) replica(b *broker.Broker, topic string) []string {
	name := nameOf(b.ID) + " "
	state := "up"
	switch {
	case !b.Up:
		state = "down"
	case b.Paused:
		state = "paused"
	}
	r := b.Replica(p.topicIndex(topic), 0)
	if r == nil {
		return []string{name + "state " + state + " no directory"}
	}
	batches := p.segments(r.Log)
	out := []string{fmt.Sprintf("state %s leo=%d", state, fileEnd(r.Log))}
	if state == "up" {
		out = append(out, p.answers(b, r.Log)...)
	}
	out = append(out, batches...)
	out = append(out, p.besideLog(r.Log)...)
	for i := range out {
		out[i] = name + out[i]
	}
	return out
}

// answers are what a broker says to a fetch of a consumer and to Admin.describeProducers.
func (p *player) answers(b *broker.Broker, l *log.Log) []string {
	first := l.Fetch(l.LogStart, log.ReadCommitted, fetchBytes)
	if first.Remote && b.Store.Down {
		return []string{"fetch " + errcode.UnknownServerError.String()}
	}
	var aborted []string
	for _, a := range first.Aborted {
		aborted = append(aborted, fmt.Sprintf("%s@%d", p.pid(a.ProducerID), a.FirstOffset))
	}
	out := []string{
		fmt.Sprintf("fetch hw=%d lso=%d start=%d aborted=%s", l.HW, l.LastStableOffset(),
			l.LogStart, strings.Join(aborted, ",")),
		"sees read_uncommitted" + sees(l, log.ReadUncommitted),
		"sees read_committed" + sees(l, log.ReadCommitted),
	}
	if p.asleep() {
		return out
	}
	for i := range l.Producers.Entries {
		e := &l.Producers.Entries[i]
		out = append(out, fmt.Sprintf("live pid=%s pe=%d lastseq=%d ts=%s ce=%s txn=%s",
			p.pid(e.ID), e.Epoch, e.LastSequence(), p.time(e.LastTimestamp),
			amount.OrDash(int64(e.CoordinatorEpoch)), amount.OrDash(e.TxnFirstOffset)))
	}
	return out
}

// pid names a producer id: X1 for one that was made up, else P0, P1 in the order in which they are
// met.
func (p *player) pid(id int64) string {
	switch {
	case id < 0:
		return "-"
	case id >= rawFirst:
		return "X" + strconv.FormatInt(id-rawFirst, 10)
	}
	i := slices.Index(p.pids, id)
	if i < 0 {
		i = len(p.pids)
		p.pids = append(p.pids, id)
	}
	return "P" + strconv.Itoa(i)
}

// time prints a timestamp: +10 if it was chosen, ~10 if the clock gave it.
func (p *player) time(ms int64) string {
	since := ms - api.Start.MS()
	switch {
	case ms < 0:
		return strconv.FormatInt(ms, 10)
	case slices.Contains(p.times, since):
		return "+" + strconv.FormatInt(since, 10)
	}
	return "~" + strconv.FormatInt(since, 10)
}
