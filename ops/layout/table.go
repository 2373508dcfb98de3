package layout

import (
	"cmp"
	"slices"
	"strings"
)

// columnsMax is how many columns one type of failure may have before they are merged into one.
const columnsMax = 3

// Table is a Result in words, with equal rows and equal columns folded. No text has markup.
type Table struct {
	Judgement Judgement
	// Verdict states the judgement with its conditions, and Settle names the commands that settle
	// them, if any. Scope says what was checked.
	Verdict, Settle, Scope string
	Assumptions            []Assumption
	Columns                []string
	Rows                   []Row
	Notes                  []string
	// Link opens the layout in the sandbox. Reduced says what is left out there, if anything.
	Link, Reduced string
	// LeftOut names the topic configs that the sandbox does not get, if any.
	LeftOut string
}

// Row is the topics with the same configs and outcomes.
type Row struct {
	Title, Configs string
	// Topics lists them all, if that says more than Title. In a table with merged columns, each
	// name comes with the brokers that the topic depends on.
	Topics []string
	Cells  []Cell
	// Causes are those of its cells that no earlier row has.
	Causes []Cause
}

// Level is how grave a cell is. The page's styles have the same names.
type Level string

// The levels.
const (
	LevelOK      Level = "ok"
	LevelPartial Level = "partial" // some consumer groups stop
	LevelStop    Level = "stop"
	LevelLoss    Level = "loss"
	LevelAssumed Level = "assumed" // the input lacks the topic
)

// Cell is what the failures of a column do to the topics of a row.
type Cell struct {
	Level Level
	// Lines say what happens, and Culprits names the subjects of the Causes.
	Lines    []string
	Culprits string
	Causes   []Cause
	Link     string
}

// column is failures of one type. They are merged if their outcomes differ.
type column struct {
	failures []int
	merged   bool
}

// tabulator words one result.
type tabulator struct {
	*Result
	say    Say
	lesson string
}

// Table words the result. Its links are fragments that open a lesson with a running clock.
func (r *Result) Table(say Say, lesson string) Table {
	t := tabulator{r, withoutMarkup(say), lesson}
	whole := wholeLayout(r.Layout).layout()
	table := Table{Scope: t.scope(), Notes: t.notes(), Assumptions: t.assumptions(),
		Link: r.sandboxLink(lesson, whole), Reduced: t.reduced(whole), LeftOut: t.configsLeftOut()}
	t.judge(&table)
	for _, c := range t.columns {
		table.Columns = append(table.Columns, t.heading(c))
	}
	told := map[[2]string]bool{}
	for i := range t.rows {
		row := t.row(i)
		for _, cell := range row.Cells {
			for _, cause := range cell.Causes {
				if key := [2]string{cause.Subject, cause.Cure}; !told[key] {
					told[key], row.Causes = true, append(row.Causes, cause)
				}
			}
		}
		table.Rows = append(table.Rows, row)
	}
	return table
}

func indexes(count int) []int {
	list := make([]int, count)
	for i := range list {
		list[i] = i
	}
	return list
}

func (r *Result) foldColumns() (columns []column) {
	given := r.Layout.givenTopics()
	outcomes := func(failure int) string {
		key := make([]byte, len(given))
		for i, topic := range given {
			key[i] = byte(r.Outcomes[topic][failure] &^ ConsumersStall)
		}
		if r.Failures[failure].NoQuorum {
			key = append(key, 1)
		}
		return string(key)
	}
	typeOf := func(failure int) FailureType { return r.Failures[failure].Type }
	for _, failures := range groupBy(indexes(len(r.Failures)), typeOf) {
		switch groups := groupBy(failures, outcomes); {
		case failures[0] == 0 && strings.Trim(outcomes(0), "\x00") == "":
			// Nothing is wrong before a failure.
		case typeOf(failures[0]) == ZoneLoss && len(groups) > 1 && r.zonesAreBrokers():
			// They would repeat the columns of the brokers.
		case len(groups) > columnsMax:
			columns = append(columns, column{failures, true})
		default:
			for _, group := range groups {
				columns = append(columns, column{failures: group})
			}
		}
	}
	return columns
}

// zonesAreBrokers reports whether each broker is alone in its zone, with no controller beside it.
func (r *Result) zonesAreBrokers() bool {
	names, _ := r.Layout.racks()
	return r.Layout.hasRacks() && len(names) == len(r.Layout.Brokers) &&
		!slices.ContainsFunc(r.Layout.Controllers, func(c Controller) bool {
			return c.Rack != "" && !r.Layout.isBroker(c.ID)
		})
}

func (r *Result) union(topics, failures []int) (outcome Outcome) {
	for _, topic := range topics {
		for _, f := range failures {
			outcome |= r.Outcomes[topic][f]
		}
	}
	return outcome
}

// foldRows groups the topics. The worst come first, and the coordinators' topics last.
func (r *Result) foldRows() [][]int {
	cells := make([]string, len(r.Outcomes))
	for topic := range cells {
		for _, c := range r.columns {
			cells[topic] += string(rune(r.union([]int{topic}, c.failures)))
		}
	}
	internal := func(topic int) string {
		if r.Layout.Topics[topic].coordinated() {
			return r.Layout.Topics[topic].Name
		}
		return ""
	}
	type key struct {
		internal, cells                 string
		factor, minISR                  int
		unclean, assumedMinISR, partial bool
	}
	rows := groupBy(indexes(len(cells)), func(topic int) key {
		t := &r.Layout.Topics[topic]
		return key{internal: internal(topic), cells: cells[topic], factor: t.ReplicationFactor(),
			minISR: t.MinISR, unclean: t.Unclean, assumedMinISR: t.AssumedMinISR,
			partial: t.Partial}
	})
	slices.SortStableFunc(rows, func(a, b []int) int {
		return cmp.Or(cmp.Compare(internal(a[0]), internal(b[0])),
			cmp.Compare(slices.Max([]byte(cells[b[0]])), slices.Max([]byte(cells[a[0]]))),
			cmp.Compare(cells[b[0]], cells[a[0]]))
	})
	return rows
}

func (t tabulator) row(index int) Row {
	const named = 2
	topics := t.rows[index]
	row := Row{Configs: t.configs(topics[0])}
	var names []string
	for _, topic := range topics {
		names = append(names, t.Layout.Topics[topic].Name)
	}
	row.Title = strings.Join(names, ", ")
	if len(names) > named {
		row.Title = t.say("layout.more-topics", "first", names[0], "n", len(names)-1)
	}
	for i, topic := range topics {
		row.Topics = append(row.Topics, names[i]+t.weakBrokers(topic))
	}
	if strings.Join(row.Topics, ", ") == row.Title {
		row.Topics = nil
	}
	for i, c := range t.columns {
		row.Cells = append(row.Cells, t.cell(topics, c, t.faults[index][i]))
	}
	return row
}

// weakBrokers names the brokers that a merged column hides for one topic.
func (t tabulator) weakBrokers(topic int) string {
	for _, c := range t.columns {
		harmful := t.causing([]int{topic}, c, ^SomeGroupsStop)
		if c.merged && t.Failures[c.failures[0]].Type == BrokerLoss && len(harmful) > 0 {
			return " (" + t.failureNames(harmful) + ")"
		}
	}
	return ""
}

// causing lists the failures of a column that have one of some effects on one of some topics.
func (t tabulator) causing(topics []int, c column, effects Outcome) []int {
	return slices.DeleteFunc(slices.Clone(c.failures), func(f int) bool {
		return t.union(topics, []int{f})&effects == 0
	})
}

// effect is a part of an outcome, with its texts for a cell and for the verdict.
type effect struct {
	Outcome
	level         Level
	cell, verdict string
}

var effects = []effect{
	{WritesStop, LevelStop, "layout.cell-writes", "layout.verdict-writes"},
	{ConsumersStop, LevelStop, "layout.cell-consumers", "layout.verdict-consumers"},
	{ConsumersStall, LevelPartial, "layout.cell-stall", ""},
	{SomeGroupsStop, LevelPartial, "layout.cell-groups", "layout.verdict-groups"},
	{RecordsLost, LevelLoss, "layout.cell-loss", "layout.verdict-loss"},
}

func (t tabulator) cell(topics []int, c column, faults cellFaults) Cell {
	cell, outcome := Cell{Level: LevelOK}, t.union(topics, c.failures)
	if outcome == 0 {
		cell.Lines = []string{t.say("layout.cell-ok")}
	}
	present := slices.DeleteFunc(slices.Clone(effects), func(e effect) bool {
		return outcome&e.Outcome == 0
	})
	causes := func(e effect) string {
		if e.Outcome == ConsumersStall { // it is listed with the stopped writes that it follows
			e.Outcome = WritesStop
		}
		return t.share(t.causing(topics, c, e.Outcome), c)
	}
	for _, group := range groupBy(present, causes) {
		for _, e := range group {
			cell.Lines = append(cell.Lines, t.say(e.cell))
		}
		if c.merged && (len(group) < len(present) || causes(group[0]) != t.share(c.failures, c)) {
			cell.Lines = append(cell.Lines, "("+causes(group[0])+")")
		}
	}
	if outcome != 0 {
		cell.Level = slices.MaxFunc(present, func(a, b effect) int {
			return cmp.Compare(a.Outcome, b.Outcome)
		}).level
	}
	topic := topics[0]
	if t.Layout.Topics[topic].Assumed && outcome == 0 { // the real topic may well fail
		cell.Level, cell.Lines = LevelAssumed, []string{t.say("layout.cell-unknown")}
	} else if t.Layout.Topics[topic].Assumed {
		cell.Level, cell.Lines = LevelAssumed, append(cell.Lines, t.say("layout.cell-assumed"))
	}
	cell.Causes = t.causes(faults)
	var subjects []string
	for _, cause := range cell.Causes {
		subjects = append(subjects, cause.Subject)
	}
	cell.Culprits = strings.Join(subjects, ", ")
	first, failure := t.cellScene(topic, c, faults)
	cell.Link = t.failureLink(t.lesson, first, failure)
	return cell
}

// cellScene chooses the partition and the failure that a cell opens: those that it names, or else
// the worst.
func (r *Result) cellScene(topic int, c column, faults cellFaults) (partitionRef, int) {
	failure := slices.MaxFunc(c.failures, func(a, b int) int {
		return cmp.Compare(r.Outcomes[topic][a], r.Outcomes[topic][b])
	})
	if faults.quorum == nil && len(faults.partitions) > 0 && faults.partitions[0].topic == topic {
		own := faults.partitions[0]
		return own.partitionRef, cmp.Or(own.failure, failure)
	}
	return r.worstPartition(topic, failure), failure
}
