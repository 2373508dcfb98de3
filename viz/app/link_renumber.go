package app

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/trace"
	"highwater/viz/internal/player"
)

// renumber adapts a link's step numbers if the lesson's commands are unchanged but take another
// number of steps than when the link was made, as after a correction of the simulator.
func (s *Session) renumber(j *trace.Journal, keys map[string]string) {
	now := s.run().Timeline.Journal().Lines
	count, err := strconv.Atoi(keys["own"])
	if err != nil || count < 1 || count > player.CommonPrefix(now, j.Lines, sameCommand) {
		return
	}
	if count == len(j.Lines) || player.CommonPrefix(now, j.Lines, player.SameEntry) >= count {
		return
	}
	old, end := slices.Clone(j.Lines), s.run().Timeline.Len()
	// moved keeps a step at its distance from the start of its command, within that command.
	moved := func(step int) int {
		i := count - 1
		for i > 0 && old[i].At >= step {
			i--
		}
		limit := end
		if i+1 < len(now) {
			limit = now[i+1].At
		}
		return min(now[i].At+step-old[i].At, limit)
	}
	fork := old[count].At
	shift := moved(fork) - fork
	copy(j.Lines, now[:count])
	for i := count; i < len(old); i++ {
		j.Lines[i].At = max(old[i].At+shift, 0)
	}
	for _, key := range []string{"at", "step"} {
		switch step, err := strconv.Atoi(keys[key]); {
		case err != nil || step < 1:
		case step > fork:
			keys[key] = itoa(step + shift)
		default:
			keys[key] = itoa(moved(step))
		}
	}
}

// firstWithFullThrottle is the first version in which a throttled mirror keeps to its rate.
const firstWithFullThrottle = 7

// finishThrottledCommands lets each of the reader's commands run to its end, once an older link has
// throttled a mirror. Copying now takes more steps, so the link's numbers would cut waits short.
func (s *Session) finishThrottledCommands(j *trace.Journal, keys map[string]string) {
	throttle := slices.IndexFunc(j.Lines, func(e trace.Entry) bool {
		return strings.Contains(e.Text, "mirror.replication.throttled.rate=")
	})
	version, _ := strconv.Atoi(keys["v"]) // the oldest links have none
	if throttle < 0 || version >= firstWithFullThrottle || s.run().Live() {
		return // the steps of a running clock do not depend on what happens in them
	}
	ownFrom, _ := ownEntries(*j, keys)
	shared := player.CommonPrefix(s.run().Timeline.Journal().Lines, j.Lines, player.SameEntry)
	for i := max(throttle, ownFrom, shared) + 1; i < len(j.Lines); i++ {
		j.Lines[i].At = trace.StepsMax
	}
}
