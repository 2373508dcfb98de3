package migrate

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/book/link"
	"highwater/sim/trace"
	"highwater/text/packed"
)

const (
	firstWithOffsetExpiry   = 6
	firstWithFullThrottle   = 7
	firstWithPlainJournal   = 15
	firstWithKafkasDefaults = 16
	lastWithEveryRetry      = 16
	lastWithSilentMembers   = 17
	sandbox                 = "sandbox"
)

// withJournal rewrites the commands in j, so that they give the result that they gave.
func withJournal(l link.Link, version int) (link.Link, error) {
	j, damage := readJournal(l.Get("j"))
	if len(j.Lines) == 0 {
		return l.Without("j"), damage
	}
	for _, set := range j.Set { // the earliest links have their parameters only here
		name, value, _ := strings.Cut(set, "=")
		l = l.With(paramPrefix+name, value)
	}
	if ids := l.Get("brokers"); strings.Trim(ids, "0123456789,") != "" {
		damage = fmt.Errorf("brokers=%.24s: expected broker IDs", ids)
	} else if ids != "" {
		j.Lines[0].Text += " shown=(" + ids + ")"
	}
	// A layout or an answer of the box brings its own cluster, and did not say its version.
	isOfNoLesson := l.Get("lesson") == sandbox && l.Get("variant") == ""
	if version < firstWithOffsetExpiry && !isOfNoLesson {
		keepOffsets(j.Lines)
	}
	// A running clock's steps do not depend on what happens.
	if version < firstWithFullThrottle && l.Get("lesson") != sandbox {
		own, _ := strconv.Atoi(l.Get("own"))
		finishThrottledCommands(j.Lines, own)
	}
	if !l.Has("own") {
		l = withSlowerColdStart(l, j.Lines)
	}
	// Versions 1 and 2 wrote a journal for a parameter too. Any other is the reader's.
	if l.Has("step") {
		l = l.With("at", l.Get("step")) // the stop may have moved, or gone
	} else if l.Has("own") || len(j.Set) == 0 {
		l = l.With("step", strconv.Itoa(trace.StepsMax)) // the end stands for a stop that has gone
	}
	return l.With("j", j.Link()).Without("brokers"), damage
}

// readJournal also reads format 1, in which the time that ran on after a command was a command.
func readJournal(packedText string) (trace.Journal, error) {
	const formerHead, runOn = "highwater 1", "wait 40s until=quiet"
	text, damage := packed.Unpack(packedText, trace.LinkBytesMax, trace.JournalBytesMax)
	rest, isFormer := strings.CutPrefix(string(text), formerHead)
	if !isFormer {
		return trace.ParseLink(packedText)
	}
	j, err := trace.ParseJournal("highwater 2" + rest[:strings.LastIndexByte(rest, '\n')+1])
	for i := 1; i < len(j.Lines); i++ {
		if before := j.Lines[i-1]; j.Lines[i].Text == runOn && before.Command() != runOn {
			j.Lines[i] = trace.Entry{At: j.Lines[i].At, RunOn: true}
		}
	}
	return j, cmp.Or(damage, err)
}

// keepOffsets writes into each cluster's line that committed offsets do not expire.
func keepOffsets(entries []trace.Entry) {
	const setting, tenYears = " offsets.retention.minutes=", "5256000" // the most that it takes
	for i, e := range entries {
		verb, _, _ := strings.Cut(e.Text, " ")
		if verb == "cluster" && !strings.Contains(e.Text, setting) {
			entries[i].Text += setting + tenYears
		}
	}
}

// finishThrottledCommands lets each of the reader's commands run to its end, once a mirror is
// throttled. Copying now takes more steps, so the stored numbers would cut waits short.
func finishThrottledCommands(entries []trace.Entry, own int) {
	throttle := slices.IndexFunc(entries, func(e trace.Entry) bool {
		return strings.Contains(e.Text, "mirror.replication.throttled.rate=")
	})
	if throttle < 0 {
		return
	}
	for i := min(max(throttle, own), len(entries)) + 1; i < len(entries); i++ {
		entries[i].At = trace.StepsMax
	}
}

// withSlowerColdStart renumbers the steps after the only command of version 1 that has got longer:
// a producer without metadata takes two more steps to its first response.
func withSlowerColdStart(l link.Link, entries []trace.Entry) link.Link {
	const added = 2
	next := trace.Entry{At: 18, Text: "send orders order_events partition=1 records=(#77=created)"}
	first := slices.Index(entries, next)
	if first < 0 {
		return l
	}
	for i := first; i < len(entries); i++ {
		entries[i].At += added
	}
	if step, _ := strconv.Atoi(l.Get("at")); step > next.At {
		return l.With("at", strconv.Itoa(step+added))
	}
	return l
}
