//go:build full

package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"highwater/book/link"
	linktext "highwater/text/packed"
	"highwater/viz/app"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// readLink opens a link as run does.
func readLink(text string) (*app.Session, error) {
	return linkRequest{link: link.MustParse(text)}.openToRead()
}

func TestRunLinkStopsAtItsMoment(t *testing.T) {
	_, want, _ := runWith("run", "compaction", "-until", "pass", "-lang", "ru")
	for _, link := range []string{
		"https://example.org/blog/ru/compaction/#at=pass",
		"https://example.org/ru/compaction/pass/?utm_source=chat",
		" #lesson=compaction&amp;at=pass&amp;lang=ru#?secret=1\n",
	} {
		status, got, errs := runWith("run", "-link", link)
		require.Zero(t, status, errs)
		assert.Equal(t, want, got, link)
	}
}

func TestRunLinkPrintsTheBranchOfAWhatIf(t *testing.T) {
	const history = "cluster\ntopic t\nproducer shop\nproduce shop t records=(a=1)"
	s, err := readLink("#lesson=lines&steps=start&history=" + linktext.Pack(history))
	require.NoError(t, err)
	for step := 1; s.Do("steps if=1") != nil; step++ {
		require.Less(t, step, 10, "no step offers a fault")
		require.NoError(t, s.Do(fmt.Sprint("steps to=", step)))
	}
	atStart := s.Link()
	require.NoError(t, s.Do("steps to=1000"))
	for _, link := range []string{atStart, s.Link()} {
		status, got, errs := runWith("run", "-link", link)
		require.Zero(t, status, errs)
		assert.Regexp(t, `(?s)(drop-response shop|kill b1).*produce shop t.*wait 35s`, got, link)
	}
	status, _, errs := runWith("run", "-link", atStart, "-json")
	assert.NotZero(t, status)
	assert.Contains(t, errs, "What if")
	status, got, errs := runWith("run", "-link", s.Link(), "-until", "start")
	require.Zero(t, status, errs)
	assert.Contains(t, got, "-- start")
	assert.NotContains(t, got, "wait 35s")
}

func TestShotLinkDrawsTheSamePictureAsFlags(t *testing.T) {
	shot := func(args ...string) string {
		file := filepath.Join(t.TempDir(), "f.svg")
		status, _, errs := runWith(append([]string{"shot", "-o", file}, args...)...)
		require.Zero(t, status, errs)
		picture, err := os.ReadFile(file)
		require.NoError(t, err)
		return string(picture)
	}
	assert.Equal(t, shot("compaction", "-variant", "day", "-at", "pass", "-theme", "dark"),
		shot("-link", "ru/compaction/#variant=day&at=pass&theme=dark", "-lang", "en"))
}

func TestBadLinksNameTheCause(t *testing.T) {
	for link, cause := range map[string]string{
		"compaction":                         "lesson",
		"https://example.org/":               "lesson",
		"https://example.org/en/nosuch/":     "nosuch",
		"#lesson=compaction&at=nowhere~2":    "nowhere",
		"#lesson=compaction&set.retain=soon": "set.retain=soon",
		"#lesson=compaction&j=a!!":           "damaged",
	} {
		status, _, errs := runWith("run", "-link", link)
		assert.Equal(t, exitUsage, status, link)
		assert.Contains(t, errs, cause, link)
	}
}

func TestRunPrintsASandboxsFinishedAdviceAsJSON(t *testing.T) {
	s, err := newSession("sandbox", app.Canvas)
	require.NoError(t, err)
	for _, command := range []string{"restart shop acks=1", "wait 10s", "split brokers=(b1)",
		"wait 20s", "pause"} {
		require.NoError(t, s.Do(command))
	}
	status, out, errs := runWith("run", "-json", "-link", s.Link())
	require.Zero(t, status, errs)
	var panel struct {
		Again struct {
			Working bool
			Choices []struct{ Line, Effect string }
		}
	}
	require.NoError(t, json.Unmarshal([]byte(out), &panel))
	assert.False(t, panel.Again.Working)
	assert.Equal(t, "again acks=all", panel.Again.Choices[0].Line)
	assert.Contains(t, panel.Again.Choices[0].Effect, "nothing lost")

	picture := filepath.Join(t.TempDir(), "f.svg")
	status, _, errs = runWith("shot", "-link", s.Link(), "-o", picture)
	require.Zero(t, status, errs)
	drawn, err := os.ReadFile(picture)
	require.NoError(t, err)
	assert.Contains(t, string(drawn), "Replay with acks=all")

	status, _, errs = runWith("run", "-json", "-link", "#lesson=compaction")
	assert.Equal(t, exitUsage, status)
	assert.Contains(t, errs, "-json needs")
	status, out, errs = runWith("run", "-json", "sandbox")
	require.Zero(t, status, errs)
	assert.Contains(t, out, `"records"`, "without a link, it is the table of fates")
}

func TestRunPrintsTheNumbersOfTwoClusters(t *testing.T) {
	s, err := newSession("sandbox", app.Canvas)
	require.NoError(t, err)
	for _, command := range []string{"variant mirroring", "traffic shop orders stop", "wait 10s",
		"network cut 1 2", "produce shop orders count=3", "mirror a-to-b stop", "wait 10s",
		"produce shop orders count=2", "restart shop on=2", "wait 5s", "pause"} {
		require.NoError(t, s.Do(command))
	}
	status, out, errs := runWith("run", "-json", "-link", s.Link())
	require.Zero(t, status, errs)
	var report struct {
		Schema    int
		Totals    struct{ Lost, Stranded int }
		Mirroring json.RawMessage
	}
	require.NoError(t, json.Unmarshal([]byte(out), &report))
	assert.Equal(t, 1, report.Schema)
	assert.Zero(t, report.Totals.Lost, "the source still serves them all")
	assert.Equal(t, 5, report.Totals.Stranded)
	assert.JSONEq(t, `[{"name": "a-to-b", "tool": "mirror", "source": "A", "target": "B",
		"stopped": true, "onlyInSource": 5, "onlyInTarget": 0, "twiceInTarget": 0, "lag": 0,
		"strandedInSource": 5, "strandedInTarget": 0, "skipped": 0, "reread": 0,
		"uncountedGroups": [], "clients": [
			{"name": "shop", "group": "", "cluster": "B", "running": true},
			{"name": "billing-1", "group": "billing", "cluster": "A", "running": true}]}]`,
		string(report.Mirroring))
}

func TestRunPrintsTheScaleOfADrill(t *testing.T) {
	status, out, errs := runWith("run", "-json", "-link",
		"#lesson=sandbox&variant=drill&set.workload=rate%3A500")
	require.Zero(t, status, errs)
	var report struct{ Scale int }
	require.NoError(t, json.Unmarshal([]byte(out), &report))
	assert.Equal(t, 500, report.Scale)
}

// Release 1ce5c472 made this link. It copied a backlog of 20 records in one step of a long wait.
func TestAReleasedLinkWithAThrottledMirrorKeepsItsWaits(t *testing.T) {
	const link = "#lesson=pause-resume&variant=pause&j=alJLPquM8DMX3fgpB-eBe-Fr8t51Z-GHcRG3NTewg" +
		"OS3dzLMPaZxCc8sMsxKRdeLzO9Ylni-3UJBAQ4fMOfkhjIxbQh57hGugGFKZm0JC0408TR8pfyGxN9" +
		"CFgqm5e9Uz9JEo0-6KxDEnr4T6V4GGkofYQKYWiYFw6GIT2BthYKDcjg0S8CUP0MV0Rtr17KWwy9l8" +
		"9BQ3mVr2HxvlE97-h42u1dRqp_oJeEW6e8XCVUMQtiVvj9AQhoJwotx7BTl5LfarES6Bymya_cd886" +
		"c4wC3EAo7hSBFPQh1Wskee32Tqx6zTi06rV-rt8eHiBV7rF_pp5Bu_lA9Soc1fknI1mf0qGW1nZ-rp" +
		"bJ1VXZg1kt6vojAampxO8TwSzjB1Cepbl5jTrlwol9Jhu6NQ0CsphXlvvcljKt7CKRIXf4AvvPvNfy" +
		"1cQzfiBLEwSNmzMAvG9LUYcnPPLA0r3z2WsAp-PQZ_9izsMw9h3R-Maflyv92_TU3YQ_23m6acqWsg" +
		"Wbi3uy2cqwJtexZ7ueyN-B0AAP__&own=20&v=6&at=61&after=30~0s"
	status, out, errs := runWith("run", "-link", link)
	require.Zero(t, status, errs)
	assert.Contains(t, out, "@43s377ms wait 20s")
	assert.Contains(t, out, "@45s405ms wait 2s")
}

func TestRunMakesTheMovesOfASharedAccident(t *testing.T) {
	const game = "&moves=1500ms_slow~b2_1s_slow~b3_5500ms_off~b1_12s&tour=on"
	const inChapter = "https://example.org/en/articles/replication/#machine=machine-acks~2&v=10"
	for _, link := range []string{"#lesson=machine-acks" + game, inChapter + game + "&end"} {
		status, out, errs := runWith("run", "-json", "-link", link)
		require.Zero(t, status, errs)
		var result struct{ Totals struct{ Lost int } }
		require.NoError(t, json.Unmarshal([]byte(out), &result))
		assert.Equal(t, 2, result.Totals.Lost)
	}
	_, _, errs := runWith("run", "-link", inChapter+"&moves=1500ms")
	assert.Contains(t, errs, "incomplete")
}

func TestRunPlaysTheAttackOnASharedDesign(t *testing.T) {
	const level = "en/articles/design/#machine=level-orders&variant=stops&v=10&at=free&round=stops"
	type totals struct{ Acknowledged, Lost int }
	totalsOf := func(keys string) totals {
		status, out, errs := runWith("run", "-json", "-link", level+"&design="+keys+"&end")
		require.Zero(t, status, errs)
		var result struct{ Totals totals }
		require.NoError(t, json.Unmarshal([]byte(out), &result))
		return result.Totals
	}
	assert.Equal(t, 8, totalsOf("all_3_1_false&by=ghost").Lost)
	assert.Equal(t, 8, totalsOf("all_3_1_false&by=replay&accident=lost_all_3_1_false").Lost)
	assert.Zero(t, totalsOf("all_3_1_false").Lost)
	assert.Equal(t, totalsOf("all_3_1_false"), totalsOf("all_3_1_false&by=ghost&clock=0s"))

	winner := totalsOf("all_3_2_false&by=ghost")
	assert.Zero(t, winner.Lost)
	assert.Greater(t, winner.Acknowledged, totalsOf("all_3_2_false").Acknowledged)

	_, trace, _ := runWith("run", "-link", "#lesson=level-orders&design=all_3_1_false&by=ghost")
	assert.Contains(t, trace, "wipe b")
}

func TestAStillOfASharedDesignShowsTheEndOfTheAttack(t *testing.T) {
	for file, isAtStart := range map[string]bool{"a.png": false, "a.gif": true} {
		flags := shotFlags{out: file, link: "#lesson=level-orders&design=all_3_1_false&by=ghost"}
		s, err := flags.open()
		require.NoError(t, err)
		assert.Equal(t, isAtStart, !s.Idle(), file)
	}
}
