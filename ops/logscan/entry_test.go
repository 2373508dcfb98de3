package logscan

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestWhatALineAndItsExceptionMeanTogether(t *testing.T) {
	const (
		exit    = "ERROR Error processing message, terminating consumer process:\n"
		timeout = "org.apache.kafka.common.errors.TimeoutException"
		fatal   = "ERROR Fatal error during KafkaServer startup. Prepare to shutdown\n"
		exists  = "KeeperException$NodeExistsException: KeeperErrorCode = NodeExists\n"
		vague   = "ERROR Failed to construct kafka producer\n"
	)
	for _, c := range []struct {
		rule, text, lead string
		unknown          int
	}{
		{"a bare timeout is the usual exit", exit + timeout, "idle-exit", 0},
		{"trouble stays itself", exit + "ProducerFencedException", "producer-fenced", 0},
		{"a trace explains the line above it", "ERROR No sale\nProducerFencedException: x",
			"producer-fenced", 0},
		{"but no earlier one", "ERROR No sale\n\nProducerFencedException: x", "producer-fenced", 1},
		{"a low-level cause leads its wrapper", fatal + exists, "znode-exists", 0},
		{"also a more frequent one", fatal + fatal + exists + fatal, "znode-exists", 0},
		{"a reason leads a vague message", vague + vague + "ERROR Too many open files",
			"too-many-files", 0},
	} {
		r := scan(t, c.text)
		assert.Equal(t, []any{c.lead, c.unknown}, []any{r.Findings[0].Key, r.UnrecognisedLines},
			c.rule)
	}
}

func TestAClientThatGaveUpIsPromisedNoRecovery(t *testing.T) {
	keys := Words(func(key string, _ ...any) string { return key + " [[recovers]]" })
	for line, gaveUp := range map[string]bool{"WARN ": false, "FATAL ": true,
		"Exception in thread ": true} {
		f := scan(t, line+"NotLeaderOrFollowerException").Findings[0]
		assert.Equal(t, gaveUp, strings.Contains(keys.Meaning(f), "gave-up"), line)
		assert.Equal(t, !gaveUp, strings.Contains(keys.OfKind(f.Kind, f), "recovers"), line)
		assert.Equal(t, gaveUp, strings.HasSuffix(f.Summary(), ",gave-up"), line)
	}
}

func TestOnlyAProvenFullDiskGetsItsRemedy(t *testing.T) {
	keys := Words(func(key string, _ ...any) string { return key })
	for fields, want := range map[string]string{"": "directory", "proven:disk-full": "disk-full",
		"likely:bad-disk": "bad-disk"} {
		f, _ := ParseSummary(strings.TrimSuffix(fmt.Sprint("directory-failed,", fields), ","))
		assert.Equal(t, "remedy-"+want, keys.Remedy(f), fields)
	}
}

func TestASummaryHasOnlyWhatItsKindDoesNotImply(t *testing.T) {
	for summary, want := range map[string]string{
		"directory-failed":                  "",
		"directory-failed,likely:bad-disk":  "",
		"directory-failed,proven:disk-full": "",
		"directory-failed,gave-up":          "",
		"not-leader,weight:loss":            "",

		"directory-failed,proven:disk-full,likely:bad-disk": "directory-failed,proven:disk-full",
	} {
		f, ok := ParseSummary(summary)
		require.True(t, ok, summary)
		assert.Equal(t, cmp.Or(want, summary), f.Summary())
	}
}
