package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
	"highwater/ops/wildcard"
)

const configHelp = `
  -config FILE     topic or broker settings; repeatable, - reads standard input. Takes the output
                   of kafka-configs.sh --describe --all and other forms; see docs/reference/files.md
  -set KEY=VALUE   one setting; repeatable, overrides -config
  -topic NAME      topic name, if the directory was renamed
  -kafka VERSION   the broker's version, such as 3.7.1 (default: from a broker's log, or 4.2)`

// configFlags are the flags that describe a topic's configuration.
type configFlags struct {
	paths          []string
	sets           settings
	topic, version string
}

func (c *configFlags) define(f *flag.FlagSet) {
	f.Func("config", "", func(path string) error {
		if path != "" {
			c.paths = append(c.paths, wildcard.Expand(path)...)
		}
		return nil
	})
	f.Var(&c.sets, "set", "")
	f.StringVar(&c.topic, "topic", "", "")
	f.StringVar(&c.version, "kafka", "", "")
}

// request reads the files.
func (c *configFlags) request() (kafkaconfig.Request, error) {
	q := kafkaconfig.Request{Version: c.version, Overrides: c.sets}
	for _, path := range c.paths {
		file, err := readConfig(path)
		if err != nil {
			return q, err
		}
		q.Files = append(q.Files, file)
	}
	return q, nil
}

// resolve reads the files and returns the configuration of a partition directory, which may hold
// saved settings; see logdir.SavedSettings.
func (c *configFlags) resolve(directory string, saved []byte,
	guessCompact bool) (*kafkaconfig.Result, error) {
	q, err := c.request()
	if err != nil {
		return nil, err
	}
	q.Saved = saved
	q.Topic, q.GuessCompact = cmp.Or(c.topic, kafkaconfig.TopicOf(directory)), guessCompact
	r, err := kafkaconfig.Resolve(q)
	if _, ok := errors.AsType[*kafkaconfig.TopicError](err); ok {
		err = fmt.Errorf("%w; pass -topic NAME to choose one", err)
	}
	return r, err
}

func readConfig(path string) (*kafkaconfig.File, error) {
	var data []byte
	var err error
	if path == "-" {
		path = "stdin"
		data, err = io.ReadAll(io.LimitReader(os.Stdin, kafkaconfig.MaxBytes+1))
	} else {
		data, err = readLimited(path, kafkaconfig.MaxBytes)
	}
	if err != nil {
		return nil, err
	}
	return kafkaconfig.Parse(path, data)
}

// settingsReport lists what an answer is based on.
type settingsReport struct {
	Kafka        string                `json:"kafka"`
	KafkaAssumed bool                  `json:"kafkaAssumed"`
	KafkaSource  string                `json:"kafkaSource,omitempty"`
	Used         []kafkaconfig.Setting `json:"used"`
	Irrelevant   []string              `json:"irrelevant"`
	Notes        []kafkaconfig.Note    `json:"notes"`
	Warning      string                `json:"warning,omitempty"`
}

func (c *configFlags) report(r *kafkaconfig.Result, use kafkaconfig.Use) *settingsReport {
	used, others := r.Used(use)
	return &settingsReport{Kafka: string(r.Config.Rules.Version),
		KafkaAssumed: r.VersionSource == "", KafkaSource: r.VersionSource,
		Used: used, Irrelevant: append([]string{}, others...),
		Notes: append([]kafkaconfig.Note{}, r.Notes...)}
}

var assumedLabels = map[string]string{
	kafkaconfig.SourceDefault:  "assumed, Kafka's defaults",
	kafkaconfig.SourceInternal: "assumed, as brokers create this topic",
	kafkaconfig.SourceGuess:    "assumed",
}

var noteFormats = map[string]string{
	kafkaconfig.NoteUnknown:    "%s: unknown or unrelated settings, not used: %s",
	kafkaconfig.NoteNoSettings: "%[1]s: no known setting was read from this file",
	kafkaconfig.NoteLines:      "%s: lines not understood: %s",
	kafkaconfig.NoteTopics:     "%s: other topics, not used: %s",
	kafkaconfig.NoteOverridden: "%s: overridden: %s",
	kafkaconfig.NoteConverted:  "%s: not in the form that Kafka itself accepts, read as: %s",
	kafkaconfig.NoteTopicOnly:  "%s: a broker ignores these names of topic settings: %s",
	kafkaconfig.NoteVersion:    "version %s is modelled with the nearest rules, those of Kafka %s",
	kafkaconfig.NoteSmallSegment: "%s: %s is used, but Kafka 4.1 and later reject it; pass the " +
		"broker's version, as in -kafka 3.9",
	kafkaconfig.NoteNewSetting: "%s: used, although not in Kafka 4.2.0: %s; pass the " +
		"broker's version, as in -kafka 4.4",
}

// lines lists given settings one per line, then the assumed ones and the unused input.
func (s *settingsReport) lines() []string {
	var rows []string
	assumed := map[string][]string{}
	for _, x := range s.Used {
		pair := x.Key + "=" + x.Value
		switch {
		case x.Assumed:
			assumed[x.Source] = append(assumed[x.Source], pair)
		case x.BrokerKey != "":
			rows = append(rows, pair+" from "+x.Source+" (the broker's "+x.BrokerKey+")")
		default:
			rows = append(rows, pair+" from "+x.Source)
		}
	}
	for _, source := range []string{kafkaconfig.SourceGuess, kafkaconfig.SourceInternal,
		kafkaconfig.SourceDefault} {
		if pairs := assumed[source]; pairs != nil {
			rows = append(rows, assumedLabels[source]+": "+strings.Join(pairs, ", "))
		}
	}
	for _, n := range s.Notes {
		rows = append(rows, fmt.Sprintf(noteFormats[n.Kind], n.Source, n.Summary()))
	}
	if len(s.Irrelevant) > 0 {
		rows = append(rows, "no effect here: "+kafkaconfig.Note{Items: s.Irrelevant}.Summary())
	}
	lines := []string{"Settings (Kafka " + s.Kafka + "):"}
	if s.KafkaAssumed {
		lines[0] = "Settings (assuming Kafka " + s.Kafka + "):"
	} else if s.KafkaSource != "-kafka" {
		rows = slices.Insert(rows, 0, "version from "+s.KafkaSource)
	}
	for _, row := range rows {
		lines = append(lines, settingsRow(row)...)
	}
	return lines
}

// settingsRow wraps a row with a hanging indent.
func settingsRow(row string) []string {
	folded := inspect.Fold("    ", inspect.Visible(row))
	folded[0] = folded[0][2:]
	return folded
}

// assumes reports whether one of the named settings, or without names any setting, is assumed.
func (s *settingsReport) assumes(keys ...string) bool {
	return slices.ContainsFunc(s.Used, func(x kafkaconfig.Setting) bool {
		return x.Assumed && (keys == nil || slices.Contains(keys, x.Key))
	})
}

// qualify marks the assumed values in a sentence.
func (s *settingsReport) qualify(text string) string {
	for _, x := range s.Used {
		if x.Assumed && x.Key != "log.cleaner.enable" {
			text = strings.ReplaceAll(text, " "+x.Key+" is ", " "+x.Key+" is assumed to be ")
		}
	}
	return text
}
