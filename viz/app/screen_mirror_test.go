//go:build full

package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
)

// mirrorPicture is a text that a stop must show at every size, and one that it must not.
type mirrorPicture struct{ stop, shown, hidden string }

func (c mirrorPicture) check(t *testing.T, s *Session, lesson string) {
	do(t, s, "seek stop="+c.stop)
	for _, size := range stageSizes {
		text := strings.Join(stageTexts(s, size), "|")
		assert.Contains(t, text, c.shown, "%s %s %v", lesson, c.stop, size)
		if c.hidden != "" {
			assert.NotContains(t, text, c.hidden, "%s %s %v", lesson, c.stop, size)
		}
	}
}

func TestMirrorPicturesMatchTheirCaptions(t *testing.T) {
	for opened, pictures := range map[string][]mirrorPicture{
		"epoch-ratchet": {{"predict", "saw epoch 2", "stall"}, {"arrived", "stalled: saw epoch 2",
			"bumped"}},
		"epoch-ratchet bump=on": {{"arrived", "bumped to 10", "stall"},
			{"far", "B: epoch 10", "18"}, {"jumped", "B: epoch 18", "B: epoch 10"}},
		"failover": {{"stranded", "read-only", "stopped"},
			{"guess-repeats", "2 only in A", "twice"},
			{"chosen", "stopped", "read-only"}, {"silent", "COMMIT", "ABORT"},
			{"aborted", "ABORT", "fenced in"}},
		"pause-resume": {{"states", "PAUSED", "only in"}},
		"first-mirror": {{"edited", "replicas", ""}},
		"offsets-mm2": {{"guess-start", "rounded down", "twice"},
			{"batches", "MirrorMaker", ""},
			{"price", "offset pairs", ""}},
		"failback": {{"guess-fate", "2 only in B", "deleted"},
			{"trimmed", "2 deleted for good", "stayed"},
			{"matched", "stayed in place", "only in"},
			{"home-again", "1 only in A", "lost"}},
		"unclean-source": {{"alone", "Broker 2|offline", "only in"},
			{"predict", "first conflict: A has carol here", "only in"}},
		"unclean-source rule=article": {
			{"verdict", "keeps bob's records", "deleted for good"}},
		"unclean-source rule=follow standby=offline": {
			{"recovery", "RECOVERY", "FAILED"}},
		"wrong-address": {{"repointed", "expected cluster ID 1", "only in"}},
		"when-it-fails": {{"retrying", "offline", ""},
			{"retrying", "failed attempts: 6 of 20", "×"},
			{"predict", "failed attempts: 20|", "no retries left"},
			{"verdict", "no retries left", ""}},
		"drill": {{"predict", "If A failed now, you would lose", "only in"},
			{"dark", "6 only in A", "If A failed"}},
	} {
		lesson, settings, _ := strings.Cut(opened, " ")
		s := open(t, Options{Start: lesson, Chrome: Canvas, Motion: "none"})
		if settings != "" {
			do(t, s, "set "+settings)
		}
		for _, picture := range pictures {
			picture.check(t, s, opened)
		}
	}
}

func TestTheFullPictureOfAMirrorHasItsStateAndItsLastEpoch(t *testing.T) {
	s := mirrorLessonAt(t, "failback", "two-histories")
	do(t, s, "picture full")
	mirrorPicture{"two-histories", "LME 0", "bump threshold"}.check(t, s, "failback")
	assert.Contains(t, stageTexts(s, stageSizes[0]), "STOPPED")

	do(t, s, "lesson unclean-source", "set rule=article")
	mirrorPicture{"verdict", "the prototype truncates", ""}.check(t, s, "unclean-source")
}

func TestASiteNamesItsOfflineFollowers(t *testing.T) {
	s := atTheEnd(t, "mirror", twoSites+`topic orders replicas=3 min.insync.replicas=1
producer shop
mirror a-to-b start from=1 on=2 topics=(orders)
wait 5s
stop b2
stop b3
produce shop orders records=(alice=placed)
wait 2s`, "subject=(all) show=(losses, followers)")
	mirrorPicture{"end", "brokers 2, 3 offline", "only in"}.check(t, s, "followers")
}

func TestMirrorDiagramsFollowTheSimulation(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	for _, c := range []struct {
		lesson, setting, stop string
		times                 map[string]int
	}{
		{"offsets-mm2", "codec=none", "processes",
			map[string]int{"Kafka Connect cluster": 1, "fetcher thread": 1, "A.archive": 1}},
		{"offsets-mm2", "codec=none", "batches",
			map[string]int{"zstd · 2630": 2, "zstd": 2, "writes uncompressed": 1}},
		{"offsets-mm2", "codec=zstd", "batches",
			map[string]int{"zstd · 2630": 2, "zstd": 3, "decompresses": 1, "compresses again": 1}},
		{"first-mirror", "link=300", "noted",
			map[string]int{"MirrorFetcherThread": 1, "ClusterMirrorCoordinator": 1}},
	} {
		do(t, s, "lesson "+c.lesson, "set "+c.setting, "seek stop="+c.stop)
		for _, size := range stageSizes {
			text := strings.Join(stageTexts(s, size), "|")
			for label, n := range c.times {
				assert.Equal(t, n, strings.Count(text, label), "%s, %v: %s", label, size, text)
			}
		}
	}
}

func TestEachMirrorHasAThreadForEachLeaderThatItCopies(t *testing.T) {
	s := atTheEnd(t, "mirror", `cluster brokers=2 latency=1ms mirror.version=1
cluster latency=1ms mirror.version=1
topic prices assignment=(b1, b2)
topic bills assignment=(b2, b2)
mirror a-to-b start from=1 on=2 topics=(prices)
mirror finance start from=1 on=2 topics=(bills)
wait 5s`, "subject=(all) show=(mirror-components)")
	for _, size := range stageSizes {
		text := stageText(s, size)
		for label, n := range map[string]int{"MirrorFetcherThread": 3, "its own credentials": 2,
			"bills-0, bills-1": 1, "ClusterMirrorCoordinator": 0} {
			assert.Equal(t, n, strings.Count(text, label), "%s, %v: %s", label, size, text)
		}
	}
}

func TestMissingRecordsAreMarkedAfterTheAnswer(t *testing.T) {
	s := open(t, Options{Start: "unclean-source", Chrome: Canvas, Motion: "none"})
	do(t, s, "picture full")
	mirrorPicture{"predict", "first conflict", "deleted for good"}.check(t, s, "before")
	do(t, s, "answer predict 0")
	mirrorPicture{"verdict", "2 only in A", "first conflict"}.check(t, s, "after")
	mirrorPicture{"verdict", "2 deleted for good", "Weakened rule"}.check(t, s, "after")
}

func TestMirroredRecordIsSelectableAfterSourceTopicIsDeleted(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	do(t, s, "lesson when-it-fails", "seek stop=orphaned", "select orders-0/2b1/0")
	assert.Contains(t, strings.Join(stageTexts(s, stageSizes[0]), "|"), "CRC")
}

func TestMirrorSlidersFindTheirThresholds(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	for _, c := range []struct{ lesson, stop, setting, outcome string }{
		{"first-mirror", "peak", "link=300", "the last 7"},
		{"first-mirror", "peak", "link=1200", "under a second"},
		{"failover", "reopened", "first=stop", "2 orders stranded, 2 billed twice"},
		{"failover", "reopened", "first=nothing", "B rejects"},
		{"epoch-ratchet", "arrived", "bump=off", "stalls"},
		{"epoch-ratchet", "arrived", "bump=on", "reads on"},
		{"unclean-source", "verdict", "rule=article", "keeps bob's records"},
		{"unclean-source", "verdict", "rule=prototype", "loses bob's records, and halts"},
		{"offsets-mm2", "repeats", "sync=false", "All 6 billed twice"},
		{"offsets-mm2", "repeats", "sync=true", "2 billed twice"},
		{"when-it-fails", "verdict", "outage=45m", "The mirror caught up"},
		{"when-it-fails", "verdict", "outage=1h", "The mirror gave up"},
		{"migration", "cut-over", "moment=now", "2 orders missing in B"},
		{"migration", "cut-over", "moment=orders", "2 orders billed twice"},
		{"migration", "cut-over", "moment=commit", "No loss, no rereads"},
		{"offsets-mm2", "price", "position=350", "349 read twice"},
		{"offsets-mm2", "price", "position=700", "93 read twice"},
	} {
		do(t, s, "lesson "+c.lesson, "set "+c.setting, "seek stop="+c.stop)
		assert.Contains(t, thingsByPath(s)["cluster:2/outcome"].Say, c.outcome, c.setting)
	}
}

func TestMirrorPartsWaitToBeNamed(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	for _, c := range []struct{ lesson, stop, text string }{
		{"failover", "stranded", "FAILED"},
		{"failover", "reopened", "stopped at"},
		{"failback", "two-histories", "leader epoch"},
		{"first-mirror", "peak", "HW"},
		{"unclean-source", "elected", "leader epoch"},
	} {
		do(t, s, "lesson "+c.lesson, "picture subject", "seek stop="+c.stop)
		assert.NotContains(t, strings.Join(stageTexts(s, stageSizes[0]), "|"), c.text, c.stop)
		do(t, s, "picture full")
		assert.Contains(t, strings.Join(stageTexts(s, stageSizes[0]), "|"), c.text, c.stop)
	}
}

func TestAMirrorOnAPhoneNamesItsTopicLagAndActivity(t *testing.T) {
	s := open(t, Options{Lang: "en", Chrome: Canvas, Motion: "none"})
	do(t, s, "lesson pause-resume", "seek stop=copied")
	text := stageText(s, draw.P(390, 520))
	for _, want := range []string{"orders-0", "lag: 0", "replicating from offset 4"} {
		assert.Contains(t, text, want)
	}
}

func TestAMirrorFetchesBeforeItFindsAConflictThatTheLogsShow(t *testing.T) {
	s := open(t, Options{Start: "unclean-source", Chrome: Canvas, Lang: "en", Motion: "full"})
	do(t, s, "set rule=article")
	assert.Equal(t, []string{
		"mirror A → B: looks for the new leader|first conflict: A has carol here",
		"mirror A → B: fetch from offset 3|first conflict: A has carol here",
		"mirror A → B: FAILED: found a conflict|first conflict: A has carol here"},
		changesOnTheWay(t, s, "verdict", func() string {
			things := thingsByPath(s)
			return things["mirror"].Say + "|" + things["cluster:2/losses"].Say
		}))
}

func TestAFailoverCountsEachToolByItself(t *testing.T) {
	s := atTheEnd(t, "mirror", `cluster latency=1ms mirror.version=1
cluster latency=1ms mirror.version=1
topic orders
producer shop
produce shop orders count=350
consume reporter orders group=report
commit reporter
produce shop orders count=650
consume invoicer orders group=billing
commit invoicer
mirror a-to-b start from=1 on=2 topics=(orders)
mirrormaker mm from=1 on=2 topics=(orders) sync.group.offsets.enabled=true
wait 2m
produce shop orders count=50
consume invoicer orders group=billing
commit invoicer
wait 100ms
cut b1 2b1
cut b1 mm
produce shop orders count=20
kill b1
mirror a-to-b stop topics=(orders)
wait 1s
consume invoicer-b orders group=billing on=2
consume invoicer-b A.orders group=billing on=2
consume reporter-b orders group=report on=2
consume reporter-b A.orders group=report on=2

say at=again subject=(offset:349, offset:999, client:billing, client:report) show=(positions, costs)
en: Both groups read both copies.

start b1
heal b1 2b1
wait 1m
mirror b-to-a start from=2 on=1 topics=(orders)
wait 5s`, "")
	do(t, s, "picture full", "seek stop=again")
	for _, size := range stageSizes {
		assert.Subset(t, stageTexts(s, size), []string{"report reread 349", "billing reread 50"})
		assert.NotContains(t, stageTexts(s, size), "lost for good")
	}
	assert.Subset(t, stageTexts(s, stageSizes[0]), []string{"missing at failover", "399"})
	do(t, s, "seek stop=end")
	assert.Subset(t, stageTexts(s, stageSizes[0]), []string{"missing at failover", "lost for good"})
}
