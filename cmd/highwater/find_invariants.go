package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"highwater/assets"
	"highwater/explain/search"
	"highwater/ops/inspect"
	"highwater/sim/check"
	"highwater/text/i18n"
)

// describeNames lists invariants or rules, each with its text in a family of texts. Every line
// starts with the prefix.
func describeNames(prefix, family string, names []string) (string, error) {
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		return "", err
	}
	var lines []string
	for _, name := range names {
		lines = append(lines, prefix+name)
		lines = append(lines, inspect.Fold(prefix+"    ", texts.Say(i18n.EN, family+name))...)
	}
	return strings.Join(lines, "\n"), nil
}

func printFindHelp(out io.Writer) (int, error) {
	invariants, err := describeNames("  ", "invariant.", check.Names())
	if err != nil {
		return exitUsage, err
	}
	rules, err := describeNames("  ", "weakened.", search.RuleNames())
	if err != nil {
		return exitUsage, err
	}
	fmt.Fprintf(out, "usage: highwater find INVARIANT... [flags]"+findHelp+"\n", invariants, rules)
	return exitOK, nil
}

// printSearched says what a search without a result has looked for, which may be less than the
// name of an invariant suggests.
func printSearched(out io.Writer, o search.Options) (int, error) {
	invariants, err := describeNames("#   ", "invariant.", o.Invariants)
	if err != nil {
		return exitUsage, err
	}
	fmt.Fprintf(out, "# The search looked only for violations of:\n%s\n", invariants)
	if o.Faults[search.Drop] == 0 && o.Faults[search.Delay] == 0 {
		fmt.Fprintln(out, "# Faults struck only between whole commands, and never while a message "+
			"was on its way.\n# To search those moments too, add drop=1 or delay=1 to -faults.")
	}
	switch {
	case !slices.Contains(o.Invariants, check.AcknowledgedKept):
	case o.AnyAck:
		fmt.Fprintln(out, "# Records acknowledged with acks=1 counted too.")
	default:
		fmt.Fprintln(out, "# To count records acknowledged with acks=1, add -without acks-all.")
	}
	return exitFailed, nil
}
