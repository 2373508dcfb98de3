package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"highwater/core/log"
)

// wallClock is the clock of this machine in ms, for who gives no -now.
var wallClock = func() int64 { return time.Now().UnixMilli() }

// parseMixed parses flags that may stand before, between and after the other arguments, and gives
// those others.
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
		rest = append(rest, f.Arg(0))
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

// readSettings reads the settings of a topic from what Kafka's tools have printed; "" is no file.
func readSettings(path string) (settings, error) {
	if path == "" {
		return nil, nil
	}
	var text []byte
	var err error
	if path == "-" {
		text, err = io.ReadAll(io.LimitReader(os.Stdin, settingsMax))
	} else {
		text, err = readLimited(path, settingsMax)
	}
	if err != nil {
		return nil, err
	}
	var found settings
	for _, s := range log.Described(string(text)) {
		found = append(found, s.Key+"="+s.Value)
	}
	if len(found) == 0 {
		return nil, fmt.Errorf("%s: no topic settings found; expected the output of "+
			"kafka-configs.sh --describe", path)
	}
	return found, nil
}

// settingsMax bounds a file of settings.
const settingsMax = 1 << 20

// has tells that a topic config was given.
func (s settings) has(key string) bool {
	return slices.ContainsFunc(s, func(word string) bool {
		return strings.HasPrefix(word, key+"=")
	})
}

// config applies the settings to the defaults of a version.
func (s settings) config(version string, first ...string) (log.Config, error) {
	c := log.DefaultConfig()
	rules, ok := log.RulesOf(log.Version(version))
	if !ok {
		return c, fmt.Errorf("-kafka %s: unsupported version (the default is 4.2)",
			version)
	}
	c.Rules = rules
	for _, word := range append(first, s...) {
		key, value, _ := strings.Cut(word, "=")
		next, err := c.With(key, value)
		if err != nil {
			return c, fmt.Errorf("-set %s: %w", word, err)
		}
		c = next
	}
	return c, nil
}
