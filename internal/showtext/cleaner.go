package showtext

import (
	"regexp"
	"strings"
)

// The lines of show cleaner and show checklist.
var (
	rangeLine = regexp.MustCompile(
		`^dirty from (\d+), bound (\d+) by (\S+), whole segments up to (\d+)$`)
	ratioLine   = regexp.MustCompile(`^clean (\d+) B, cleanable (\d+) B, ratio (\d+) ppm of (\d+)$`)
	verdictLine = regexp.MustCompile(`^eligible: (?:yes|no), (\S+)$`)
	checkLine   = regexp.MustCompile(`^([a-z-]+) (green|red|unknown) \((-?\d+), (-?\d+)\)(.*)$`)
)

// cleaner explains a line of show cleaner. A verdict that needs no numbers is left to reason.
func (s speaker) cleaner(line string) string {
	if m := rangeLine.FindStringSubmatch(line); m != nil {
		bound := s.say("why."+m[3], "a", number(m[2]))
		if m[3] == "bound-by-min-compaction-lag" {
			bound = s.say("show.too-young", "offset", number(m[2]))
		}
		return s.say("show.dirty-from", "offset", number(m[1])) + " " + bound
	}
	if m := ratioLine.FindStringSubmatch(line); m != nil {
		return s.say("show.ratio", "clean", number(m[1]), "cleanable", number(m[2]),
			"have", number(m[3]), "want", number(m[4]))
	}
	m := verdictLine.FindStringSubmatch(line)
	switch {
	case m == nil:
		return ""
	case m[1] == "dirty-ratio-reached":
		return s.say("show.ratio-reached")
	case m[1] == "dirty-ratio-too-low":
		return s.say("show.ratio-too-low")
	case m[1] == "max-compaction-lag-passed":
		return s.say("show.lag-passed")
	case m[1] == "nothing-to-clean", strings.HasPrefix(m[1], "bound-by-"):
		return s.say("show.nothing-to-clean")
	}
	return ""
}

// check explains a line of show checklist, and the changes of which one is enough.
func (s speaker) check(line string) string {
	m := checkLine.FindStringSubmatch(line)
	if m == nil {
		return ""
	}
	key := "asked." + m[1] + "-" + m[2]
	switch key { // these two texts are about files on a disk
	case "asked.high-watermark-red":
		key = "show.high-watermark"
	case "asked.uncleanable-red":
		key = "why.marked-uncleanable"
	}
	text := s.say(key, "have", number(m[3]), "want", number(m[4]))
	for i, change := range strings.Split(m[5], ", ")[1:] {
		if i > 0 {
			text += " " + s.say("show.or")
		}
		kind, value, _ := strings.Cut(change, " ")
		text += " " + s.change(kind, value)
	}
	return text
}

func (s speaker) change(kind, value string) string {
	switch kind {
	case "set-config":
		return s.say("change.set", "setting", value)
	case "wait-ms":
		return s.say("change.wait", "ms", number(value))
	case "write-bytes":
		return s.say("change.write-bytes", "n", number(value))
	case "write-record":
		return s.say("change.write-record", "ms", number(value))
	case "end-transaction":
		return s.say("change.end-transaction", "pid", number(value))
	case "catch-up":
		return s.say("show.catch-up")
	}
	return s.say("change.restart")
}
