package history

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	kip "highwater/core/mirror"
)

// linkHead begins a dump of two linked clusters.
const linkHead = "A leader-epochs "

// resetName is the control record that a stop of a mirror writes.
const resetName = "MIRROR_PID_RESET"

// linkDump compares a dump of the first topic in both clusters. The recorded build of the prototype
// is older than the modelled one; tests/testdata/mirror/README.md lists what is masked for that.
func (p *player) linkDump(f File, want []string) error {
	topic, err := p.first()
	if err != nil {
		return err
	}
	var got []row
	for at, name := range clusterNames {
		back := p.turnTo(at)
		for _, l := range p.sideDump(topic) {
			l.text = name + " " + mask(l.text)
			got = append(got, l)
		}
		back()
	}
	recorded := stableLink(withoutFirstRetry(numbered(want)))
	got = stableLink(got)
	if p.mirrorState() == kip.Mirroring.String() {
		side := clusterNames[p.link.destination]
		recorded, got = withoutAbortedProducer(recorded, side), withoutAbortedProducer(got, side)
	}
	p.compareDump(f, recorded, got)
	return nil
}

// sideDump prints what the cluster that is looked at has of a topic and of its mirroring.
func (p *player) sideDump(topic string) []row {
	if p.partition(topic) == nil {
		return nil
	}
	part, _, _ := strings.Cut(p.partLine(topic), " elr=")
	out := []row{p.leaderEpochs(topic), {text: part}}
	for _, b := range p.cluster().Brokers {
		for _, text := range p.replica(b, topic) {
			out = append(out, row{text: text})
		}
	}
	return append(out, p.stateRecords()...)
}

// leaderEpochs lists the leader epochs that a partition has had. The recorded build bumps to one
// more than the model does, and so has no need of the model's bump by one on a stop.
func (p *player) leaderEpochs(topic string) row {
	var out row
	var epochs []string
	last := int32(log.UndefinedEpoch)
	bumpsAsRecorded := slices.Contains(p.cluster().Config.Mirror.Without.Names(), "bump-by-ten")
	for _, m := range images(p.cluster().Image()) {
		q := m.Partition(api.TP{Topic: p.topicIndex(topic)})
		if q == nil || q.LeaderEpoch == last {
			continue
		}
		shown := q.LeaderEpoch
		if shown > last+1 && !bumpsAsRecorded {
			shown, out.masked = shown+1, true
		}
		epochs, last = append(epochs, strconv.Itoa(int(shown))), q.LeaderEpoch
	}
	out.text = "leader-epochs [" + strings.Join(slices.Compact(epochs), ", ") + "]"
	return out
}

// stateRecords prints what was written to the cluster's __mirror_state. The recorded build calls
// LOG_ALIGNMENT by another name, and does not pass through EPOCH_FENCING after it.
func (p *player) stateRecords() []row {
	var out []row
	for _, e := range p.told.mirrorStates {
		from, to := kip.State(e.From), kip.State(e.To)
		switch {
		case e.Node.Cluster() != p.at:
		case e.Kind == event.MirrorEnds:
			epoch := eventview.MirrorEnds(&e).LeaderEpoch
			out = append(out, row{text: fmt.Sprintf("mirror-last-epoch ts=~ epoch=%d", epoch)})
		case from != kip.LogAlignment || to != kip.EpochFencing:
			name := strings.Replace(to.String(), "LOG_ALIGNMENT", "LOG_TRUNCATION", 1)
			out = append(out, row{text: "mirror-state ts=~ state=" + name})
		}
	}
	return out
}

// withoutFirstRetry drops the FAILED record with which the recorded build follows a start, and the
// states of its retry.
func withoutFirstRetry(rows []row) []row {
	for i := range rows {
		start := min(i+2, len(rows))
		if !hasStates(rows, i, "LOG_TRUNCATION", "MIRRORING", "FAILED") {
			continue
		}
		end := start
		for hasStates(rows, end, "FAILED") {
			end++
		}
		if hasStates(rows, end, "MIRRORING") {
			end++
		}
		if hasStates(rows, end, "EPOCH_FENCING", "MIRRORING") {
			end += 2
		}
		return slices.Concat(rows[:start], withoutFirstRetry(rows[end:]))
	}
	return rows
}

// hasStates tells whether the rows from i on are records of these states.
func hasStates(rows []row, i int, states ...string) bool {
	for j, state := range states {
		if i+j >= len(rows) || !strings.Contains(rows[i+j].text, " state="+state+" ") {
			return false
		}
	}
	return true
}

// stableLink masks what depends on chance or on the build, on either side of the comparison.
func stableLink(rows []row) []row {
	segment, live := 0, 0
	for i := range rows {
		l := &rows[i]
		if strings.Contains(l.text, " mirror-state ") {
			l.text, _, _ = strings.Cut(l.text, " previous=")
		}
		if strings.Contains(l.text, " seg ") {
			segment = i
		}
		if i > 0 && strings.HasSuffix(l.text, " "+resetName) {
			maskResetSize(&rows[i-1], &rows[segment])
		}
	}
	renameProducers(rows)
	for i := range rows { // Admin.describeProducers lists them in hash order
		if !strings.Contains(rows[i].text, " live ") {
			slices.SortFunc(rows[live:i], func(a, b row) int {
				return strings.Compare(a.text, b.text)
			})
			live = i + 1
		}
	}
	return rows
}

// withoutAbortedProducer hides what a mirroring cluster still knows from an ABORT right before a
// reset record. The recorded build fetches both at once and applies the reset first.
func withoutAbortedProducer(rows []row, side string) []row {
	const abortBatch = 3 // rows above the reset record
	pid := ""
	for i := abortBatch; i < len(rows); i++ {
		args, ok := Match(side+" {} pid={} {}", rows[i-abortBatch].text)
		if ok && strings.HasSuffix(rows[i].text, " "+resetName) &&
			strings.Contains(rows[i-abortBatch+1].text, " ABORT ce=") {
			pid = args[1]
		}
	}
	var out []row
	for _, l := range rows {
		args, ok := Match(side+" {} live pid="+pid+" {} ce={} {}", l.text)
		switch {
		case !ok:
		case strings.Contains(args[1], " lastseq=-1 "):
			continue
		default: // a new producer has the same id
			l.text = strings.Replace(l.text, " ce="+args[2], " ce=~", 1)
		}
		out = append(out, l)
	}
	return out
}

// maskResetSize hides the size of a reset record's batch, and subtracts it from its segment's.
func maskResetSize(batch, segment *row) {
	b, isBatch := Match("{} size={} {}", batch.text)
	s, isSegment := Match("{} bytes={}", segment.text)
	if !isBatch || !isSegment {
		return
	}
	size, err1 := strconv.Atoi(b[1])
	total, err2 := strconv.Atoi(s[1])
	if err1 == nil && err2 == nil {
		batch.text = without(batch.text, " size=")
		segment.text, segment.masked = s[0]+" bytes="+strconv.Itoa(total-size), true
	}
}

// renameProducers numbers the producers in the order of their batches in this dump, so that only
// which lines share a producer is compared.
func renameProducers(rows []row) {
	var names, pairs []string
	for _, l := range rows {
		args, ok := Match("{} batch {} pid=P{} {}", l.text)
		if !ok || slices.Contains(names, args[2]) {
			continue
		}
		was, now := "P"+args[2], "P"+strconv.Itoa(len(names))
		names = append(names, args[2])
		pairs = append(pairs, "pid="+was+" ", "pid="+now+" ", was+"@", now+"@")
	}
	rename := strings.NewReplacer(pairs...)
	for i := range rows {
		rows[i].text = rename.Replace(rows[i].text)
	}
}
