package kafkacli_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim/kafkacli"
	"highwater/sim/trace"
)

// simulation plays commands of both kinds.
type simulation struct {
	*trace.Player
	t *testing.T
}

func simulate(t *testing.T, commands ...string) simulation {
	s := simulation{trace.NewPlayer(trace.Empty(trace.Journal{}), 0), t}
	for _, text := range commands {
		s.must(text)
	}
	return s
}

// run returns a tool's plan, and whether Kafka rejected one of its commands.
func (s simulation) run(text string) (plan kafkacli.Plan, rejected bool, err error) {
	if !kafkacli.Is(text) {
		return plan, false, s.Do(text, trace.StepsMax)
	}
	c, err := kafkacli.Parse(text)
	if err == nil {
		plan, err = c.Plan(s.World())
	}
	for i := 0; i < len(plan.Commands) && err == nil && !rejected; i++ {
		before := s.Len()
		err = s.Do(plan.Commands[i], trace.StepsMax)
		rejected = err == nil && kafkacli.Rejected(s.Last(before)[0])
	}
	return plan, rejected, err
}

func (s simulation) must(text string) kafkacli.Plan {
	plan, rejected, err := s.run(text)
	require.NoError(s.t, err, text)
	require.False(s.t, rejected, text)
	return plan
}

var (
	randomID = regexp.MustCompile(`(TopicId: | )[\w-]{22}(\t| /)`)
	memberID = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)
	// Kafka places __consumer_offsets, and so the coordinator, at random.
	coordinator = regexp.MustCompile(`\S+:\d+  \(\d\) +`)
	// Kafka goes on with advice about version 5.0.
	advice = regexp.MustCompile(`(option is missing\.).*`)
)

func masked(command string, lines []string) string {
	for i, text := range lines {
		text = randomID.ReplaceAllString(strings.TrimRight(text, " "), "${1}ID$2")
		text = coordinator.ReplaceAllString(memberID.ReplaceAllString(text, "ID"), "HOST ")
		lines[i] = advice.ReplaceAllString(text, "$1")
	}
	if strings.Contains(command, "--members") { // in the order of their random IDs
		slices.Sort(lines)
	}
	return strings.TrimRight(strings.Join(lines, "\n"), "\n")
}

// The transcript was recorded by tests/record/tools/Transcript.java. Where Kafka's tool failed, the
// simulator must fail too, in its own words.
func TestOutputIsThatOfKafkasTools(t *testing.T) {
	src, err := os.ReadFile("testdata/kafka-4.2.txt")
	require.NoError(t, err)
	s, compared := simulate(t), 0
	for _, block := range strings.Split("\n"+string(src), "\n$ ")[1:] {
		command, want, _ := strings.Cut(block, "\n")
		if strings.HasPrefix(command, "consumer ") && !strings.Contains(command, "group.protocol") {
			command += " group.protocol=consumer" // as in the recorder
		}
		// The recorder has no shell.
		plan, rejected, err := s.run(strings.ReplaceAll(command, "|", `\|`))
		if strings.Contains(want, "exit status 1") || strings.Contains(want, "Error: ") {
			assert.True(t, err != nil || rejected, command)
			continue
		}
		require.NoError(t, err, command)
		require.False(t, rejected, command)
		if kafkacli.Is(command) {
			compared++
			assert.Equal(t, masked(command, strings.Split(want, "\n")),
				masked(command, plan.Output), command)
		}
	}
	require.Greater(t, compared, 65)
	t.Logf("%d outputs compared", compared)
}
