package main

import (
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"

	"highwater/ops/clusteraudit"
	"highwater/ops/compare"
	"highwater/ops/inspect"
	"highwater/text/amount"
)

func printAuditPlan(out io.Writer, r *clusteraudit.Report, flags auditFlags) {
	size, pace := "an unknown amount", "with no rate limit"
	if r.EstimatedBytes >= 0 {
		size = "about " + amount.Size(amount.EN, r.EstimatedBytes)
	}
	if flags.Remote {
		size += " plus remote segments"
	}
	if flags.Rate > 0 {
		pace = fmt.Sprintf("at up to %g MiB/s", flags.Rate/(1<<20))
		if seconds := int64(float64(r.EstimatedBytes) / flags.Rate); seconds > 0 {
			pace += " (" + amount.Duration(amount.EN, seconds*1000) + ")"
		}
	}
	fmt.Fprintf(out, "Partitions: %d. To read: %s, %s.\n", len(r.Partitions), size, pace)
	fmt.Fprintln(out, "Suspect partitions are read again. Topics hidden by ACLs are not included.")
	for _, warning := range r.Warnings {
		fmt.Fprintln(out, inspect.Visible(warning))
	}
}

func auditTraffic(bytes, throttledMs int64) string {
	text := "Read " + amount.Size(amount.EN, bytes)
	if throttledMs > 0 {
		text += "; throttled by brokers for " + amount.Duration(amount.EN, throttledMs)
	}
	return text + "."
}

func brokerList(ids []int32) string {
	list := strings.ReplaceAll(strings.Trim(fmt.Sprint(ids), "[]"), " ", ", ")
	if len(ids) == 1 {
		return "broker " + list
	}
	return "brokers " + list
}

// lines puts the worst news last, where it stays on the screen.
func (r *auditResult) lines() []string {
	var out []string
	for _, section := range [][]string{r.consistentLines(), r.notCheckedLines(), r.noteLines(),
		r.exposureLines(), r.divergedLines(), r.lessonLines(), r.repairLines(), r.ignoredLines()} {
		for _, line := range section {
			out = append(out, inspect.Visible(line))
		}
		if len(section) > 0 {
			out = append(out, "")
		}
	}
	if r.Interrupted {
		out = append(out, "Interrupted: these results are partial.")
	}
	return append(out, fmt.Sprintf("%d consistent, %d diverged, %d not checked; %d exposed. %s",
		r.Consistent, r.Diverged, r.NotChecked, len(r.Exposure),
		auditTraffic(r.BytesRead, r.ThrottledMs)))
}

func (r *auditResult) divergedLines() (out []string) {
	for _, p := range r.Partitions {
		if p.Status != clusteraudit.Diverged {
			continue
		}
		out = append(out, fmt.Sprintf("%s-%d: diverged (%s)", p.Topic, p.Partition,
			brokerList(p.Replicas)))
		out = append(out, findingLines(p.Findings)...)
		if p.Truncated {
			out = append(out, "  There are more differences; raise -limit to list them.")
		}
		if p.LeaderSuspected {
			out = append(out, fmt.Sprintf("  The leader, broker %d, is suspected: a replica "+
				"rebuilt now would copy its log.", p.Leader))
		}
		if len(p.Rebuild) > 0 {
			out = append(out, "  To rebuild, after checking the source system: "+
				brokerList(p.Rebuild)+".")
		} else {
			out = append(out, "  Rebuild no replica yet: the records do not show that it is safe.")
		}
		for _, problem := range p.Problems {
			out = append(out, inspect.Fold("  ", problem.Error())...)
		}
		for _, note := range p.Notes {
			out = append(out, inspect.Fold("  ", note)...)
		}
		for _, dir := range p.Saved {
			out = append(out, "  Saved "+dir)
		}
	}
	return out
}

// findingLines prints the same finding on several brokers once.
func findingLines(findings []auditFinding) (out []string) {
	var brokers []int32
	for i, f := range findings {
		brokers = append(brokers, f.Broker)
		if i+1 < len(findings) {
			next := findings[i+1]
			next.Broker = f.Broker
			if reflect.DeepEqual(f, next) {
				continue
			}
		}
		out, brokers = append(out, f.lines(brokers)...), nil
	}
	return out
}

func (f *auditFinding) lines(brokers []int32) []string {
	head := fmt.Sprintf("  %s on %s%s at offset %d", f.Kind, brokerList(brokers), f.alternatives(),
		f.Offset)
	if f.Producer >= 0 {
		head += fmt.Sprintf(", producer %d", f.Producer)
	}
	if f.DecodedKey != "" {
		head += ", key " + f.DecodedKey
	} else if f.Key != nil {
		head += ", key " + compare.KeyText(f.Key)
	}
	out := []string{head}
	for _, r := range f.Returns {
		out = append(out, fmt.Sprintf("    broker %d %s", r.Broker, r.text(f)))
	}
	if f.WrongIndex {
		out = append(out, "    The aborted list contradicts the marker: a .txnindex file is "+
			"missing or wrong.")
	} else if f.Overwritten {
		out = append(out, "    A marker was missed. The key's latest value agrees, but consumers "+
			"of the whole log differ.")
	}
	if f.Ambiguous {
		out = append(out, "    The records fit both readings. Either side may hold the last copy "+
			"of a live value.")
	}
	if f.Unconfirmed {
		out = append(out, "    Unconfirmed: a batch that could not be read may explain this.")
	}
	return out
}

// alternatives continues the headline of an ambiguous finding.
func (f *auditFinding) alternatives() (text string) {
	var kinds []string
	brokers := map[string][]int32{}
	for _, a := range f.Alternatives {
		brokers[a.Kind] = append(brokers[a.Kind], a.Broker)
		if len(brokers[a.Kind]) == 1 {
			kinds = append(kinds, a.Kind)
		}
	}
	for _, kind := range kinds {
		text += " or " + kind + " on " + brokerList(brokers[kind])
	}
	return text
}

func (r auditReading) text(f *auditFinding) string {
	switch kind := f.Kind; {
	case kind == compare.StuckLSO.String() && r.Offset > f.Offset:
		return fmt.Sprintf("does not stop there: its last stable offset is %d", r.Offset)
	case kind == compare.StuckLSO.String():
		return fmt.Sprintf("stops read_committed consumers at offset %d", r.Offset)
	case kind == compare.OtherRecord.String():
		return "has a conflicting record at this offset"
	case r.Offset < 0 && f.Overwritten:
		return "returns no record at this offset"
	case r.Offset < 0:
		return "returns nothing"
	case r.Size < 0:
		return fmt.Sprintf("returns a tombstone (offset %d)", r.Offset)
	case r.Value == nil:
		return fmt.Sprintf("returns a value (offset %d, %d B)", r.Offset, r.Size)
	case len(r.Value) < r.Size:
		return fmt.Sprintf("returns %q… (offset %d, %d B)", []byte(r.Value), r.Offset, r.Size)
	}
	return fmt.Sprintf("returns %q (offset %d, %d B)", []byte(r.Value), r.Offset, r.Size)
}

func (r *auditResult) lessonLines() (out []string) {
	for _, p := range r.Partitions {
		for _, f := range p.Findings {
			if link := "  http://127.0.0.1:8080/" + f.Link; !slices.Contains(out, link) {
				out = append(out, link)
			}
		}
	}
	if len(out) == 0 {
		return nil
	}
	return slices.Insert(out, 0, "To see how this can happen, run `highwater serve` and open:")
}

func (r *auditResult) repairLines() []string {
	if len(r.Repair) == 0 {
		return nil
	}
	var steps []auditStep
	for _, text := range r.Repair {
		steps = append(steps, auditStep{Text: text})
	}
	out := []string{"To repair a diverged partition (the audit has changed nothing):"}
	if r.Plan != nil {
		steps = append(steps, r.Plan.Steps...)
		for _, warning := range r.Plan.Warnings {
			out = append(out, inspect.Fold("  ", "Warning: "+warning)...)
		}
	}
	for i, step := range steps {
		lines := inspect.Fold("     ", step.Text)
		lines[0] = fmt.Sprintf("%3d. %s", i+1, strings.TrimSpace(lines[0]))
		out = append(out, lines...)
		for _, command := range step.Commands {
			out = append(out, "       "+command)
		}
	}
	return out
}

// ignoredLines lists the flags that had no effect.
func (r *auditResult) ignoredLines() (out []string) {
	for _, pattern := range r.Unmatched {
		out = append(out, "Not audited: -topic "+shellCommand([]string{pattern})+
			" matches no compacted topic that you may describe.")
	}
	if r.Plan != nil {
		for _, refusal := range r.Plan.Refused {
			out = append(out, inspect.Fold("", "No rebuild plan for "+refusal+".")...)
		}
	}
	return out
}
