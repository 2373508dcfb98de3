package chapters

import (
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"text/template"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/evidence"
	"highwater/tests/support/golden"
)

var _ = flag.Bool("rewrite", false, "write the evidence from the recordings")

// recordedPassage matches an aside that is generated from the recordings of real brokers.
var recordedPassage = regexp.MustCompile(`(?s)<!-- recorded .*?<!-- end of recorded \S+ -->\n\n`)

// passage is what the templates know of one failure: its run on the newest version, and the
// verdicts of all versions.
type passage struct {
	evidence.Recording
	evidence.Failure
	SeenOn, NotSeenOn, ControlDivergedOn []string
	// OtherSettings has, by version, the brokers' settings that the newest run did not need.
	OtherSettings map[string][]string
}

// readRecordings returns the oldest version first.
func readRecordings(t *testing.T) []evidence.Recording {
	files, _ := filepath.Glob("../../tests/testdata/failures/*.json")
	require.NotEmpty(t, files)
	all := make([]evidence.Recording, len(files))
	for i, file := range files {
		data, err := os.ReadFile(file)
		require.NoError(t, err)
		require.NoError(t, json.Unmarshal(data, &all[i]), file)
	}
	return all
}

func passageOf(t *testing.T, all []evidence.Recording, failure int) passage {
	newest := all[len(all)-1]
	p := passage{Recording: newest, Failure: newest.Failures[failure],
		OtherSettings: map[string][]string{}}
	for _, r := range all {
		f := r.Failures[failure]
		require.Equal(t, p.Steps, f.Steps, "record %s again", r.Version)
		require.Equal(t, p.Long.Settings, f.Long.Settings, "record %s again", r.Version)
		if f.Long.Diverged() {
			p.SeenOn = append(p.SeenOn, r.Version)
		} else {
			p.NotSeenOn = append(p.NotSeenOn, r.Version)
		}
		if f.Control.Diverged() {
			p.ControlDivergedOn = append(p.ControlDivergedOn, r.Version)
		}
		for _, setting := range r.BrokerSettings {
			if !slices.Contains(newest.BrokerSettings, setting) {
				p.OtherSettings[r.Version] = append(p.OtherSettings[r.Version], setting)
			}
		}
	}
	return p
}

// balances writes an answer, and stresses what the first broker did not say.
func balances(trial evidence.Trial, a evidence.Answer) string {
	var list []string
	for _, balance := range a.Balances() {
		if !slices.Contains(trial.Answers[0].Balances(), balance) {
			balance = "**" + balance + "**"
		}
		list = append(list, strings.Replace(balance, "=", "\u00a0=\u00a0", 1))
	}
	return strings.Join(list, ", ")
}

func wordEvidence(t *testing.T, lang, name string, data any) string {
	templates, err := template.New("").Funcs(template.FuncMap{
		"balances": balances,
		"list":     func(items []string) string { return strings.Join(items, ", ") },
		"code":     func(items []string) string { return "`" + strings.Join(items, "`, `") + "`" },
	}).ParseFiles("testdata/evidence." + lang + ".tmpl")
	require.NoError(t, err)
	var text strings.Builder
	require.NoError(t, templates.ExecuteTemplate(&text, name, data))
	return text.String()
}

// wordRuns writes the manual's tables. Versions with equal answers share a row, so that one which
// differs stands out.
func wordRuns(t *testing.T, all []evidence.Recording) string {
	type row struct {
		Versions []string
		Cells    string
	}
	rows := make([][]row, len(all[0].Failures))
	for _, run := range all {
		for i, failure := range run.Failures {
			cells := wordEvidence(t, "en", "cells", failure)
			at := slices.IndexFunc(rows[i], func(r row) bool { return r.Cells == cells })
			if at < 0 {
				at, rows[i] = len(rows[i]), append(rows[i], row{Cells: cells})
			}
			rows[i][at].Versions = append(rows[i][at].Versions, run.Version)
		}
	}
	return wordEvidence(t, "en", "runs", map[string]any{"Runs": all, "Rows": rows})
}

// isEvidence reports whether a heading's anchor is that of a generated aside.
func isEvidence(id string) bool { return strings.HasPrefix(id, "is-it-real") }

func TestTheEvidenceIsWhatRealBrokersReturned(t *testing.T) {
	all := readRecordings(t)
	golden.Section(t, "../../docs/reference/reproduce.md", "runs", wordRuns(t, all))
	for i, f := range all[0].Failures {
		for _, lang := range languages {
			golden.Section(t, "../../web/articles/compaction-bug."+lang+".md",
				"recorded "+f.Name, wordEvidence(t, lang, f.Name, passageOf(t, all, i)))
		}
	}
}

func TestTheEvidenceWouldTellOfAFixedKafkaAndOfABrokenControl(t *testing.T) {
	all := readRecordings(t)
	newest := all[len(all)-1]
	for i := range newest.Failures {
		f := &newest.Failures[i]
		f.Long.Answers, f.Control.Answers = f.Control.Answers, all[0].Failures[i].Long.Answers
		text := wordEvidence(t, "en", f.Name, passageOf(t, all, i))
		assert.NotContains(t, text, "Yes")
		assert.Regexp(t, "We did not see it on .*"+newest.Version, text)
		assert.Contains(t, text, "differed even there on "+newest.Version)
	}
}
