package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"

	"highwater/assets"
	"highwater/ops/layout"
	"highwater/publish/site"
	"highwater/text/i18n"
	"highwater/text/secret"
)

const sandboxHelp = `
Checks whether a cluster survives the loss of each broker and each zone, and a rolling restart.
Reads the output of kafka-topics --describe or kcat -L from files or standard input. For zones, add
lines such as 1=eu-a, or the output of kafka-broker-api-versions or kafka-cluster list-endpoints.
For the controllers, add the output of kafka-metadata-quorum describe --status.
Prints a verdict, a table, causes with cures, and a link to the sandbox. Connects to nothing.

  -acks A          the producers' acks: all, 1 or 0 (default all)
  -min-isr N       min.insync.replicas of topics whose output does not show it; without this flag,
                   1 is assumed
  -fail-on LIST    which open assumptions fail the run, separated by commas: conditional (any),
                   topics, min-isr, brokers, racks, controllers; fails always does
  -site URL        where the links lead (default http://127.0.0.1:8080/, as highwater serve)
  -lang L          language, ru or en (default en)
  -json            print JSON, with every topic and a link for each cell; see docs/reference/cli.md

Limits: 32 MiB, 200,000 partitions, 50,000 topics, 300 brokers, 8 replicas of a partition.

Exit status: 0 every given topic survives, perhaps on an assumption, 1 one does not or the quorum is
lost, 2 invalid flags or input, 3 a listed assumption is open (only with -fail-on).`

// runSandbox is `highwater sandbox`.
func runSandbox(args []string, out io.Writer) (int, error) {
	f := newFlags("sandbox")
	acks, minISR := f.String("acks", "all", ""), f.Int("min-isr", layout.UnknownMinISR, "")
	root := f.String("site", "http://"+site.DefaultAddr+"/", "")
	lang, asJSON := f.String("lang", "en", ""), f.Bool("json", false, "")
	var failOn layoutConditions
	f.Func("fail-on", "", failOn.parse)
	paths, err := parseMixed(f, args)
	minISRGiven := false
	f.Visit(func(given *flag.Flag) { minISRGiven = minISRGiven || given.Name == "min-isr" })
	switch {
	case errors.Is(err, flag.ErrHelp):
		fmt.Fprintln(out, "usage: highwater sandbox FILE...|- [flags]"+sandboxHelp)
		return exitOK, nil
	case err != nil:
		return exitUsage, err
	case len(paths) == 0:
		return exitUsage, errors.New("specify a file with the output of kafka-topics --describe, " +
			"or - to read standard input")
	case minISRGiven && *minISR < 1:
		return exitUsage, fmt.Errorf("-min-isr %d: expected at least 1", *minISR)
	case !slices.Contains(i18n.Langs(), i18n.Lang(*lang)):
		return exitUsage, fmt.Errorf("-lang %s: expected ru or en", *lang)
	case !strings.HasPrefix(*root, "http") || strings.ContainsAny(*root, "#? ") ||
		secret.Remove(*root) != *root:
		return exitUsage, fmt.Errorf("-site %s: expected a URL such as https://example.org/",
			secret.Remove(*root))
	}
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		return exitUsage, err
	}
	say := func(key string, args ...any) string { return texts.Say(i18n.Lang(*lang), key, args...) }
	result, err := checkLayoutFiles(paths, *minISR, *acks)
	if err != nil {
		return exitUsage, errors.New(layout.Explain(err, say))
	}
	table := result.Table(say, "sandbox")
	page := strings.TrimRight(*root, "/") + "/" + *lang + "/sandbox/"
	if *asJSON {
		err = printJSON(out, layoutObject(result, table, page))
	} else {
		printLayoutTable(out, table, say, page)
	}
	if err != nil {
		return exitOK, err
	}
	return failOn.status(&table), nil
}

func checkLayoutFiles(paths []string, minISR int, acks string) (*layout.Result, error) {
	var files []layout.File
	room := int64(layout.BytesMax + 1) // one byte too many is enough to be refused
	for _, path := range paths {
		err := readInput(path, "the output of kafka-topics", func(name string, r io.Reader) error {
			data, err := io.ReadAll(io.LimitReader(r, room))
			files, room = append(files, layout.File{Name: name, Data: data}), room-int64(len(data))
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	l, err := layout.Read(minISR, files...)
	if err != nil {
		return nil, err
	}
	return layout.Check(l, acks)
}
