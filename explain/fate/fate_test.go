package fate_test

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/explain/fate"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// play runs commands, with semicolons between them.
func play(t testing.TB, commands string) (*trace.Timeline, *fate.Table) {
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for command := range strings.SplitSeq(commands, ";") {
		require.NoError(t, p.Do(strings.TrimSpace(command), trace.StepsMax), command)
	}
	return p.Timeline(), fate.Read(p.Timeline(), 1, p.Len(), nil)
}

func TestARunNeverHidesAnotherFate(t *testing.T) {
	_, table := play(t, "cluster brokers=3; topic t replicas=3; "+
		"producer p enable.idempotence=false; produce p t count=20; drop-response p; "+
		"produce p t count=1; produce p t count=30")
	section := table.Sections(nil)[0]
	var lengths []int
	for _, line := range section.Lines {
		lengths = append(lengths, len(line))
	}
	assert.Equal(t, []int{20, 1, 30}, lengths)
	assert.Equal(t, []string{"duplicated"}, section.Lines[1][0].Harms)
	assert.Len(t, section.Logs, 1, "the followers only have yet to learn the high watermark")
}

func TestAnEqualRecordOfAnotherTopicIsAnotherRow(t *testing.T) {
	_, table := play(t, "cluster brokers=3; topic orders assignment=(b1:b2); "+
		"topic audit assignment=(b3); producer p acks=1; cut b1 b2; send p orders records=(a=1); "+
		"send p audit records=(a=1); wait 1s; kill b1; wait 20s; heal b1 b2; start b1; wait 20s")
	lost, kept, sections := table.Rows[0], table.Rows[1], table.Sections(nil)
	assert.Equal(t, []string{"lost"}, lost.Harms)
	assert.Empty(t, sections[0].Holders(lost))
	assert.Empty(t, kept.Harms)
	assert.Equal(t, "@p/1/1", table.Name(lost), "a=1@0 fits both")
}

func TestAnIdleProducerHasRefreshedItsMetadata(t *testing.T) {
	_, table := play(t, "cluster; topic t partitions=2; producer p; produce p t "+
		"records=(alice=1); "+
		"alter t partitions=5; wait 1h; produce p t records=(alice)")
	assert.EqualValues(t, 1, table.Rows[0].Partition.Index)
	assert.EqualValues(t, 4, table.Rows[1].Partition.Index)

	_, table = play(t, "cluster brokers=2; topic t assignment=(b1:b2); producer p acks=0; "+
		"produce p t count=1; wait 1s; stop b1; start b1; wait 1h; produce p t count=1; wait 1s")
	assert.EqualValues(t, 1, table.Rows[1].Offset)
}

var exceptions = map[errcode.Code]string{errcode.InvalidTimestamp: "InvalidTimestampException",
	errcode.InvalidRecord:   "(?i)invalid ?record",
	errcode.MessageTooLarge: "RecordTooLargeException",
	errcode.PolicyViolation: "PolicyViolationException",
	errcode.InvalidTxnState: "InvalidTxnStateException"}

// Each file has commands, and under each what a Java client got from one broker of Kafka 4.2.0.
func TestTheTableHasWhatKafkaAnswered(t *testing.T) {
	files, err := filepath.Glob("testdata/*.txt")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		var commands, answers, failures []string
		reads := map[string][]string{}
		for _, block := range regexp.MustCompile(`(?m)^\d+s > `).Split(string(text), -1)[1:] {
			command, result, _ := strings.Cut(strings.TrimSpace(block), "\n")
			commands = append(commands, command)
			switch words := strings.Fields(command); {
			case words[0] == "produce":
				answers = append(answers, strings.Split(result, "\n")...)
			case words[0] == "consume":
				reads[words[1]] = strings.Fields(result)
			case strings.Contains(result, "!!"):
				failures = append(failures, result)
			}
		}
		t.Run(file, func(t *testing.T) {
			_, table := play(t, strings.Join(commands, ";"))
			checkAnswers(t, table, answers, failures)
			assert.Equal(t, reads, readsOf(table.World, table.Sections(nil)[0]))
		})
	}
}

func checkAnswers(t *testing.T, table *fate.Table, answers, failures []string) {
	rows := slices.Concat(table.Sections(nil)[0].Lines...)
	require.Len(t, rows, len(answers))
	for i, row := range rows {
		assert.Regexp(t, cmp.Or(exceptions[row.Answer.Code], fmt.Sprint("@", row.Offset, "$")),
			answers[i])
	}
	others := slices.DeleteFunc(slices.Clone(table.Errors),
		func(e fate.Error) bool { return e.Event.Kind == event.SendDone })
	require.Len(t, others, len(failures))
	for i, e := range others {
		assert.Contains(t, failures[i], cmp.Or(exceptions[e.Event.Code], e.Event.Code.String()))
	}
}

func readsOf(w *world.World, s fate.Section) map[string][]string {
	reads := map[string][]string{}
	for _, r := range s.Readers {
		for _, row := range slices.Concat(s.Lines...) {
			reads[w.Name(r.Client)] = append(reads[w.Name(r.Client)],
				slices.Repeat([]string{fmt.Sprint(row.Text(), "@", row.Offset)}, r.Times(row))...)
		}
	}
	return reads
}

func TestOnlyALogThatATombstoneShouldReachHasMissedIt(t *testing.T) {
	const topic = "topic t cleanup.policy=compact segment.ms=1000 min.cleanable.dirty.ratio=0.01"
	_, table := play(t, "cluster brokers=3;"+topic+" replicas=3; producer p; "+
		"produce p t records=(a=1); stop b3; produce p t records=(a=2, b=1, a, c=1) every=1m; "+
		"wait 1m")
	assert.Len(t, table.Sections(nil)[0].Conflicts(), 1, "an update came before the delete")

	_, table = play(t, "cluster; cluster;"+topic+"; producer p; producer q on=2; "+
		"mirrormaker m from=1 on=2 topics=(t); produce p t records=(a=1); wait 1m; "+
		"produce q A.t records=(a, b=1) every=2s; wait 1m")
	assert.Empty(t, table.Sections(nil)[0].Conflicts(), "nothing leads from the copy to its source")
}

func TestAnAtSignIsAnOffsetOrAPartOfTheKey(t *testing.T) {
	_, table := play(t, "cluster; topic t; producer p; produce p t records=(bob@1=x, eve=y)")
	assert.Same(t, table.Rows[0], table.Find("bob@1", nil))
	assert.Same(t, table.Rows[1], table.Find("@1", nil))
	assert.Nil(t, table.Find("@-5", nil))
}

func TestACopyHasAKeyBackOnceItHasPassedTheRemovedTombstone(t *testing.T) {
	const deleted = "cluster; cluster; topic t cleanup.policy=compact segment.ms=1000 " +
		"delete.retention.ms=60000 min.cleanable.dirty.ratio=0.01; producer p; " +
		"mirrormaker m from=1 on=2 topics=(t); produce p t records=(a=1); wait 1m; close m; " +
		"produce p t records=(a); wait 2s; produce p t records=(b=1); wait 30s"
	const expired = "; wait 2m; produce p t records=(c=1); wait 2m"
	const again = "; restart m; wait 1m; produce p t records=(d=1); wait 1m"
	for ending, want := range map[string]struct{ conflicts, resurrected int }{
		"":              {conflicts: 1},
		again:           {},
		expired:         {conflicts: 1},
		expired + again: {resurrected: 1},
		"; produce p t records=(a=2)" + expired + again: {},
	} {
		_, table := play(t, deleted+ending)
		assert.Len(t, table.Sections(nil)[0].Conflicts(), want.conflicts, ending)
		assert.EqualValues(t, want.resurrected, table.World.Outcome().Resurrected, ending)
		assert.Len(t, table.Rows[0].Harms, want.resurrected, ending)
		assert.Empty(t, table.Gaps)
	}
}

func TestReadCommittedHidesAnAbortedRecordEvenIfTheCleanerHasRemovedIt(t *testing.T) {
	const aborted = "cluster; topic t cleanup.policy=compact segment.ms=1000 " +
		"min.cleanable.dirty.ratio=0.01; producer p transactional.id=p; producer q; txn p init; " +
		"txn p begin; produce p t records=(a=1); txn p abort; wait 2s; " +
		"produce q t records=(b=1); wait 1m; consume c t isolation.level="
	for level, want := range map[string]fate.Bar{
		"read_committed": fate.HiddenAborted, "read_uncommitted": fate.WasRemoved} {
		_, table := play(t, aborted+level)
		section := table.Sections(nil)[0]
		assert.Equal(t, want, section.Missed(&section.Readers[0], table.Find("@0", nil)).Bar, level)
	}
}

func TestAMirrorMakerThatExitsByItselfIsAnError(t *testing.T) {
	const started = "cluster; cluster; topic t; outage begin on=2; mirrormaker m from=1 on=2; "
	_, table := play(t, started+"wait 61s")
	require.Len(t, table.Errors, 1)
	assert.Equal(t, "maker-no-target", table.Errors[0].Event.Why.Key())

	_, table = play(t, started+"crash m; wait 61s")
	assert.Empty(t, table.Errors)
}
