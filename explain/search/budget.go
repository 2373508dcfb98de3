package search

import (
	"fmt"
	"strconv"
	"strings"
)

// Fault is a kind of trouble that somebody can make.
type Fault uint8

// The faults. What undoes one (start, resume, heal) is free.
const (
	// Kill ends a broker's process, Stop lets it shut down in an orderly way.
	Kill Fault = iota
	Stop
	// Pause takes the processor from a broker.
	Pause
	// Cut parts two brokers.
	Cut
	// Drop loses a message, Delay holds it up.
	Drop
	Delay
	// Elect makes another broker the preferred leader, and has it elected.
	Elect
	// Member takes a replica away from the partition, or adds it again.
	Member
	faultEnd
)

var faultNames = [faultEnd]string{"kill", "stop", "pause", "cut", "drop", "delay", "elect",
	"member"}

// String is the name that Faults are written with.
func (f Fault) String() string { return faultNames[f] }

// Faults is how often each fault may strike in one schedule.
type Faults [faultEnd]uint8

// ParseFaults reads kill=1,drop=2.
func ParseFaults(text string) (Faults, error) {
	var f Faults
	for word := range strings.SplitSeq(text, ",") {
		if word == "" {
			continue
		}
		name, value, _ := strings.Cut(word, "=")
		n, err := strconv.ParseUint(value, 10, 8)
		at := -1
		for i := range faultNames {
			if faultNames[i] == name {
				at = i
			}
		}
		if at < 0 || err != nil {
			return f, fmt.Errorf("%q: expected %s=N, separated by commas", word,
				strings.Join(faultNames[:], "=N, "))
		}
		f[at] = uint8(n)
	}
	return f, nil
}

// String writes what ParseFaults reads.
func (f Faults) String() string {
	var words []string
	for i, n := range f {
		if n > 0 {
			words = append(words, fmt.Sprintf("%s=%d", faultNames[i], n))
		}
	}
	return strings.Join(words, ",")
}

// any tells whether a fault is left.
func (f Faults) any() bool {
	return f != Faults{}
}
