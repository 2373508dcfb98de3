package main

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"highwater/core/metadata"
	"highwater/ops/layout"
)

func printLayoutTable(out io.Writer, table layout.Table, say layout.Say, page string) {
	fmt.Fprintf(out, "%s\n%s\n\n", table.FirstLine(), table.Scope)
	printLayoutGrid(out, table, say)
	var causes, assumptions []string
	for _, row := range table.Rows {
		for _, cause := range row.Causes {
			causes = append(causes, cause.Why+"\n  "+cause.Cure)
		}
	}
	for _, a := range table.Assumptions {
		if a.Name == layout.AboutMinISR {
			a.Text += " " + say("layout.min-isr-flag")
		}
		assumptions = append(assumptions, strings.TrimSpace(a.Text+"\n  "+a.Command))
	}
	printLayoutList(out, say("layout.causes"), causes)
	printLayoutList(out, say("page.layout-assumptions"), assumptions)
	printLayoutList(out, say("page.layout-notes"), table.Notes)
	fmt.Fprintln(out)
	if table.Reduced != "" {
		fmt.Fprintln(out, table.Reduced)
	}
	if table.LeftOut != "" {
		fmt.Fprintln(out, table.LeftOut)
	}
	fmt.Fprintf(out, "%s: %s%s\n", say("page.layout-open"), page, table.Link)
}

func printLayoutList(out io.Writer, heading string, items []string) {
	if len(items) > 0 {
		fmt.Fprintf(out, "\n%s:\n- %s\n", heading, strings.Join(items, "\n- "))
	}
}

func printLayoutGrid(out io.Writer, table layout.Table, say layout.Say) {
	var grid strings.Builder
	w := tabwriter.NewWriter(&grid, 0, 0, 3, ' ', 0)
	fmt.Fprintf(w, "%s\t%s\n", say("page.layout-topic"), strings.Join(table.Columns, "\t"))
	for _, row := range table.Rows {
		cells := [][]string{{row.Title}}
		for config := range strings.SplitSeq(row.Configs, ", ") {
			cells[0] = append(cells[0], "  "+config)
		}
		height := len(cells[0])
		for _, cell := range row.Cells {
			lines := slices.Clone(cell.Lines)
			for _, cause := range cell.Causes {
				lines = append(lines, "  "+cause.Subject)
			}
			cells, height = append(cells, lines), max(height, len(lines))
		}
		for i := -1; i < height; i++ { // an empty line comes first
			for _, lines := range cells {
				if i >= 0 && i < len(lines) {
					fmt.Fprint(w, lines[i])
				}
				fmt.Fprint(w, "\t")
			}
			fmt.Fprintln(w)
		}
	}
	w.Flush() // into memory
	for line := range strings.Lines(grid.String()) {
		fmt.Fprintln(out, strings.TrimRight(line, " \n"))
	}
}

type jsonLayout struct {
	Schema   int                `json:"schema"`
	Survives bool               `json:"survives"`
	Verdict  string             `json:"verdict"`
	Acks     string             `json:"acks"`
	Brokers  []jsonLayoutBroker `json:"brokers"`
	Topics   []jsonLayoutTopic  `json:"topics"`
	Columns  []string           `json:"columns"`
	Rows     []jsonLayoutRow    `json:"rows"`
	Notes    []string           `json:"notes"`
	Link     string             `json:"link"`
	Reduced  bool               `json:"reduced"`

	Result      layout.Judgement       `json:"result"`
	Assumptions []jsonLayoutAssumption `json:"assumptions"`
	Controllers []jsonLayoutBroker     `json:"controllers"`
}

type jsonLayoutAssumption struct {
	Name    string `json:"name"`
	Text    string `json:"text"`
	Command string `json:"command"`
}

type jsonLayoutBroker struct {
	ID   int    `json:"id"`
	Rack string `json:"rack"`
	Down bool   `json:"down"`
}

type jsonLayoutTopic struct {
	Name              string              `json:"name"`
	Partitions        int                 `json:"partitions"`
	ReplicationFactor int                 `json:"replicationFactor"`
	MinISR            int                 `json:"minInsyncReplicas"`
	Assumed           bool                `json:"assumed"`
	AssumedMinISR     bool                `json:"minInsyncReplicasAssumed"`
	Problems          []jsonLayoutProblem `json:"problems"`
	Partial           bool                `json:"partial"`

	Configs        map[string]string `json:"configs"`
	ConfigsLeftOut map[string]string `json:"configsLeftOut"`
}

// jsonLayoutProblem is an outcome other than survival, with the failures that have it.
type jsonLayoutProblem struct {
	WritesStop     bool     `json:"writesStop"`
	ConsumersStop  bool     `json:"consumersStop"`
	SomeGroupsStop bool     `json:"someGroupsStop"`
	CanLoseRecords bool     `json:"canLoseRecords"`
	Now            bool     `json:"now"`
	Brokers        []int    `json:"brokers"`
	Zones          []string `json:"zones"`
	RollingRestart bool     `json:"rollingRestart"`
	// ConsumersCanStall holds for at least one of the failures.
	ConsumersCanStall bool `json:"consumersCanStall"`
}

type jsonLayoutRow struct {
	Title string           `json:"title"`
	Cells []jsonLayoutCell `json:"cells"`
}

type jsonLayoutCell struct {
	Lines  []string          `json:"lines"`
	Link   string            `json:"link"`
	Causes []jsonLayoutCause `json:"causes"`
}

type jsonLayoutCause struct {
	Subject string `json:"subject"`
	Why     string `json:"why"`
	Cure    string `json:"cure"`
}

func layoutObject(r *layout.Result, table layout.Table, page string) jsonLayout {
	o := jsonLayout{Schema: jsonSchema, Survives: table.Judgement != layout.Fails,
		Verdict: table.FirstLine(), Acks: r.Acks, Columns: table.Columns, Notes: table.Notes,
		Link: page + table.Link, Reduced: table.Reduced != "", Result: table.Judgement,
		Assumptions: []jsonLayoutAssumption{}, Controllers: []jsonLayoutBroker{}}
	for _, a := range table.Assumptions {
		o.Assumptions = append(o.Assumptions,
			jsonLayoutAssumption{Name: string(a.Name), Text: a.Text, Command: a.Command})
	}
	for _, c := range r.Layout.Controllers {
		o.Controllers = append(o.Controllers, jsonLayoutBroker(c))
	}
	for _, b := range r.Layout.Brokers {
		o.Brokers = append(o.Brokers, jsonLayoutBroker(b))
	}
	for i, t := range r.Layout.Topics {
		o.Topics = append(o.Topics,
			jsonLayoutTopic{Name: t.Name, Partitions: len(t.Partitions), Partial: t.Partial,
				ReplicationFactor: t.ReplicationFactor(), MinISR: t.MinISR, Assumed: t.Assumed,
				AssumedMinISR: t.AssumedMinISR, Configs: configsByName(t.Configs),
				ConfigsLeftOut: configsByName(slices.Concat(t.Unmodelled, t.Rejected)),
				Problems:       layoutProblems(r.Failures, r.Outcomes[i])})
	}
	for _, row := range table.Rows {
		var cells []jsonLayoutCell
		for _, cell := range row.Cells {
			causes := []jsonLayoutCause{}
			for _, cause := range cell.Causes {
				causes = append(causes, jsonLayoutCause(cause))
			}
			cells = append(cells,
				jsonLayoutCell{Lines: cell.Lines, Link: page + cell.Link, Causes: causes})
		}
		o.Rows = append(o.Rows, jsonLayoutRow{row.Title, cells})
	}
	return o
}

func configsByName(list []metadata.Setting) map[string]string {
	configs := map[string]string{}
	for _, config := range list {
		configs[config.Key] = config.Value
	}
	return configs
}

func layoutProblems(failures []layout.Failure, outcomes []layout.Outcome) []jsonLayoutProblem {
	problems, index := []jsonLayoutProblem{}, map[layout.Outcome]int{}
	for i, outcome := range outcomes {
		o := outcome &^ layout.ConsumersStall
		if o == 0 {
			continue
		}
		if _, seen := index[o]; !seen {
			index[o] = len(problems)
			problems = append(problems, jsonLayoutProblem{Brokers: []int{}, Zones: []string{},
				WritesStop: o&layout.WritesStop != 0, ConsumersStop: o&layout.ConsumersStop != 0,
				SomeGroupsStop: o&layout.SomeGroupsStop != 0,
				CanLoseRecords: o&layout.RecordsLost != 0})
		}
		p, f := &problems[index[o]], failures[i]
		p.ConsumersCanStall = p.ConsumersCanStall || outcome&layout.ConsumersStall != 0
		switch f.Type {
		case layout.NoFailure:
			p.Now = true
		case layout.BrokerLoss:
			p.Brokers = append(p.Brokers, f.Brokers...)
		case layout.ZoneLoss:
			p.Zones = append(p.Zones, f.Zone)
		case layout.RollingRestart:
			p.RollingRestart = true
		}
	}
	return problems
}
