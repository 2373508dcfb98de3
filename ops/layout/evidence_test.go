//go:build full

package layout

import (
	"flag"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/require"

	"highwater/text/i18n"
)

var evidenceSeed = flag.Uint64("seed", 1, "the seed of the random clusters")

// lostWords choose lines that go missing together, as with grep -v.
var lostWords = []string{"__consumer_offsets", "pay", "Follower", "CurrentVoters", "id: 12", "13 ",
	"14 ", "15 "}

// damage removes or garbles one line, or removes several. It does not change digits: that would be
// the true output of another cluster.
func damage(random *rand.Rand, lines []string) []string {
	if len(lines) == 0 {
		return nil
	}
	i := random.IntN(len(lines))
	line := lines[i]
	at := random.IntN(len(line) + 1)
	for at < len(line) && unicode.IsDigit(rune(line[at])) {
		at++
	}
	switch random.IntN(16) {
	case 0:
		return slices.Delete(lines, i, min(len(lines), i+1+random.IntN(8)))
	case 1, 2:
		lines[i] = line[:at]
	case 3:
		lines[i] = line[at:]
	case 4:
		return slices.Replace(lines, i, i+1, line[:at], line[at:])
	case 5:
		joined := lines[i:min(len(lines), i+2)]
		return slices.Replace(lines, i, i+len(joined), strings.Join(joined, " "))
	case 6:
		lines[i] = line[:at] + "[2026-01-01 10:00:00,000] WARN Connection to node 11 failed"
	case 7:
		lines[i] = strings.Replace(line, "-> (", "-> ERROR: a.b.DisconnectException", 1)
	case 8, 9:
		return slices.Delete(lines, i, i+1)
	default:
		word := lostWords[random.IntN(len(lostWords))]
		return slices.DeleteFunc(lines, func(line string) bool {
			return strings.Contains(line, word)
		})
	}
	return lines
}

// paste prints a cluster with a random choice of tools, and damages the output.
func paste(random *rand.Rand, c *wholeCluster) (text string, fromKcat bool) {
	p := &printer{wholeCluster: c}
	topics := random.IntN(8)
	if topics == 0 {
		p.kcat()
	} else {
		p.describe(topics == 1)
	}
	nothing := func() {}
	[]func(){p.apiVersions, p.brokerEndpoints, nothing}[random.IntN(3)]()
	[]func(){p.quorum, p.quorum, p.quorum, p.controllerEndpoints, nothing}[random.IntN(5)]()
	for range 1 + random.IntN(2) {
		p.lines = damage(random, p.lines)
	}
	for _, line := range p.typedRacks() {
		if random.IntN(6) > 0 {
			p.add("%s", line)
		}
	}
	return strings.Join(p.lines, "\n"), topics == 0
}

// judgeText returns a table with only the verdict, or nil if the text is refused.
func judgeText(t *testing.T, text string, minISR int, simulated map[kind]Outcome, say Say) *Table {
	l, err := Read(minISR, File{Data: []byte(text)})
	if err != nil {
		require.IsType(t, &Error{}, err)
		return nil
	}
	r, err := simulateFailures(l, "all", simulated)
	require.NoError(t, err)
	words := tabulator{Result: r, say: withoutMarkup(say)}
	table := &Table{Assumptions: words.assumptions()}
	words.judge(table)
	return table
}

// With everything given, the verdict is unconditional and right in both directions.
func TestWholeOutputSettlesTheVerdict(t *testing.T) {
	random, say := rand.New(rand.NewPCG(*evidenceSeed, 1)), speaker(t, i18n.EN)
	simulated := map[kind]Outcome{}
	for range 500 {
		p := &printer{wholeCluster: generateCluster(random)}
		p.describe(false)
		p.apiVersions()
		p.quorum()
		text := strings.Join(append(p.lines, p.typedRacks()...), "\n")
		table := judgeText(t, text, UnknownMinISR, simulated, say)
		require.NotNil(t, table, text)
		require.Equal(t, map[bool]Judgement{true: Survives, false: Fails}[p.survives(true)],
			table.Judgement, "%s\n%s", table.Verdict, text)
	}
}
