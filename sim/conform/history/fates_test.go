package history

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/event"
	"highwater/explain/fate"
	"highwater/sim/observe"
	"highwater/sim/world"
)

// watch returns the function that gives the table of all that a player has done so far.
func watch(p *player) func() *fate.Table {
	var happenings []observe.Happening
	var worlds []*world.World
	start := p.world().Clone()
	o := &observe.Observer{World: p.world(), Before: func(observe.Happening, *world.World) {},
		After: func(h observe.Happening, w *world.World) {
			if len(h.Events) > 0 {
				happenings, worlds = append(happenings, h), append(worlds, w.Clone())
			}
		}}
	p.run.Observer = o
	o.BeginStep(1, event.Cause{}, false)
	o.Resume()
	return func() *fate.Table {
		o.EndStep()
		o.Resume()
		end := p.world().Clone()
		ledger := fate.NewLedger(fate.NewWalker(end), start)
		for i := range happenings {
			ledger.Note(&happenings[i], worlds[i])
		}
		return ledger.Close(end)
	}
}

// cellsIn lists the records that a broker has in some states, as a dump has them: 4:Z=1.
func cellsIn(table *fate.Table, partition, broker string, states ...fate.State) (list []string) {
	for _, s := range table.Sections(nil) {
		for _, l := range s.Logs {
			isOwn := table.World.PartName(l.Topic, l.Partition) == partition &&
				strings.Contains(fmt.Sprint(l.Brokers), broker)
			for _, row := range slices.Concat(s.Lines...) {
				for _, c := range l.Cells(row) {
					if isOwn && slices.Contains(states, c.State) {
						list = append(list, fmt.Sprint(c.Offset, ":", row.Text()))
					}
				}
			}
		}
	}
	return list
}

var (
	dumpedPartition = regexp.MustCompile(`^part (\S+) leader=(\S+)`)
	dumpedReading   = regexp.MustCompile(`^(b\d) sees read_(un)?committed ?(.*)`)
	dumpedRecord    = regexp.MustCompile(`^(b\d) rec (\d+) \S+ (\S+=\S*)$`)
)

// checkDump compares a table with each broker's files and reads, and notes what the files had.
func checkDump(t *testing.T, table *fate.Table, dump File, had map[[3]string]bool) (compared int) {
	var partition, leader string
	for _, text := range strings.Split(dump.Text, "\n") {
		if m := dumpedPartition.FindStringSubmatch(text); m != nil {
			partition, leader = m[1], "b"+m[2]
		}
		if partition == "" || strings.HasPrefix(partition, "__") {
			continue
		}
		if m := dumpedRecord.FindStringSubmatch(text); m != nil {
			had[[3]string{partition, m[1], m[2] + ":" + m[3]}] = true
			assert.Contains(t, cellsIn(table, partition, m[1], fate.Readable, fate.Aborted,
				fate.Undecided, fate.Uncommitted), m[2]+":"+m[3], dump.Name)
		}
		if m := dumpedReading.FindStringSubmatch(text); m != nil {
			states := []fate.State{fate.Readable}
			compared++
			if m[2] != "" {
				states = append(states, fate.Aborted, fate.Undecided)
			}
			cells := cellsIn(table, partition, m[1], states...)
			assert.Subset(t, cells, strings.Fields(m[3]), dump.Name)
			if m[1] == leader {
				// A follower may have yet to learn of a commit, which the table shows.
				assert.Len(t, cells, len(strings.Fields(m[3])), "%s: %s", dump.Name, text)
			}
		}
	}
	return compared
}

func TestTheTableOfFatesHasWhatKafkaHad(t *testing.T) {
	for _, name := range strings.Fields("A1-* A2-* A3-* A4-* A6-* A7-* B1-*2 B2-* B4-* B6-*2 " +
		"C1-* C3-*2 C4-*2 C5-*2 D2-* D5-*") {
		t.Run(name, func(t *testing.T) {
			runs, err := filepath.Glob(testdata + "cluster/" + name + "/run1")
			require.NoError(t, err)
			h := load(t, runs[0])
			p, err := begin(h)
			require.NoError(t, err)
			tableNow, had, compared := watch(p), map[[3]string]bool{}, 0
			for _, step := range h.inTurn() {
				require.NoError(t, p.step(&step))
				for _, result := range slices.Backward(step.Results) {
					i := slices.IndexFunc(h.Files,
						func(f File) bool { return result.Text == "dump "+f.Name })
					if i < 0 {
						break // the earlier dumps are of another moment
					}
					compared += checkDump(t, tableNow(), h.Files[i], had)
				}
			}
			assert.Positive(t, compared)
			table := tableNow()
			for record := range had {
				assert.Contains(t, cellsIn(table, record[0], record[1], fate.Readable, fate.Aborted,
					fate.Undecided, fate.Uncommitted, fate.Removed), record[2], "it has had it")
			}
		})
	}
}
