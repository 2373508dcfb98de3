package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"text/tabwriter"

	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
	"highwater/ops/logdir"
)

// scanWorkersMax keeps a scan from taking over a broker's host.
const scanWorkersMax = 8

// summarize checks directories in parallel and returns them worst first.
func summarize(dirs []logdir.Dir, checker *logdir.Checker, progress io.Writer) []logdir.Summary {
	workers := min(runtime.GOMAXPROCS(0), scanWorkersMax)
	debug.SetMemoryLimit(int64(workers) * inspectMemory)
	queue, results := make(chan logdir.Dir, len(dirs)), make(chan logdir.Summary)
	for _, d := range dirs {
		queue <- d
	}
	close(queue)
	for range workers {
		go func() {
			for d := range queue {
				results <- checker.Summarize(d)
			}
		}()
	}
	var all []logdir.Summary
	for done := range dirs {
		fmt.Fprintf(progress, "\rChecked %d of %d directories", done, len(dirs))
		all = append(all, <-results)
	}
	fmt.Fprintf(progress, "\r%40s\r", "")
	slices.SortFunc(all, logdir.WorstFirst)
	return all
}

type jsonPartition struct {
	Name      string          `json:"name"`
	Path      string          `json:"path"`
	Status    string          `json:"status"`
	Live      bool            `json:"live"`
	Segments  int             `json:"segments"`
	Bytes     int64           `json:"bytes"`
	Start     int64           `json:"start"`
	End       int64           `json:"end"`
	Error     string          `json:"error"`
	Findings  []jsonFinding   `json:"findings"`
	Unchecked []jsonUnchecked `json:"unchecked"`
}

type jsonRoot struct {
	Schema     int             `json:"schema"`
	Name       string          `json:"name"`
	Healthy    bool            `json:"healthy"`
	Partitions []jsonPartition `json:"partitions"`
	Absent     []string        `json:"absent"`
	Settings   *settingsReport `json:"settings,omitempty"`
	// TopicSettings replaces Settings for the topics that have their own.
	TopicSettings map[string]*settingsReport `json:"topicSettings,omitempty"`
}

func partitionJSON(s *logdir.Summary) jsonPartition {
	p := jsonPartition{Name: s.Dir.Name, Path: s.Dir.Path, Status: "ok", Live: s.Live,
		Segments: s.Segments, Bytes: s.Bytes, Start: s.Start, End: s.End, Findings: []jsonFinding{}}
	p.Unchecked = uncheckedJSON(s.Unchecked)
	if s.Dir.Only != "" {
		p.Path = filepath.Join(p.Path, s.Dir.Only)
	}
	if s.Level > inspect.Note {
		p.Status = s.Level.String()
	}
	if s.Err != nil {
		p.Error = s.Err.Error()
	}
	for _, f := range s.Problems {
		p.Findings = append(p.Findings, findingJSON(&f))
	}
	return p
}

// inspectRoot prints one line per directory.
func inspectRoot(out io.Writer, dirs []logdir.Dir, f *inspectFlags,
	settings *inspectSettings) (status int, err error) {
	progress := io.Discard
	if isTerminal(os.Stderr) {
		progress = os.Stderr
	}
	root := jsonRoot{Schema: jsonSchema, Healthy: true,
		Settings:      f.report(settings.common, kafkaconfig.Indexing),
		TopicSettings: map[string]*settingsReport{}}
	if len(f.inputs) == 1 {
		root.Name = f.inputs[0]
	}
	for topic, resolved := range settings.byTopic {
		root.TopicSettings[topic] = f.report(resolved, kafkaconfig.Indexing)
	}
	checker := &logdir.Checker{Options: settings.options}
	for _, s := range summarize(dirs, checker, progress) {
		topic := kafkaconfig.TopicOf(s.Dir.Name)
		if r := settings.of(s.Dir); r != settings.common && r != settings.byTopic[topic] {
			root.TopicSettings[topic] = f.report(r, kafkaconfig.Indexing)
		}
		root.Partitions = append(root.Partitions, partitionJSON(&s))
		if s.Level > inspect.Note {
			root.Healthy, status = false, exitFailed
		}
	}
	root.Absent = f.absent(checker, dirs)
	if f.json {
		return status, printJSON(out, root)
	}
	limit := 0
	if f.given["limit"] {
		limit = f.list.Limit
	}
	return status, root.print(out, limit)
}

// print lists at most limit partitions, or all if it is 0.
func (r *jsonRoot) print(out io.Writer, limit int) error {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "status\tdirectory\tsegments\tbytes\toffsets\tworst problem")
	counts := map[string]int{}
	for i, p := range r.Partitions {
		counts[p.Status]++
		if limit > 0 && i >= limit {
			continue
		}
		name, err := filepath.Rel(r.Name, p.Path)
		if err != nil {
			name = p.Path
		}
		size, offsets, problem := "-\t-", "-", "-"
		if p.Segments > 0 {
			size = fmt.Sprintf("%d\t%d", p.Segments, p.Bytes)
		}
		if p.End > p.Start {
			offsets = fmt.Sprintf("%d..%d", p.Start, p.End-1)
		}
		if p.Error != "" {
			problem = p.Error
		} else if len(p.Findings) > 0 {
			problem = strings.TrimPrefix(p.Findings[0].File+": "+p.Findings[0].What, p.Name+": ")
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\n", p.Status, inspect.Visible(name), size, offsets,
			inspect.Visible(problem))
	}
	if more := len(r.Partitions) - limit; limit > 0 && more > 0 {
		fmt.Fprintf(w, "… and %d more; -limit 0 lists all\n", more)
	}
	fmt.Fprintf(w, "\n%d with errors, %d with warnings, %d ok.\n", counts["error"],
		counts["warning"], counts["ok"])
	for _, line := range append(absentLines(r.Absent), uncheckedCounts(r.Partitions)...) {
		fmt.Fprintln(w, line)
	}
	fmt.Fprintf(w, "For details, inspect one directory, such as %s\n",
		inspect.Visible(r.Partitions[0].Path))
	settings := append(r.Settings.lines(), topicSettingsLines(r.TopicSettings)...)
	fmt.Fprintln(w, strings.Join(settings, "\n"))
	return w.Flush()
}
