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

// describeInvariants lists invariants with what each promises. Every line starts with the prefix.
func describeInvariants(prefix string, names []string) (string, error) {
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		return "", err
	}
	var lines []string
	for _, name := range names {
		lines = append(lines, prefix+name)
		lines = append(lines, inspect.Fold(prefix+"    ", texts.Say(i18n.EN, "invariant."+name))...)
	}
	return strings.Join(lines, "\n"), nil
}

const rulesHelp = `Rules of Kafka:
  from-epoch-start  A follower joins the ISR only after it reaches the start of the leader's epoch.
  acks-all          Producers use acks=all. Without it, they use acks=1 and no idempotence.

Rules of coordinated compaction, in which the replicas report how far they have compacted, and
remove tombstones and markers only below the lowest report, the limit:
  never-falls       The limit never decreases.
  imposes           A replica raises its own report to the limit.
  uses-limits       The cleaner obeys the limit, and not only delete.retention.ms.
  counts-absent     A replica that does not answer holds the limit at its last report.
  counts-joining    A replica that is being added holds the limit too.
  unknown-blocks    The limit does not rise until every replica has reported to this leader.
  exclusive         A segment must lie wholly below the limit, and not end at it.
  physically-free   A report passes a transaction only once its records have been compacted.
  checks-leader     A replica refuses the messages of a leader that has been replaced.
  joins-empty       A replica that is added again begins with an empty log.

Rules of cluster mirroring (KIP-1279):
  fencing           The destination's leader epoch stays above the source's.
  overtaking        A write of the mirror's state is refused if a newer one came first.
  last-once         The position at which a mirror has stopped is written only once.
  converging        Mirroring goes on only when no replica is ahead of its leader.
  pid-reset         A stop makes the destination forget the source's producers.
  cut-first         The destination truncates its log before it reports a loss at the source.
  cluster-id        A mirror checks the source's cluster ID before it copies anything.
  stop-anytime      A mirror can be stopped in any state, and not only while mirroring or paused.
  bump-by-ten       The leader epoch is raised to the source's plus 10, and not plus 11.
  bump-on-stop      Every stop raises the leader epoch, even if it is already high enough.
  bump-first        The leader epoch is raised before the first fetch.`

func printFindHelp(out io.Writer) (int, error) {
	invariants, err := describeInvariants("  ", check.Names())
	if err != nil {
		return exitUsage, err
	}
	fmt.Fprintf(out, "usage: highwater find INVARIANT... [flags]"+findHelp+"\n",
		invariants, rulesHelp)
	return exitOK, nil
}

// printSearched says what a search without a result has looked for, which may be less than the
// name of an invariant suggests.
func printSearched(out io.Writer, o search.Options) (int, error) {
	invariants, err := describeInvariants("#   ", o.Invariants)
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
