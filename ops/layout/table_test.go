package layout

import (
	"fmt"
	"io/fs"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/app"
)

func check(t testing.TB, l *Layout, acks string) *Result {
	r, err := Check(l, acks)
	require.NoError(t, err)
	return r
}

func rowText(row Row) string {
	text := row.Title
	for _, cell := range row.Cells {
		text += " | " + strings.Join(cell.Lines, ", ")
	}
	return text
}

func TestVerdicts(t *testing.T) {
	say := speaker(t, i18n.EN)
	for _, c := range []struct {
		form       Form
		acks, want string
	}{
		{Form{3, 3, 6, 3, 2}, "all", "survives the loss of any one broker or zone, and a rolling"},
		{Form{3, 3, 6, 3, 2}, "1", "any broker: acknowledged records can be lost in orders."},
		{Form{3, 0, 6, 3, 3}, "all", "any broker: writes stop in orders."},
		{Form{4, 2, 6, 3, 2}, "all", "the loss of any zone: writes stop in orders."},
	} {
		l, err := c.form.Layout()
		require.NoError(t, err)
		assert.Contains(t, check(t, l, c.acks).Table(say, "sandbox").Verdict, c.want)
	}
	_, err := Form{2, 0, 1, 3, 1}.Layout()
	assert.Contains(t, Explain(err, say), "replication factor must be from 1 to 2")
}

func TestTableStartsFromThePastedISR(t *testing.T) {
	table := check(t, read(t, troubled), "all").Table(speaker(t, i18n.EN), "sandbox")
	assert.Contains(t, table.Verdict, "failing already")
	assert.Equal(t, "Now", table.Columns[0])
	var rows []string
	for _, row := range table.Rows[:3] {
		rows = append(rows, row.Title+": "+strings.Join(row.Cells[0].Lines, ", "))
	}
	assert.Equal(t, []string{"offline: Writes stop, Consumers stop", "thin: Writes stop",
		"moving: Survives"}, rows)
	assert.Equal(t, "3 replicas, min.insync.replicas=1 (assumed), listed partitions only",
		table.Rows[2].Configs)
}

// described is the output for 30 brokers in 3 racks, with 10 partitions in each topic. Most topics
// are safe, and a few replicas lag.
func described(partitions int) string {
	random := rand.New(rand.NewPCG(5, 6))
	var b strings.Builder
	for id := range 30 {
		fmt.Fprintf(&b, "%d=eu-%c\n", 1001+id, 'a'+id%3)
	}
	for topic := range partitions / 10 {
		factor, minISR := 3, 2
		if topic%10 == 0 {
			factor, minISR = 1+random.IntN(4), 1+random.IntN(2)
		}
		fmt.Fprintf(&b, "Topic: topic-%d\tPartitionCount: 10\tReplicationFactor: %d\t"+
			"Configs: min.insync.replicas=%d\n", topic, factor, minISR)
		for n := range 10 {
			var replicas []string
			for first, i := random.IntN(30), 0; i < factor; i++ {
				replicas = append(replicas, fmt.Sprint(1001+(first+7*i)%30))
			}
			isr := replicas
			if factor > minISR && random.IntN(200) == 0 {
				isr = replicas[:factor-1]
			}
			fmt.Fprintf(&b, "\tTopic: topic-%d\tPartition: %d\tLeader: %s\tReplicas: %s\tIsr: %s\n",
				topic, n, replicas[0], strings.Join(replicas, ","), strings.Join(isr, ","))
		}
	}
	return b.String()
}

func TestLargeLayoutFoldsIntoASmallTable(t *testing.T) {
	table := check(t, read(t, described(5000)), "all").Table(speaker(t, i18n.EN), "sandbox")
	assert.LessOrEqual(t, len(table.Columns), 5)
	assert.Less(t, len(table.Rows), 20)
	assert.Contains(t, rowText(table.Rows[0]), "Records can be lost")
	assert.Regexp(t, `^topic-\d+ \(broker 10\d\d`, table.Rows[0].Topics[0])
	assert.Contains(t, table.Reduced, "of 5000 partitions, on 7 of 30 brokers")
	assert.Contains(t, openInSandbox(t, newSandbox(t), table.Link).Caption,
		"of its 5000 partitions")
}

func newSandbox(t *testing.T) *app.Session {
	text, err := fs.ReadFile(assets.Lessons(), "sandbox.lesson")
	require.NoError(t, err)
	s, err := app.New(app.Options{Texts: assets.Texts, Chrome: app.Canvas,
		Lessons: []app.Source{{Name: "sandbox.lesson", Text: string(text)}}})
	require.NoError(t, err)
	return s
}

func openInSandbox(t *testing.T, s *app.Session, link string) app.Status {
	require.NoError(t, s.OpenLink(link))
	return s.Status()
}

func shownWorld(s *app.Session) *world.World { return s.History().Timeline.World(s.Status().Step) }

func TestSandboxsOwnCluster(t *testing.T) {
	s := newSandbox(t)
	r, err := CheckWorld(shownWorld(s))
	require.NoError(t, err)
	assert.Equal(t, Survives, r.Table(speaker(t, i18n.EN), "sandbox").Judgement)
	for _, command := range []string{"alter orders min.insync.replicas=2", "kill b2"} {
		require.NoError(t, s.Do(command))
	}
	r, err = CheckWorld(shownWorld(s))
	require.NoError(t, err)
	table := r.Table(speaker(t, i18n.EN), "sandbox")
	assert.Equal(t, []string{"Loss of broker 1 or 3", "Loss of broker 2", "Rolling restart"},
		table.Columns)
	assert.Equal(t, "orders | Writes stop, Consumers can stall | Survives | "+
		"Writes stop, Consumers can stall", rowText(table.Rows[0]))

	require.NoError(t, s.Do("quorum down"))
	r, err = CheckWorld(shownWorld(s))
	require.NoError(t, err)
	assert.Contains(t, r.Table(speaker(t, i18n.EN), "sandbox").Verdict,
		"failing already: the controllers lose their quorum")
}

// BenchmarkCheck reads, checks and tabulates 30 brokers in 3 racks, with 10 partitions to a topic.
// About 60 distinct cases are simulated whatever the size, and the rest is linear.
func BenchmarkCheck(b *testing.B) {
	for _, partitions := range []int{5000, 50_000, partitionsMax} {
		b.Run(fmt.Sprint(partitions), func(b *testing.B) {
			text, say := described(partitions), speaker(b, i18n.EN)
			for b.Loop() {
				check(b, read(b, text), "all").Table(say, "sandbox")
			}
		})
	}
}
