package main

import (
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/ops/advice"
)

const outOfRange = "OffsetOutOfRangeException: Offsets out of range with no configured reset policy"

func TestAnAnswerHasItsBasisAndItsWholeProcedure(t *testing.T) {
	for _, lang := range []string{"en", "ru"} {
		status, procedure := highwater("explain", "reset-offsets", "-lang", lang)
		require.Equal(t, exitOK, status, procedure)
		assert.Contains(t, procedure, "--dry-run")
		assert.Contains(t, procedure, `--topic "$TOPIC:$PARTITION"`)
		// An answer lists the links before its cards.
		link := strings.LastIndex(procedure, "\n\n")
		assert.Contains(t, procedure[link:], "https://kafka.apache.org/")
		procedure = procedure[:link]

		_, text := highwater("explain", outOfRange, "-lang", lang)
		assert.Contains(t, text, procedure)

		var report jsonExplain
		_, text = highwater("explain", outOfRange, "-json", "-lang", lang)
		require.NoError(t, json.Unmarshal([]byte(text), &report))
		answer := report.Kinds[0]
		assert.Contains(t, answer.Remedy, strings.TrimSpace(procedure))
		assert.Equal(t, []string{"read", "unchecked"}, answer.Basis)

		var alone jsonProcedure
		_, text = highwater("explain", "reset-offsets", "-json", "-lang", lang)
		require.NoError(t, json.Unmarshal([]byte(text), &alone))
		assert.Contains(t, answer.Procedures, alone.Procedure)
	}
}

func TestAdviceWithoutATrialSaysSo(t *testing.T) {
	_, text := highwater("explain", "SSLHandshakeException: PKIX path building failed")
	assert.Contains(t, text, "This advice was not checked.")
	assert.NotContains(t, text, "tried on")
}

// The commands that work on files refer to a procedure by this command.
func TestEveryProcedureThatATextNamesExists(t *testing.T) {
	named := regexp.MustCompile(`(?:rocedure that|rocedure in|see) .?highwater explain ([a-z-]+)|` +
		`(?:из|см\.) .highwater explain ([a-z-]+)`)
	joints := regexp.MustCompile(`" ?\+\s*"`)
	found := 0
	for _, dir := range []string{"../../assets", "../../ops/compare", "../../ops/inspect",
		"../../ops/clusteraudit", "."} {
		require.NoError(t, filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() || strings.HasSuffix(path, "_test.go") {
				return err
			}
			text, err := os.ReadFile(path)
			if !strings.Contains(string(text), "highwater explain") {
				return err
			}
			joined := joints.ReplaceAllString(string(text), "")
			for _, m := range named.FindAllStringSubmatch(joined, -1) {
				assert.NotNil(t, advice.Find(m[1]+m[2]), "%s: %s", path, m[0])
				found++
			}
			return err
		}))
	}
	assert.Greater(t, found, 10)
}

func TestAProceduresSceneShowsWhatASkippedCheckCosts(t *testing.T) {
	// The total that a sandbox must count, or the stop at which a lesson must open.
	want := map[string]string{"rebuild-in-place": "lost", "replace-broker": "lost",
		"reset-offsets": "skipped", "delete-records": "skipped",
		"elect-unclean": "repaired", "shorten-retention": "skipped"}
	for _, p := range advice.Procedures {
		if p.Scene == nil {
			assert.NotContains(t, want, p.Name)
			continue
		}
		if !strings.Contains(p.Scene(), "&j=") {
			status, text := highwater("run", "-link", p.Scene())
			assert.Equal(t, exitOK, status, text)
			assert.Contains(t, text, "\n-- "+want[p.Name]+":", p.Name)
			continue
		}
		status, text := highwater("run", "-link", p.Scene(), "-json")
		require.Equal(t, exitOK, status, text)
		var outcome struct{ Totals map[string]any }
		require.NoError(t, json.Unmarshal([]byte(text), &outcome))
		assert.Greater(t, outcome.Totals[want[p.Name]], 0.0, "%s: %v", p.Name, outcome.Totals)
	}
}
