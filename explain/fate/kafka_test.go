package fate_test

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/explain/fate"
	"highwater/sim/trace"
)

// TestTablesAndErrorsAgreeWithKafka has no -rewrite, because only Kafka may change its answers.
func TestTablesAndErrorsAgreeWithKafka(t *testing.T) {
	text, err := os.ReadFile("testdata/outcomes/kafka-4.2.0.txt")
	require.NoError(t, err)
	cases := strings.Split(strings.TrimSpace(string(text)), "\n\n")[1:]
	require.NotEmpty(t, cases)
	for _, c := range cases {
		rule, rest, _ := strings.Cut(c, "\nhistory\n")
		commands, want, isWhole := strings.Cut(rest, "\n----\n")
		require.True(t, isWhole, c)
		tl, table := play(t, strings.ReplaceAll(commands, "\n", ";"))
		got := slices.Concat(answersIn(table), failedCallsIn(table), readsIn(table),
			positionsIn(tl))
		assert.Equal(t, want, strings.Join(got, "\n"), rule)
	}
}

func answersIn(table *fate.Table) []string {
	told := "told:"
	for _, row := range table.Rows {
		switch answer := row.Answer; {
		case row.Marker != "":
		case answer.Told == fate.OK:
			told += fmt.Sprintf(" %s@%d", row.Key, row.Offset)
		default:
			told += " " + row.Key + ":" + eventview.Exception(answer.Code, answer.Why)
		}
	}
	return []string{told}
}

func failedCallsIn(table *fate.Table) (lines []string) {
	for _, failure := range table.Errors {
		if e := failure.Event; e.Kind != event.SendDone {
			lines = append(lines, "calls threw: "+eventview.Exception(e.Code, e.Why))
		}
	}
	return lines
}

func readsIn(table *fate.Table) (lines []string) {
	got := map[string]string{}
	for _, section := range table.Sections(nil) {
		for _, column := range section.Readers {
			name := table.World.Name(column.Client)
			for _, row := range slices.Concat(section.Lines...) {
				if times := column.Times(row); times == 1 {
					got[name] += " " + row.Key
				} else if times > 1 {
					got[name] += fmt.Sprintf(" %s*%d", row.Key, times)
				}
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(got)) {
		lines = append(lines, name+" got:"+got[name])
	}
	return lines
}

// positionsIn has the members' positions. One that has left its group in the middle of a batch was
// last where that batch ended.
func positionsIn(tl *trace.Timeline) (lines []string) {
	for _, member := range tl.World(tl.Len()).Members {
		var offsets []int64
		for _, position := range member.Owned {
			offsets = append(offsets, position.Offset)
		}
		for step := tl.Len(); offsets == nil && member.Busy(); step-- {
			for _, e := range tl.Step(step).Events {
				if e.Kind == event.MemberFetched && e.Node == member.ID {
					offsets = []int64{e.To}
				}
			}
		}
		for _, offset := range offsets {
			lines = append(lines, fmt.Sprintf("%s is at: %d", member.Name, offset))
		}
	}
	return lines
}

func TestEachOfSeveralInvalidRecordsIsCalledInvalid(t *testing.T) {
	_, table := play(t, "cluster; topic t cleanup.policy=compact; producer p linger.ms=100; "+
		"produce p t records=(=1, b=2, c=3) timestamps=(0, 2h, 0)")
	assert.Equal(t, []string{"told: :InvalidRecordException b:InvalidRecordException " +
		"c:KafkaException"},
		answersIn(table))
}
