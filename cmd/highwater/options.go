package main

import (
	"errors"
	"flag"
	"fmt"
	"strings"
	"time"

	"highwater/core/log"
	"highwater/ops/kafkaconfig"
	"highwater/ops/wildcard"
)

// wallClock is the clock of this machine in ms, for who gives no -now.
var wallClock = func() int64 { return time.Now().UnixMilli() }

// parseMixed parses flags that may stand before, between and after the other arguments, and gives
// those others, with wildcards expanded.
func parseMixed(f *flag.FlagSet, args []string) ([]string, error) {
	var rest []string
	for {
		err := f.Parse(args)
		if errors.Is(err, flag.ErrHelp) {
			return nil, err
		}
		if err != nil {
			return nil, fmt.Errorf("%w; see `highwater %s -h`", err, f.Name())
		}
		if f.NArg() == 0 {
			return rest, nil
		}
		rest = append(rest, wildcard.Expand(f.Arg(0))...)
		args = f.Args()[1:]
	}
}

// settings is the repeatable flag -set key=value.
type settings []string

// String gives the flag's value.
func (s *settings) String() string { return strings.Join(*s, " ") }

// Set takes one key=value.
func (s *settings) Set(word string) error {
	if key, _, ok := strings.Cut(word, "="); !ok || key == "" {
		return fmt.Errorf("expected key=value")
	}
	*s = append(*s, word)
	return nil
}

// config applies the settings to the defaults of a version.
func (s settings) config(version string) (log.Config, error) {
	r, err := kafkaconfig.Resolve(kafkaconfig.Request{Version: version, Overrides: s})
	if err != nil {
		return log.Config{}, err
	}
	return r.Config, nil
}
