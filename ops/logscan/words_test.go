package logscan

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/ops/pasted"
	"highwater/text/i18n"
)

// englishWords leaves the references to procedures as they are written.
func englishWords(t *testing.T) Words {
	source, err := os.ReadFile("../../assets/explain.txt")
	require.NoError(t, err)
	texts, err := i18n.Parse(string(source))
	require.NoError(t, err)
	return func(key string, args ...any) string {
		return texts.Say(i18n.EN, "explain."+key, args...)
	}
}

func TestAdviceFitsTheLine(t *testing.T) {
	const (
		expired = "INFO [GroupCoordinator id=2 topic=__consumer_offsets partition=7] " +
			"[GroupId billing] Member m1 fenced from the group because the member session expired."
		election = "INFO UNCLEAN partition change for orders-0: isr: [] -> [3], leader: -1 -> 3, " +
			"leaderRecoveryState: RECOVERED -> RECOVERING, lastKnownElr: "
	)
	say := englishWords(t)
	for _, c := range []struct{ line, has, lacks string }{
		{line: expired, has: "group.consumer.session.timeout.ms", lacks: "__consumer_offsets"},
		{line: election + "[3] -> []", has: "first cause: last-known-leader", lacks: "To prevent"},
		{line: election + "[31] -> []", has: "first cause: unclean-allowed"},
		{line: "No readable meta.properties files found.", has: "--no-initial-controllers"},
		{line: "Because controller.quorum.voters is not set on this controller, you must specify",
			has: "--no-initial-controllers"},
		{line: "Cannot increment the log start offset to 9 of partition __cluster_metadata-0 " +
			"since it is larger than the high watermark 5",
			has: "rebuild-controller", lacks: "rebuild-replica"},
	} {
		f := scan(t, c.line).Findings[0]
		answer := say.Meaning(f) + say.Remedy(f) + " first cause: " + f.LikelyCauses()[0]
		assert.Contains(t, answer, c.has)
		if c.lacks != "" {
			assert.NotContains(t, answer, c.lacks)
		}
		linked, ok := ParseSummary(f.Summary())
		require.True(t, ok, f.Summary())
		assert.Equal(t, say.Remedy(f), say.Remedy(linked), "a link gives the same advice")
	}
}

func TestNoMessageAboutTheMetadataLogGetsAdviceForATopic(t *testing.T) {
	const forTopics = `rebuild-replica|rebuild-in-place|elect-unclean|lower-min-isr|` +
		`shorten-retention|procedure-delete-records|\{topic|highwater (compare|why) `
	say := englishWords(t)
	for _, kind := range pasted.Kinds() {
		fitted := kind.ForRole("[UnifiedLog partition=__cluster_metadata-0]")
		advice := []string{fitted.Look, fitted.Scene}
		for _, cause := range fitted.Causes {
			for _, remedy := range fitted.RemediesFor(cause) {
				advice = append(advice, say("remedy-"+remedy))
			}
		}
		assert.NotRegexp(t, forTopics, strings.Join(slices.Compact(advice), "\n"), kind.Key)
	}
}

func TestTheMetadataLogDoesNotHideATopicWithTheSameMessage(t *testing.T) {
	line := func(partition string) string {
		return "ERROR Cannot increment the log start offset to 9 of partition " + partition +
			" since it is larger than the high watermark 5\n"
	}
	findings := scan(t, line("__cluster_metadata-0")+line("orders-0")+line("orders-1")).Findings
	require.Len(t, findings, 2)
	assert.Contains(t, englishWords(t).Remedy(findings[0]), "rebuild-replica")
	assert.Equal(t, 2, findings[0].Count)
}
