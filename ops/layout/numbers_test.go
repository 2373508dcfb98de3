package layout

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/link"
	"highwater/text/i18n"
	"highwater/text/packed"
	"highwater/viz/app"
)

// payments has 40 partitions on four brokers from first on. Partition 37 lacks the last broker.
func payments(first int) string {
	text := "Topic: payments\tPartitionCount: 40\tConfigs: min.insync.replicas=2\n"
	for n := range 40 {
		a, b, c := first+n%4, first+(n+1)%4, first+(n+2)%4
		isr := fmt.Sprintf("%d,%d,%d", a, b, c)
		if n == 37 {
			isr = fmt.Sprintf("%d,%d", a, b)
		}
		text += fmt.Sprintf("Topic: payments\tPartition: %d\tLeader: %d\tReplicas: %[2]d,%d,%d\t"+
			"Isr: %s\n", n, a, b, c, isr)
	}
	return text
}

// openStoppedWrites opens the first cell of payments in which writes stop.
func openStoppedWrites(t *testing.T, first int, lang i18n.Lang) *app.Session {
	table := check(t, read(t, payments(first)), "all").Table(speaker(t, i18n.EN), "sandbox")
	for _, cell := range table.Rows[0].Cells {
		if cell.Level == "stop" {
			assert.Contains(t, cell.Causes[0].Why,
				fmt.Sprint("payments-37 is already missing broker ", first+3))
			s := newSandbox(t)
			openInSandbox(t, s, cell.Link+"&lang="+string(lang))
			return s
		}
	}
	require.Fail(t, "no cell stops writes")
	return nil
}

// onScreen is what a user can read now, apart from the console and the report's link.
func onScreen(s *app.Session) string {
	status := s.Status()
	report, _, _ := strings.Cut(s.IncidentReport(""), "](<")
	texts := []string{status.Caption, status.Description, report}
	frame := s.Frame(1440, 900)
	for _, op := range frame.Ops {
		texts = append(texts, op.Text)
	}
	for _, hit := range frame.Hits {
		texts = append(texts, hit.Say)
	}
	for _, table := range s.Tables() {
		texts = append(texts, table.Title)
		for _, row := range table.Rows {
			texts = append(texts, row.Cells...)
		}
	}
	if status.Menu != nil {
		texts = append(texts, status.Menu.Title)
		for _, item := range status.Menu.Items {
			texts = append(texts, item.Label, item.Reason)
		}
	}
	return strings.Join(texts, "\n")
}

// simulatorNumber matches brokers 1 to 9, and the place that payments-37 has in the simulator.
var simulatorNumber = regexp.MustCompile(`(?i).*((brokers?|брокер[а-я]*|leader:|лидер:)\s[1-9]|` +
	`\bb[1-9]|\bP2|payments-2)\b.*`)

func TestSandboxKeepsTheNumbersOfALayout(t *testing.T) {
	for _, lang := range []i18n.Lang{i18n.EN, i18n.RU} {
		s := openStoppedWrites(t, 101, lang)
		for _, command := range []string{"pause", "wait 10s", "undo", "start b2", "cut b1 b3",
			"send app payments partition=2 count=1", "isr b4 in payments partition=2", "wait 10s",
			"menu b1", "menu partition:payments-37", "menu link:b1/b3", "add broker",
			"view replicas partition:payments-37", "view segments", "view cluster", "reopen"} {
			if command == "reopen" {
				link := s.Link()
				s = newSandbox(t)
				openInSandbox(t, s, link)
			} else {
				require.NoError(t, s.Do(command), command)
			}
			require.NoError(t, s.Do("end"))
			text := onScreen(s)
			assert.Empty(t, simulatorNumber.FindAllString(text, -1), command)
			assert.Contains(t, text, "payments-37", command)
			assert.Contains(t, text, "104", command)
		}
		assert.Contains(t, onScreen(s), "105") // the added broker
	}
}

// Brokers 0 to 3 share numbers with the simulator's, so a number renamed twice would be wrong.
func TestNumbersAreRenamedOnce(t *testing.T) {
	low, high := openStoppedWrites(t, 0, i18n.EN), openStoppedWrites(t, 700, i18n.EN)
	mentions := func(s *app.Session) []string {
		text := regexp.MustCompile(`\b70(\d)\b`).ReplaceAllString(onScreen(s), "$1")
		return regexp.MustCompile(`(?i)brokers? \d(, \d)*`).FindAllString(text, -1)
	}
	require.NotEmpty(t, mentions(low))
	assert.Equal(t, mentions(high), mentions(low))
}

func TestConsoleNamesTheSimulatorsNumbers(t *testing.T) {
	const pairs = "101 → b1, 102 → b2, 103 → b3, 104 → b4, payments-37 → partition=2"
	s := openStoppedWrites(t, 101, i18n.EN)
	require.Error(t, s.Do("kill b101"))
	assert.Contains(t, s.Status().Console.Error, pairs)
	require.NoError(t, s.Do("kafka-topics --describe"))
	assert.Contains(t, s.Status().Console.Output, pairs)
}

func TestCheckOfTheSandboxKeepsTheNumbers(t *testing.T) {
	r, err := CheckWorld(shownWorld(openStoppedWrites(t, 101, i18n.EN)))
	require.NoError(t, err)
	why := r.Table(speaker(t, i18n.EN), "sandbox").Rows[0].Cells[0].Causes[0].Why
	assert.Contains(t, why, "payments-37 is already missing brokers 102 and 104")
}

func TestOlderLinksHaveTheirBrokersBesideTheJournal(t *testing.T) {
	l, err := Form{3, 0, 1, 3, 2}.Layout()
	require.NoError(t, err)
	todays := check(t, l, "all").Table(speaker(t, i18n.EN), "sandbox").Link
	older, s := link.MustParse(todays).Without("v"), newSandbox(t)
	older = older.With("j", "a"+strings.TrimPrefix(older.Get("j"), packed.Mark))
	openInSandbox(t, s, older.With("brokers", "11,12,13").String())
	openInSandbox(t, s, s.Link())
	assert.Contains(t, onScreen(s), "Broker 13")
	for _, ids := range []string{"x", "2,1", "1,2,3,4", "1) seed=(2"} {
		assert.ErrorContains(t, s.OpenLink(older.With("brokers", ids).String()), "brokers", ids)
		assert.Contains(t, onScreen(s), "Broker 3", ids)
	}
}
