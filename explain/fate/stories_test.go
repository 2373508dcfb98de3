package fate_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/explain/fate"
	"highwater/sim/trace"
	_ "highwater/tests/support/lessgc"
)

// phrases stand for commands, or for settings, in the stories.
var phrases = strings.NewReplacer(
	"ONE_BROKER", "cluster; topic t; producer p",
	"TWO_BROKERS", "cluster brokers=2; topic t assignment=(b1:b2)",
	"TWO_CLUSTERS", "cluster mirror.version=1; cluster mirror.version=1",
	"MIRROR", "mirror m start from=1 on=2 topics=(t)",
	"MAKER", "mirrormaker m from=1 on=2 topics=(t)",
	"BEGIN_X", "producer x transactional.id=x; txn x init; txn x begin",
	"COMPACTED", "cleanup.policy=compact segment.ms=1000 min.cleanable.dirty.ratio=0.001",
	"TIERED", "cluster remote.log.storage.system.enable=true; topic t remote.storage.enable=true "+
		"local.retention.ms=1000 segment.ms=1000",
	"EARLIEST", "auto.offset.reset=earliest",
	"KIP_848", "group.protocol=consumer",
	"NOT_IDEMPOTENT", "enable.idempotence=false request.timeout.ms=2000",
)

// tableOf plays a story. The table begins at the command after ">>", or else at the first.
func tableOf(t *testing.T, story string) *fate.Table {
	p, first := trace.NewPlayer(trace.Empty(trace.Journal{}), 0), 1
	for text := range strings.SplitSeq(phrases.Replace(story), ";") {
		command, isFirst := strings.CutPrefix(strings.Join(strings.Fields(text), " "), ">> ")
		if isFirst {
			first = p.Len() + 1
		}
		require.NoError(t, p.Do(command, trace.StepsMax), command)
	}
	return fate.Read(p.Timeline(), first, p.Len(), nil)
}

// TestStories plays the histories in testdata/stories, each of which stands under its rule.
//
//	table     prints the sections and the notes
//	compare   prints how "BEGINNING either ONE or OTHER" differs between its two endings
func TestStories(t *testing.T) {
	datadriven.Walk(t, "testdata/stories", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			if d.Cmd == "compare" {
				return comparison(t, strings.Join(strings.Fields(d.Input), " "))
			}
			require.Equal(t, "table", d.Cmd)
			p := printer{Table: tableOf(t, d.Input)}
			p.printSections()
			p.printErrors()
			p.printNotes()
			return p.out.String()
		})
	})
}

// comparison leaves out the records and the consumer that are named "ignored".
func comparison(t *testing.T, story string) string {
	beginning, endings, _ := strings.Cut(story, "either ")
	one, other, _ := strings.Cut(endings, "; or ")
	p, original := printer{Table: tableOf(t, beginning+one)}, tableOf(t, beginning+other)
	differing, _ := p.Compare(original, fate.Scope{
		HasRow:    func(_ *fate.Table, row *fate.Row) bool { return row.Key != "ignored" },
		HasReader: func(t *fate.Table, id api.NodeID) bool { return t.World.Name(id) != "ignored" },
	})
	for _, row := range differing {
		for _, d := range row.Differences {
			is, was := fmt.Sprint(d.Is), fmt.Sprint(d.Was)
			if d.Aspect == fate.Answered {
				is, was = answer(d.Answer), answer(d.OtherAnswer)
			}
			p.line(row.Record.Text(), d.Aspect, when(d.Place.Cluster > 0, p.place(d.Place)),
				when(d.Broker != 0, d.Broker), d.Reader, is, "instead of", was)
		}
	}
	return p.out.String()
}
