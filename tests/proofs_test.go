package tests

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/why"
	"highwater/sim/conform/casefile"
	"highwater/sim/conform/history"
	"highwater/sim/conform/wiretap"
	"highwater/sim/line"
	"highwater/sim/trace"
)

// proof is a recording and the reasons that it comes to. The fewer they are, the more it is about
// each of them.
type proof struct {
	name    string
	reasons []why.Why
}

// about are the recordings that come to a reason, those first that are most about it.
func about(all []proof, w why.Why) []string {
	all = slices.DeleteFunc(slices.Clone(all), func(p proof) bool {
		return !slices.Contains(p.reasons, w)
	})
	slices.SortStableFunc(all, func(a, b proof) int { return len(a.reasons) - len(b.reasons) })
	names := make([]string, len(all))
	for i := range all {
		names[i] = all[i].name
	}
	return names
}

// TestProofsAreWhatTheRecordingsShow holds assets/proofs.txt, which stands under every "why?", to
// the recordings: each run of Kafka's classes, each history of a real cluster and each recording of
// a real client is played, and the reasons are noted that it comes to. With -args -rewrite the file
// is written.
func TestProofsAreWhatTheRecordingsShow(t *testing.T) {
	cases, histories, clients := provenByCases(t), provenByHistories(t), provenByClients(t)
	histories = append(histories, provenByGroups(t)...)
	var b strings.Builder
	for _, w := range why.All() {
		runs := about(cases, w)
		seen := append(about(histories, w), about(clients, w)...)
		if len(runs)+len(seen) == 0 {
			continue
		}
		line := []string{w.Key(), fmt.Sprint(len(runs)), append(runs, "-")[0]}
		fmt.Fprintln(&b, strings.Join(append(line, seen...), " "))
	}
	file := filepath.Join(root, "assets", "proofs.txt")
	if *rewrite {
		require.NoError(t, os.WriteFile(file, []byte(b.String()), 0o644))
	}
	kept, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, string(kept), b.String())
}

func provenByCases(t *testing.T) (all []proof) {
	for _, path := range below(t, "testdata/cases", "*/*.case") {
		src, err := os.ReadFile(path)
		require.NoError(t, err)
		c, err := casefile.Parse(path, src)
		require.NoError(t, err)
		r, err := casefile.Run(c)
		require.NoError(t, err)
		name, _ := strings.CutPrefix(strings.TrimSuffix(filepath.ToSlash(path), ".case"),
			"testdata/cases/")
		all = append(all, proof{name, r.Reasons})
	}
	return all
}

func provenByHistories(t *testing.T) (all []proof) {
	for _, dir := range below(t, "testdata/cluster", "*/run1") {
		name := filepath.Base(filepath.Dir(dir))
		h, err := history.Read(os.DirFS("testdata/cluster"), name+"/run1")
		require.NoError(t, err)
		r, err := history.Play(h)
		require.NoError(t, err)
		all = append(all, proof{name, r.Reasons})
	}
	return all
}

func provenByClients(t *testing.T) (all []proof) {
	folders := map[string][]history.File{}
	var names []string
	for _, path := range below(t, "testdata/client", "*/*.txt") {
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		name := filepath.Base(filepath.Dir(path))
		if folders[name] == nil {
			names = append(names, name)
		}
		folders[name] = append(folders[name],
			history.File{Name: filepath.Base(path), Text: string(text)})
	}
	for _, name := range names {
		for _, recording := range wiretap.Read(name, folders[name]) {
			r, err := wiretap.Play(recording)
			require.NoError(t, err)
			all = append(all, proof{r.Name, r.Reasons})
		}
	}
	return all
}

// provenByGroups lists the reasons of group events in the recordings that sim compares.
func provenByGroups(t *testing.T) (all []proof) {
	for _, path := range below(t, "../sim/testdata/kafka-groups", "*.rec") {
		src, err := os.ReadFile(path)
		require.NoError(t, err)
		player := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
		for text := range strings.Lines("cluster brokers=2\n" + string(src)) {
			if text[0] == '#' || text[0] == '@' || strings.HasPrefix(text, "observe") {
				continue
			}
			text = strings.TrimSpace(text)
			if strings.HasPrefix(text, "consumer ") && !strings.Contains(text, "group.protocol") {
				text += " group.protocol=consumer" // as the recorder sets it
			}
			l, err := line.Parse(text)
			require.NoError(t, err)
			require.NoError(t, player.Give(l, l.String(), trace.StepsMax))
		}
		p := proof{name: "groups-" + strings.TrimSuffix(filepath.Base(path), ".rec")}
		for _, step := range player.Last(0) {
			for _, e := range step.Events {
				if e.Group != "" && !slices.Contains(p.reasons, e.Why) {
					p.reasons = append(p.reasons, e.Why)
				}
			}
		}
		all = append(all, p)
	}
	return all
}

func below(t *testing.T, dir, pattern string) []string {
	t.Helper()
	found, err := filepath.Glob(filepath.Join(dir, pattern))
	require.NoError(t, err)
	require.NotEmpty(t, found)
	return found
}
