package fate_test

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/explain/fate"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// TestWholeRunsAgreeWithKafka holds a table against the lines that a real run has printed.
func TestWholeRunsAgreeWithKafka(t *testing.T) {
	files, err := filepath.Glob("testdata/runs/*.txt")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			commands, printed, _ := strings.Cut(string(text), "\n----\n")
			tl := playRun(t, strings.Split(commands, "\n")[1:])
			r := realRun{T: t, Table: fate.Read(tl, 1, tl.Len(), nil), printed: printed}
			r.checkAnswers()
			r.checkPolls()
			r.checkLogs()
			r.checkCounts(tl)
		})
	}
}

// On Kafka 4.2.0, a classic consumer waited 140 s for a pending offset without an exception, while
// poll threw every minute in a KIP-848 consumer beside it.
func TestOnlyAKIP848ConsumerGivesUpOnAPendingOffset(t *testing.T) {
	for protocol, throws := range map[string]bool{"classic": false, "consumer": true} {
		tl := playRun(t, []string{"cluster brokers=1", "topic in", "producer src",
			"produce src in records=(a=1)",
			"producer job transactional.id=job transaction.timeout.ms=135000", "txn job init",
			"consumer worker in group.id=worker auto.offset.reset=earliest " +
				"enable.auto.commit=false group.protocol=" + protocol,
			"wait 5s", "txn job begin", "txn job offsets of=worker", "crash job",
			"close worker", "restart worker", "wait 160s"})
		failed := failedCallsIn(fate.Read(tl, 1, tl.Len(), nil))
		assert.Equal(t, throws, slices.Contains(failed, "calls threw: TimeoutException"), protocol)
	}
}

// playRun plays commands, or the line "whatif LESSON SCENE BRANCH".
func playRun(t *testing.T, lines []string) *trace.Timeline {
	if words := strings.Fields(lines[0]); words[0] == "whatif" {
		return playBranch(t, words[1], words[2], words[3])
	}
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for _, command := range lines {
		require.NoError(t, p.Do(command, trace.StepsMax), command)
	}
	return p.Timeline()
}

func playBranch(t *testing.T, id, scene, name string) *trace.Timeline {
	text, err := fs.ReadFile(assets.Lessons(), id+".lesson")
	require.NoError(t, err)
	l, err := lesson.Parse(id, text)
	require.NoError(t, err)
	run, err := l.Play("", nil)
	require.NoError(t, err)
	branches, err := run.WhatIfs(scene)
	require.NoError(t, err)
	i := slices.IndexFunc(branches, func(w lesson.WhatIf) bool { return w.Name == name })
	require.GreaterOrEqual(t, i, 0, name)
	tl, _, err := run.Try(&branches[i])
	require.NoError(t, err)
	return tl
}

// realRun is a table with what Kafka has printed for the same history.
type realRun struct {
	*testing.T
	*fate.Table
	printed string
}

// find lists the groups of each printed line that matches, except for those of a probe.
func (r realRun) find(pattern string) (matches [][]string) {
	afterTime := regexp.MustCompile(`(?m)^ *[\d.]+ ` + pattern)
	for _, m := range afterTime.FindAllStringSubmatch(r.printed, -1) {
		if !strings.Contains(m[0], "probe=") {
			matches = append(matches, m[1:])
		}
	}
	return matches
}

// printedName is a record as the real run has printed it.
func printedName(row *fate.Row) string {
	const longFrom = 100
	switch {
	case row.LacksKey:
		return "null=" + row.Value
	case len(row.Value) >= longFrom:
		return fmt.Sprintf("%s=(%d B)", row.Key, len(row.Value))
	}
	return row.Text()
}

func (r realRun) checkAnswers() {
	var want, got []string
	for _, m := range r.find(`(\w+=.+?) (OK @\d+|ERROR \w+)`) {
		want = append(want, m[0]+" "+m[1])
	}
	for _, row := range r.Rows {
		switch answer := row.Answer; {
		case row.Marker != "":
		case answer.Told == fate.OK:
			got = append(got, fmt.Sprintf("%s OK @%d", printedName(row), row.Offset))
		default:
			got = append(got, printedName(row)+" ERROR "+
				eventview.Exception(answer.Code, answer.Why))
		}
	}
	require.NotEmpty(r, want)
	assert.ElementsMatch(r, want, got)
	var thrown []string
	if r.find(`\w+ poll THROWS (TimeoutException)`) != nil {
		thrown = []string{"calls threw: TimeoutException"}
	}
	assert.Equal(r, thrown, failedCallsIn(r.Table))
}

// checkPolls compares what the consumers got. Those of the command consume are called audit.
func (r realRun) checkPolls() {
	var want, got []string
	for _, m := range r.find(`(\w+) got (\S+)@(\d+):(\d+)`) {
		want = append(want, strings.Join(m, " "))
	}
	for _, m := range r.find(`consume [^.\s]+ \[(.*)\]`) {
		for record := range strings.SplitSeq(m[0], ", ") {
			want = append(want, "audit "+strings.Replace(record, "@", " 0 ", 1))
		}
	}
	for _, s := range r.Sections(nil) {
		for _, reader := range s.Readers {
			for _, row := range slices.Concat(s.Lines...) {
				read := fmt.Sprintf("%s %s %d %d", r.World.Name(reader.Client), printedName(row),
					s.Partition, row.Offset)
				got = append(got, slices.Repeat([]string{read}, reader.Times(row))...)
			}
		}
	}
	assert.ElementsMatch(r, want, got)
}

// held lists what each broker's logs have, with the records named in some way.
func (r realRun) held(name func(*fate.Row) string) map[api.NodeID][]string {
	held := map[api.NodeID][]string{}
	for _, s := range r.Sections(nil) {
		for _, l := range s.Logs {
			for _, row := range slices.Concat(s.Lines...) {
				for _, cell := range l.Cells(row) {
					for i := 0; cell.IsThere() && i < len(l.Brokers); i++ {
						id := l.Brokers[i]
						held[id] = append(held[id], fmt.Sprint(name(row), "@", cell.Offset))
					}
				}
			}
		}
	}
	return held
}

// checkLogs compares the last state of each disk, of the partition, and of MirrorMaker's copy.
func (r realRun) checkLogs() {
	disks := map[string]string{}
	for _, m := range r.find(`disk of broker (\d): \[(.*)\]`) {
		disks["b"+m[0]] = m[1]
	}
	held := r.held(func(row *fate.Row) string { return row.Key })
	for _, id := range slices.Sorted(maps.Keys(held)) {
		if len(disks) > 0 {
			assert.Equal(r, disks[id.String()], strings.Join(held[id], ", "), id)
		}
	}
	if states := r.find(`\S+ leader=(\w+) isr=\[(.*?)\]`); states != nil {
		require.Len(r, held, len(disks))
		p, last := r.World.Clusters[0].Partition(0, 0), states[len(states)-1]
		assert.Equal(r, "b"+last[0], p.Leader.String())
		assert.Len(r, p.ISR, len(strings.Split(last[1], ", ")))
	}
	for _, m := range r.find(`consume \w+\.\S+ \[(.*)\]`) {
		copied := r.held(printedName)[r.World.Clusters[1].Brokers[0].ID]
		assert.Equal(r, m[0], strings.Join(copied, ", "))
	}
}

func (r realRun) checkCounts(tl *trace.Timeline) {
	for _, m := range r.find(`topics in B: \[(.*)\]; partitions of \S+ (\d+)`) {
		var partitions []int
		for _, topic := range r.World.Clusters[1].Image().Topics {
			if topic.Exists() && !topic.Internal() && !strings.HasSuffix(topic.Name, ".internal") {
				partitions = append(partitions, len(topic.Parts))
			}
		}
		require.NotContains(r, m[0], ",")
		assert.Equal(r, "["+m[1]+"]", fmt.Sprint(partitions))
	}
	for _, m := range r.find(`batch-split-total (\d+)`) {
		splits := 0
		tl.Observe(1, tl.Len(), nil, func(h trace.Happening, _ *world.World) bool {
			for _, e := range h.Events {
				if e.Kind == event.ClientSplit {
					splits++
				}
			}
			return true
		})
		assert.Equal(r, m[0], fmt.Sprint(splits))
	}
}
