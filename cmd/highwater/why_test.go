package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/ops/compare"
)

// TestWhy: the settings come from what Kafka's tools print, and one red line is status 1.
func TestWhy(t *testing.T) {
	dir := writeTopic(t)
	described := put(t, t.TempDir(), "topic", []byte("Dynamic configs for topic orders are:\n"+
		"  cleanup.policy=compact sensitive=false synonyms={}\n"+
		"  min.compaction.lag.ms=3600000 sensitive=false synonyms={}\n"))
	at := []string{"why", dir, "-now", "1700000900000", "-hw", "7"}
	status, text := highwater(at...)
	require.Equal(t, exitOK, status, text)
	require.Contains(t, text, ": eligible for compaction now.")
	require.Contains(t, text, "compact is assumed; pass the actual cleanup.policy")

	status, text = highwater(append(at, "-config", described)...)
	require.Equal(t, exitFailed, status, text)
	require.Contains(t, text, "not eligible for compaction now.")
	require.Contains(t, text, "Checks passed: cleanup.policy includes compact;")
	require.Contains(t, strings.Join(strings.Fields(text), " "), "lag a rolled segment is "+
		"only 15 min old, and min.compaction.lag.ms is 1 h. To pass this check: wait 45 min; or ")
	require.NotContains(t, text, "retention", "a topic that only compacts has none")
	status, _ = highwater(append(at, "-config", described, "-set", "min.compaction.lag.ms=0")...)
	require.Equal(t, exitOK, status, "a flag goes before the file")

	for _, bad := range [][]string{{}, {dir, dir}, {dir + "-nope"}, {t.TempDir()},
		{dir, "-config", dir + "-nope"}, {dir, "-config", put(t, t.TempDir(), "x", nil)}} {
		status, text := highwater(append([]string{"why"}, bad...)...)
		require.Equal(t, exitUsage, status, "%v: %s", bad, text)
		require.Equal(t, 1, strings.Count(text, "\n"), "one sentence: %s", text)
	}
}

func TestWhySaysWhenARollWouldNotBeEnough(t *testing.T) {
	history := put(t, t.TempDir(), "users.txt", []byte(`cluster
topic users cleanup.policy=compact segment.ms=3600000
producer app
produce app users records=(ann=1, bob=1, ann=2, bob)
wait 2h
produce app users records=(cy=1)
wait 8d`))
	logs := t.TempDir()
	prose(t, exitOK, "export", history, "-o", logs)
	dir := filepath.Join(logs, "users-0")
	why := []string{"why", dir, "-set", "cleanup.policy=compact"}
	with := func(setting string) string {
		return prose(t, exitFailed, append(why, "-set", setting)...)
	}
	require.Regexp(t, `another check would fail: the dirty ratio is 44.65 %.* To pass that one: `+
		`set min.cleanable.dirty.ratio=0.44`, prose(t, exitFailed, why...))
	require.Contains(t, with("min.compaction.lag.ms=2592000000"),
		"another check would fail: a rolled segment is only 8 d old")
	require.NotContains(t, with("min.cleanable.dirty.ratio=0.4"), "another check")
	why = append(why, "-set", "segment.ms=2592000000")
	require.NotContains(t, with("max.compaction.lag.ms=864000000"), "another check",
		"the longest lag has passed by the time of the roll")

	require.Contains(t, prose(t, exitOK, "clean", dir), "add -roll")
	require.Contains(t, prose(t, exitOK, "clean", dir, "-roll"), "3 drop bob")
}

func TestWhySaysThatATransactionWouldOutlastARoll(t *testing.T) {
	history := put(t, t.TempDir(), "open.txt", []byte("cluster\ntopic t cleanup.policy=compact\n"+
		"producer p transactional.id=x\ntxn p init\ntxn p begin\nproduce p t records=(a=1)"))
	logs := t.TempDir()
	prose(t, exitOK, "export", history, "-o", logs)
	require.Contains(t,
		prose(t, exitFailed, "why", filepath.Join(logs, "t-0"), "-set", "cleanup.policy=compact"),
		"another check would fail: an open transaction holds the last stable offset at 0")
}

// TestCompare: two exports of one lesson, and what cannot be compared.
func TestCompare(t *testing.T) {
	logs := t.TempDir()
	for _, b := range []string{"1", "2", "3"} {
		status, text := highwater("export", "deleted-comes-back", "-at", "back", "-broker", b,
			"-o", filepath.Join(logs, b))
		require.Equal(t, exitOK, status, text)
	}
	of := func(b string) string { return filepath.Join(logs, b, "accounts-0") }
	status, text := highwater("compare", of("1"), of("2"))
	require.Equal(t, exitOK, status, text)
	require.Contains(t, text, "The replicas agree on")
	status, text = highwater("compare", of("1"), of("3"))
	require.Equal(t, exitFailed, status, text)
	require.Contains(t, text,
		`1. deleted-comes-back in B or record-missing in A at offset 0, key "alice"`)
	require.Contains(t, text, "A returns nothing")
	require.Contains(t, text, `B returns "100" (offset 0)`)
	other := filepath.Join(t.TempDir(), "logs")
	highwater("export", "compaction", "-topic-id", "AAECAwQFBgcICQoLDA0ODw", "-o", other)
	for _, bad := range [][]string{{}, {of("1")}, {of("1"), of("9")}, {of("1"), t.TempDir()},
		{of("1"), filepath.Join(other, "accounts-0")},
		{of("1"), of("2"), "-limit", "0"},
		{of("1"), filepath.Join(of("2"), "00000000000000000000.log")}} {
		status, text := highwater(append([]string{"compare"}, bad...)...)
		require.Equal(t, exitUsage, status, "%v: %s", bad, text)
		require.Equal(t, 1, strings.Count(text, "\n"), "one sentence: %s", text)
	}
}

// TestCompareExportsOfOtherTimes: with another -now all timestamps move, which no cleaner does.
func TestCompareExportsOfOtherTimes(t *testing.T) {
	logs := t.TempDir()
	for _, now := range []string{"1707735600000", "1707735600001"} {
		status, text := highwater("export", "compaction", "-at", "pass", "-now", now, "-o",
			filepath.Join(logs, now))
		require.Equal(t, exitOK, status, text)
	}
	status, text := highwater("compare", filepath.Join(logs, "1707735600000", "accounts-0"),
		filepath.Join(logs, "1707735600001", "accounts-0"))
	require.Equal(t, exitOK, status, text)
	require.Contains(t, text, "the same records with different timestamps")
	require.NotContains(t, text, "which compaction can cause")
}

// TestEveryDifferenceIsExplained in the help and where JSON is described.
func TestEveryDifferenceIsExplained(t *testing.T) {
	page, err := os.ReadFile("../../docs/reference/cli.md")
	require.NoError(t, err)
	_, help := highwater("help", "compare")
	for k := compare.DeletedComesBack; k <= compare.OtherRecord; k++ {
		require.Contains(t, string(page), "`"+k.String()+"`")
		require.Contains(t, help, "  "+k.String()+"  ")
	}
}

// TestJSONIsDocumented: every field that -json prints stands in docs/reference/cli.md, in the part
// of its command, and nothing that steers a terminal is in it.
func TestJSONIsDocumented(t *testing.T) {
	page, err := os.ReadFile("../../docs/reference/cli.md")
	require.NoError(t, err)
	dir := writeTopic(t)
	put(t, dir, "\u009b31m\x7f\u202e", []byte("x"))
	damaged := filepath.Join(segmentSamples, "damaged", "crc-middle-0")
	headers := filepath.Join(segmentSamples, "headers-0")
	key := regexp.MustCompile(`(?m)(?:^|[{,]) *"([a-zA-Z]+)":`)
	for _, args := range [][]string{{"inspect", dir}, {"inspect", damaged},
		{"inspect", headers, "-records"}, {"inspect", dir, "-offset", "5"}, {"clean", dir},
		{"clean", dir, "-roll", "-now", "1700000900000"}, {"compare", dir, damaged},
		{"why", dir, "-set", "min.compaction.lag.ms=9000000000000000"},
		{"why", dir, "-set", "cleanup.policy=delete", "-now", "1700000900000"},
		{"explain", "../../ops/pasted/testdata/lines.txt"}} {
		status, out, errs := runWith(append(args, "-json")...)
		require.Less(t, status, exitUsage, errs)
		require.Empty(t, errs)
		for d := json.NewDecoder(strings.NewReader(out)); d.More(); {
			var object map[string]any
			require.NoError(t, d.Decode(&object), out)
		}
		require.NotRegexp(t, "[\x00-\x09\x0b-\x1f\x7f-\u009f\u202e]", out)
		_, part, _ := strings.Cut(string(page), "\n### Fields of "+args[0]+"\n")
		part, _, _ = strings.Cut(part, "\n##")
		if args[0] != "explain" {
			_, shared, _ := strings.Cut(string(page), "\n### Fields of settings\n")
			shared, _, _ = strings.Cut(shared, "\n##")
			part += shared
		}
		for _, m := range key.FindAllStringSubmatch(out, -1) {
			if m[1] != "schema" {
				require.Contains(t, part, "`"+m[1]+"`", "%s of %v", m[1], args)
			}
		}
	}
}

// TestRecordsAsJSON: what a coordinator wrote has its fields, in their order.
func TestRecordsAsJSON(t *testing.T) {
	logs := filepath.Join(t.TempDir(), "logs")
	status, text := highwater("export", "stuck-lso", "-o", logs, "-now", "1700000000000")
	require.Equal(t, exitOK, status, text)
	status, text = highwater("inspect", "-json", "-offset", "1",
		filepath.Join(logs, "__transaction_state-12")) // where the id shop hashes to
	require.Equal(t, exitOK, status, text)
	require.Contains(t, text, `"keyFields":{"record":"TransactionLog","transactionalId":"shop"}`)
	require.Contains(t, text, `"transactionStatus":"ONGOING","transactionPartitions":[{"topic":`+
		`"accounts","partitionIds":[0]}]`)
	require.Equal(t, 1, strings.Count(text, "\n"))
	status, text = highwater("inspect", "-json", "-records",
		filepath.Join(segmentSamples, "damaged", "truncated-tail-0"))
	require.Equal(t, exitFailed, status)
	require.Greater(t, strings.Count(text, "\n"), 10)
}

// TestWhyIsItStillThere: what retention takes next, and what keeps the rest.
func TestWhyIsItStillThere(t *testing.T) {
	dir := writeTopic(t)
	ask := func(now string, settings ...string) string {
		args := []string{"why", dir, "-now", now, "-set", "cleanup.policy=delete"}
		for _, s := range settings {
			args = append(args, "-set", s)
		}
		_, text := highwater(args...)
		return strings.Join(strings.Fields(text), " ")
	}
	require.Contains(t, ask("1700000900000"), "The next retention check deletes nothing. "+
		"Segment 0 is retained: its newest record is 15 min old, and retention.ms is "+
		"assumed to be 7 d, "+
		"so it expires in 6 d 23 h 45 min")
	require.Contains(t, ask("1700000900000", "retention.ms=1000"),
		"deletes 2 segments (501 B, up to offset 6): the oldest segment's largest timestamp "+
			"is 2023-11-14 22:13:20.000 UTC, and retention.ms is 1 s.")
	require.Contains(t, ask("1700000900000", "retention.bytes=400"),
		"the log size is 501 B and retention.bytes is 400 B, but deleting this segment "+
			"would leave only 70 B")
	require.Contains(t, ask("1699999000000"), "timestamp, 2023-11-14 22:13:20.000 UTC, is "+
		"in the future")
	_, text := highwater("why", dir, "-now", "1700000900000", "-set", "retention.ms=1000")
	require.Contains(t, text, "If cleanup.policy includes delete (the files do not show "+
		"this):\nThe next retention check deletes 2 segments")
}
