package fate_test

import (
	"cmp"
	"flag"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var generated = flag.String("generated", "testdata/generated",
	"the directory of generated histories and their recordings")

// tests/record/README.md describes the generator and the recordings.
func TestGeneratedHistoriesAgreeWithKafka(t *testing.T) {
	files, err := filepath.Glob(filepath.Join(*generated, "*.history"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		name := strings.TrimSuffix(file, ".history")
		t.Run(filepath.Base(name), func(t *testing.T) {
			commands := withoutComments(t, file)
			assert.Equal(t, byGroup(t, commands, withoutComments(t, name+".recorded")),
				byGroup(t, commands, asRecorded(t, commands)))
		})
	}
}

var (
	memberLine = regexp.MustCompile(`(?m)^consumer (\S+) \S+ group=(\S+)`)

	// Kafka places the partitions that are added to a topic at random.
	laterLeaders = regexp.MustCompile(`( leaders: \S+).*`)
)

// byGroup adds up what the members of each group got, since in Kafka their random IDs decide who
// has which partition. It sorts the lines, because members throw in any order.
func byGroup(t *testing.T, commands, recorded []string) (lines []string) {
	groups := map[string]string{}
	for _, match := range memberLine.FindAllStringSubmatch(strings.Join(commands, "\n"), -1) {
		groups[match[1]] = match[2]
	}
	got := map[string]int{}
	for _, line := range recorded {
		member, records, isGot := strings.Cut(line, " got:")
		if !isGot {
			lines = append(lines, laterLeaders.ReplaceAllString(line, "$1"))
		}
		for record := range strings.FieldsSeq(records) {
			key, times, _ := strings.Cut(record, "*")
			n, err := strconv.Atoi(cmp.Or(times, "1"))
			require.NoError(t, err, line)
			got[groups[member]+" got: "+key] += n
		}
	}
	for record, times := range got {
		lines = append(lines, fmt.Sprintf("%s*%d", record, times))
	}
	slices.Sort(lines)
	return lines
}
