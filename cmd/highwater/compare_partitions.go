package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"text/tabwriter"

	"highwater/ops/compare"
	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
	"highwater/ops/logdir"
)

// partitionStatus is how the replicas of one partition compare. Scripts read its text.
type partitionStatus string

const (
	partitionDiverged    partitionStatus = "diverged"
	partitionIncomplete  partitionStatus = "incomplete"
	partitionAgrees      partitionStatus = "agree"
	partitionNotCompared partitionStatus = "not-compared"
)

var worstPartitionsFirst = []partitionStatus{partitionDiverged, partitionIncomplete,
	partitionAgrees, partitionNotCompared}

// partitionVerdict is all that is kept of one partition's comparison.
type partitionVerdict struct {
	Name   string          `json:"name"`
	Paths  []string        `json:"paths"`
	Status partitionStatus `json:"status"`
	Text   string          `json:"text"`
	// Differences is the largest number between two replicas.
	Differences   int64    `json:"differences"`
	Kinds         []string `json:"kinds"`
	SameRecords   bool     `json:"sameRecords"`
	PolicyAssumed bool     `json:"policyAssumed"`
	MarkersOnly   bool     `json:"markersOnly"`
}

type partitionsReport struct {
	Schema     int                `json:"schema"`
	Agree      bool               `json:"agree"`
	Partitions []partitionVerdict `json:"partitions"`
	// Settings is absent if it applies to no partition and the user gave none.
	Settings      *settingsReport            `json:"settings,omitempty"`
	TopicSettings map[string]*settingsReport `json:"topicSettings,omitempty"`
}

// partitionsRun compares many partitions, one at a time.
type partitionsRun struct {
	partitionsReport
	flags   *configFlags
	limit   int
	checker logdir.Checker
	request kafkaconfig.Request
	common  *kafkaconfig.Result
	byTopic map[string]*kafkaconfig.Result
}

// comparePartitions prints one line for each group of directories.
func comparePartitions(out io.Writer, groups [][]logdir.Dir, flags *configFlags, limit int,
	asJSON bool) (int, error) {
	r := partitionsRun{flags: flags, limit: limit, partitionsReport: partitionsReport{
		Schema: jsonSchema, TopicSettings: map[string]*settingsReport{}}}
	if err := r.configure(groups); err != nil {
		return exitUsage, err
	}
	progress := io.Discard
	if isTerminal(os.Stderr) {
		progress = os.Stderr
	}
	for done, dirs := range groups {
		fmt.Fprintf(progress, "\rCompared %d of %d partitions", done, len(groups))
		r.Partitions = append(r.Partitions, r.compare(dirs))
	}
	fmt.Fprintf(progress, "\r%40s\r", "")
	slices.SortStableFunc(r.Partitions, func(a, b partitionVerdict) int {
		return cmp.Or(cmp.Compare(a.rank(), b.rank()), cmp.Compare(b.Differences, a.Differences))
	})
	status := exitFailed
	if worst := r.Partitions[0].Status; worst != partitionDiverged && worst != partitionIncomplete {
		r.Agree, status = true, exitOK
	}
	if asJSON {
		return status, printJSON(out, r.partitionsReport)
	}
	return status, r.print(out)
}

func (v *partitionVerdict) rank() int {
	rank := 2 * slices.Index(worstPartitionsFirst, v.Status)
	if v.Status == partitionAgrees && v.SameRecords {
		rank++
	}
	return rank
}

func (r *partitionsRun) configure(groups [][]logdir.Dir) (err error) {
	if r.flags.topic != "" {
		return errors.New("-topic is for one renamed partition, but the input has several")
	}
	r.request, err = r.flags.request()
	if err != nil {
		return err
	}
	r.request.GuessCompact = true
	var topics []string
	for _, dirs := range groups {
		topics = append(topics, kafkaconfig.TopicOf(dirs[0].Name))
	}
	r.common, r.byTopic, err = kafkaconfig.ResolveTopics(r.request, topics)
	if err != nil {
		return err
	}
	if len(r.request.Files)+len(r.request.Overrides) > 0 {
		r.Settings = r.flags.report(r.common, kafkaconfig.Tiering)
	}
	return nil
}

// resolve returns the settings of a topic, and adds them to the report.
func (r *partitionsRun) resolve(topic string, saved []byte) (own *kafkaconfig.Result, err error) {
	own = r.byTopic[topic]
	if saved != nil {
		q := r.request
		q.Topic, q.Saved = topic, saved
		own, err = kafkaconfig.ResolveSaved(q)
	}
	switch {
	case err != nil:
		return nil, err
	case own != nil:
		r.TopicSettings[topic] = r.flags.report(own, kafkaconfig.Tiering)
	case r.Settings == nil:
		r.Settings = r.flags.report(r.common, kafkaconfig.Tiering)
	}
	return cmp.Or(own, r.common), nil
}

func (r *partitionsRun) compare(dirs []logdir.Dir) partitionVerdict {
	v := partitionVerdict{Name: dirs[0].Name, Status: partitionNotCompared, Kinds: []string{}}
	for _, d := range dirs {
		v.Paths = append(v.Paths, d.Path)
	}
	if name, ok := inspect.PartitionName(v.Name); !ok || name != v.Name {
		v.Text = "not the directory of a current replica"
		return v
	}
	if len(dirs) == 1 {
		v.Text = "only one replica was found: " + dirs[0].Path
		return v
	}
	topic := kafkaconfig.TopicOf(v.Name)
	group, _, err := compareDirs(dirs, &r.checker, compare.Options{Most: r.limit, Topic: topic},
		func(saved []byte) (*kafkaconfig.Result, error) { return r.resolve(topic, saved) })
	if err != nil {
		v.Status, v.Text = partitionIncomplete, strings.ReplaceAll(err.Error(), "\n", "; ")
		return v
	}
	v.summarize(group)
	return v
}

func (v *partitionVerdict) summarize(g *compare.Group) {
	worst := g.Worst()
	v.Status, v.SameRecords, v.PolicyAssumed = partitionAgrees, true, worst.PolicyAssumed()
	for _, p := range g.Pairs {
		v.SameRecords = v.SameRecords && p.SameRecords() && p.Complete()
		v.MarkersOnly = v.MarkersOnly || p.Sides[0].MarkersOnly || p.Sides[1].MarkersOnly
		a, b := &worst.Sides[0], &worst.Sides[1]
		sameOffsets := a.Start == b.Start && a.End == b.End
		if worst.Agree() && worst.SameRecords() && (!p.SameRecords() || sameOffsets) {
			worst = p // it may have more to say
		}
		if n := int64(len(p.Found)) + p.More; n > v.Differences {
			v.Differences, worst = n, p
		}
		for _, d := range p.Found {
			if !slices.Contains(v.Kinds, d.Kind.String()) {
				v.Kinds = append(v.Kinds, d.Kind.String())
			}
		}
	}
	switch {
	case g.Agree() &&
		!slices.ContainsFunc(g.Pairs, func(p compare.Pair) bool { return !p.Disjoint() }):
		v.Status, v.SameRecords = partitionNotCompared, false
	case worst.Agree():
	case worst.Complete() || slices.ContainsFunc(worst.Found,
		func(d compare.Divergence) bool { return !d.Unconfirmed }):
		v.Status = partitionDiverged
	default:
		v.Status = partitionIncomplete
	}
	v.Text = worst.Verdict()
	if len(v.Kinds) > 0 {
		v.Text += ": " + strings.Join(v.Kinds, ", ")
	}
}

func (r *partitionsReport) print(out io.Writer) error {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "status\tpartition\treplicas\tresult")
	counts := map[partitionStatus]int{}
	for _, p := range r.Partitions {
		counts[p.Status]++
		fmt.Fprintf(w, "%s\t%s\t%d\t%s\n", p.Status, inspect.Visible(p.Name), len(p.Paths),
			inspect.Visible(p.Text))
	}
	var totals []string
	for _, status := range worstPartitionsFirst {
		if counts[status] > 0 {
			words := strings.ReplaceAll(string(status), "-", " ")
			totals = append(totals, fmt.Sprint(counts[status], " ", words))
		}
	}
	lines := []string{"", strings.Join(totals, ", ") + "."}
	if r.Agree {
		lines = append(lines, "Not checked: "+compare.NotChecked+".")
	} else {
		lines = append(lines, "For details, compare the replicas of one partition, such as "+
			inspect.Visible(strings.Join(r.Partitions[0].Paths, " and ")))
	}
	if slices.ContainsFunc(r.Partitions, func(p partitionVerdict) bool { return p.MarkersOnly }) {
		lines = append(lines, "Some transaction indexes are missing or unreadable, and assumed "+
			"to match the markers.")
	}
	if r.Settings != nil {
		lines = append(lines, r.Settings.lines()...)
	}
	fmt.Fprintln(w, strings.Join(append(lines, topicSettingsLines(r.TopicSettings)...), "\n"))
	return w.Flush()
}
