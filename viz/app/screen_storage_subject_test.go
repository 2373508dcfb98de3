//go:build full

package app

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// storageStop opens a stop of a lesson, after some commands that semicolons separate.
func storageStop(t *testing.T, s *Session, lesson, setup, stop string) {
	do(t, s, "lesson "+lesson, "picture subject")
	if setup != "" {
		do(t, s, strings.Split(setup, "; ")...)
	}
	do(t, s, "seek stop="+stop)
}

func TestStorageStopsShowTheirSubjectAndLittleElse(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	for _, c := range []struct {
		lesson, setup, stop string
		shown, absent       string // separated by commas
	}{
		{"segments", "", "setting", "0000.log,1 MiB,5 kB record", "zoom,5070"},
		{"segments", "", "roll", "0206.log,914 B over the limit,a new segment", "zoom"},
		{"segments", "", "three", "0000.log,0206.log,953 160 B,offset 206–411", "magnified"},
		{"rolling", "", "future", "5 h ago,50 min ahead,segment.ms=", "retention.ms"},
		{"rolling", "", "late", "first record: 10 min ago", ".log"},
		{"index", "", "offset", "scanned 15–17,3 records read", ".timeindex"},
		{"codecs", "", "small", "94 B with gzip", "segment.bytes"},
		{"codecs", "", "compared", "|uncompressed|,|lz4|,|gzip|,|zstd|", "offset"},
		{"retention", "", "overdue", "|alice|placed|,9 d", ".log"},
		{"retention", "", "dropped", "file deleted,stayed for 13 d", " MB|"},
		{"retention", "", "trimmed", "retention.bytes = 200 B,log size: 231 B", ".log"},
		{"retention", "", "skipped", "1 unread,billing skipped offset 1,Missed bob", ".log"},
		{"compaction", "", "setting", "accounts-0,|carol|v1|", ".log"},
		{"compaction", "", "before", "|alice|v1|,|alice|v3|,|dave|v1|", "erin,billing"},
		{"compaction", "", "pass", "|alice|v1|,records left", "|removed|,search"},
		{"compaction", "variant short", "pass", "|biz-key-1|round3|,|biz-key-8|", "…,search"},
		{"compaction", "variant short", "second", "506 of 534,biz-key-8", "fill"},
		{"tombstone-calendar", "", "caught-up", "Still has alice,|alice|100|", "dirty"},
		{"tombstone-calendar", "set away=12h", "caught-up", "Deleted alice", "Still"},
		{"policies", "", "aged", "Recent records,|bob|", ".log"},
		{"tiers", "", "whole", "log start offset 0,|carol|", ".log"},
		{"why-not-compacted", "", "closed", "a transaction blocks it", "no transaction"},
		{"recovery", "", "files", "recovery point: 20", "lost"},
		{"why-not-compacted", "", "list", "open at offset 8,coffee,cheese", "item-,offset map"},
		{"why-not-compacted", "", "half", "50 %,dirty ratio", "cheese"},
		{"configs", "", "fixed", "INVALID_REQUEST", ".log|"},
		{"crash-while-cleaning", "", "killed", ".log.cleaned,offline,|bob|,|carol|", ".swap"},
		{"recovery", "", "down", "incomplete batch,missing", ".snapshot"},
		{"recovery", "", "checked", "lost: 1", ".snapshot"},
		{"configs", "", "own", "records kept", "deleted by retention"},
	} {
		storageStop(t, s, c.lesson, c.setup, c.stop)
		for _, size := range pageStages {
			text := stageText(s, size)
			for want := range strings.SplitSeq(c.shown, ",") {
				assert.Contains(t, text+strings.ReplaceAll(text, "|", " "), want,
					"%s %s %v", c.lesson, c.stop, size)
			}
			for unwanted := range strings.SplitSeq(c.absent, ",") {
				assert.NotContains(t, text, unwanted, "%s %s %v", c.lesson, c.stop, size)
			}
		}
	}
}

func TestOnlyACrashReplaysTheBatchesAfterTheSnapshot(t *testing.T) {
	for end, isCrash := range map[string]bool{"kill b1 torn": true, "stop b1": false} {
		s := atTheEnd(t, "start", `cluster
topic orders segment.bytes=1048576
producer shop linger.ms=0
produce shop orders count=25 size=100000 every=10s
`+end+"\nstart b1", "focus=b1 subject=(segment:20) show=(startup, snapshot)")
		for _, size := range pageStages {
			text := stageText(s, size)
			assert.Contains(t, text, "|.snapshot|", end)
			assert.Contains(t, text, "|20|21|22|23|", end)
			assert.Equal(t, isCrash, strings.Contains(text, "replayed after .snapshot"), end)
		}
	}
}

func TestALargeSegmentTellsTheAgesOfItsRecords(t *testing.T) {
	s := atTheEnd(t, "calendar", `cluster
topic events retention.ms=3600000 segment.bytes=1048576
producer shop
produce shop events count=600 size=5000 every=5s
wait 20m`, "subject=(segment:0) show=(time-axis)")
	assert.Contains(t, stageText(s, pageStages[0]),
		"|oldest record is 1 h 9 min old|newest record is 52 min old|")
	do(t, s, "select events-0/b1/206.log")
	assert.Regexp(t, `age of the newest record 35.min`, fmt.Sprint(s.Status().Selected))
}

func TestFullStoragePictureHasEveryPartThatIsNotHidden(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	for _, c := range []struct{ lesson, stop, part, text string }{
		{"segments", "three", "file-names", "0412.log"},
		{"segments", "three", "sizes", "953 160 B"},
		{"segments", "three", "configs", "segment.ms="},
		{"segments", "three", "size-limit", "segment.bytes ="},
		{"segments", "setting", "zoom", "zoom"},
		{"codecs", "compared", "codecs", "|lz4|"},
		{"codecs", "sent", "batches", "52 records"},
		{"retention", "predict", "time-axis", "older than the limit"},
		{"retention", "trimmed", "retention-size", "log size"},
		{"tombstone-calendar", "away", "positions", "group billing"},
		{"compaction", "before", "table", "has read 8"},
		{"tiers", "offloaded", "log-start", "log start offset"},
		{"index", "offset", "time-index", ".timeindex"},
		{"index", "offset", "offset-index", "|.index|"},
		{"why-not-compacted", "list", "checklist", "offset map"},
		{"configs", "file", "sources", "server.properties"},
		{"configs", "file", "source-notes", "read at startup"},
		{"recovery", "checked", "startup", "Startup"},
		{"recovery", "checked", "snapshot", ".snapshot"},
		{"recovery", "checked", "page-cache", "recovery point"},
	} {
		s.figure.Hide = nil
		storageStop(t, s, c.lesson, "picture full", c.stop)
		assert.Contains(t, stageText(s, pageStages[0]), c.text, c.part)
		s.figure.Hide = []string{c.part}
		s.changed()
		assert.NotContains(t, stageText(s, pageStages[0]), c.text, c.part)
	}
}

func TestFillersDoNotFoldTheGoalOfCompaction(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	storageStop(t, s, "compaction", "", "free")
	do(t, s, "produce app accounts count=100 key=new-%d size=5000", "end")
	for _, size := range pageStages {
		assert.Contains(t, stageText(s, size), "|dave|v1|")
		assert.Contains(t, stageText(s, size), "|dave|v2|")
		assert.NotContains(t, stageText(s, size), "new-")
	}
}

func TestKeptRecordsAreFoldedBeforeTheirKeysAreCut(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	for _, stop := range []string{"before", "guess"} {
		storageStop(t, s, "compaction", "variant short; picture full", stop)
		for _, phone := range []draw.Pt{{X: 390, Y: 324}, {X: 360, Y: 320}} {
			text := stageText(s, phone)
			assert.Contains(t, text, "|biz-key-1|round2|", "%s %v", stop, phone)
			assert.Contains(t, text, "|×7|", "%s %v", stop, phone)
			assert.NotRegexp(t, `\|…\d\||key-[1-6]\|\d\|`, text, "%s %v", stop, phone)
		}
	}
}

func TestANamedOffsetIsWrittenInABarThatIsHighEnough(t *testing.T) {
	s := openOwn(t, `lesson id=named screen=stage
en: A named offset

cluster
topic events segment.bytes=1048576
producer app linger.ms=0
produce app events count=600 size=5000
say at=three subject=(segment:0, segment:206, segment:412, offset:300) show=(byte-scale)
en: The second segment holds the named offset.
`)
	assert.Contains(t, stageText(s, pageStages[0]), "|300|")
}

func TestEveryStorageScreenSaysWhatIsWrongWithItsReplicas(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none", Lang: "en"})
	for commands, state := range map[string]string{
		"kill b1\nwait 2s":     "|Broker 1|offline|",
		"slow b1 by=1s":        "|Broker 1|slow|",
		"cut b1 ctl\nwait 15s": "|Broker 1: isolated|still acts as leader|",
		"cut b3 b1\nproducer q acks=1\nproduce q t key=b value=2\nwait 1m": "|Broker 3: not in ISR|",
	} {
		for _, screen := range strings.Fields("stage calendar checklist index settings start") {
			for _, options := range []string{"", "subject=(key:a)"} {
				require.NoError(t, s.OpenLesson(figure(screen, threeReplicas+commands, options)))
				for _, size := range []draw.Pt{{X: 760, Y: 140}, {X: 390, Y: 424}} {
					assert.Contains(t, stageText(s, size), state, "%s %s %v", screen, options, size)
				}
			}
		}
	}
}

func TestARecordKeepsItsMarksWhenItIsDrawnInBytes(t *testing.T) {
	const aborted = "cluster brokers=1\ntopic t segment.bytes=1048576\n" +
		"producer p transactional.id=x\ntxn p init\ntxn p begin\n" +
		"produce p t count=2 size=100000\ntxn p abort\nwait 1s"
	s := open(t, Options{Chrome: Canvas, Motion: "none", Lang: "en"})
	for _, options := range []string{"", "subject=(offset:1) show=(byte-scale, legend)"} {
		require.NoError(t, s.OpenLesson(figure("stage", aborted, options)))
		assert.Contains(t, stageText(s, pageStages[0]), s.say("legend.aborted"), options)
	}
}

func TestALogTooLongToRememberShowsItsNewestAndSelectedRecords(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none", Lang: "en"})
	require.NoError(t, s.OpenLesson(figure("stage", "cluster brokers=1\n"+
		"topic t cleanup.policy=compact\nproducer p\nproduce p t count=5000 key=k%d value=v", "")))
	require.Empty(t, s.run().Copies().Held)
	for _, size := range pageStages {
		do(t, s, "select")
		assert.Contains(t, stageText(s, size), "|k4999|", size)
		assert.NotContains(t, stageText(s, size), "|k70|", size)
		do(t, s, "select t-0/b1/70")
		assert.Contains(t, stageText(s, size), "|k70|", size)
	}
}

func TestTablesHaveWhatTheStoragePictureLeavesOut(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none", Lang: "en"})
	tablesAt := func(stop string) string {
		storageStop(t, s, "tombstone-calendar", "", stop)
		return strings.Join(strings.Fields(fmt.Sprint(s.Tables())), " ")
	}
	early, late := tablesAt("buried"), tablesAt("caught-up")
	for _, fact := range []string{"[alice 100 (the consumer missed the delete) 0]", "read up to 4",
		"delete horizon of alice", "tombstone of alice removed"} {
		assert.Contains(t, late, fact)
		assert.NotContains(t, early, fact)
	}
	assert.Contains(t, early, "tombstone of alice written")
	assert.Contains(t, early, "last write")
	assert.Contains(t, tablesAt("away"), "[alice 100 0]")
}

func TestTheChecklistNamesARemedyOnceTheQuestionIsAnswered(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none", Lang: "en"})
	const remedy = "min.cleanable.dirty.ratio=0.49"
	storageStop(t, s, "why-not-compacted", "picture full", "guess")
	assert.NotContains(t, s.Frame(1440, 900).String(), remedy)
	do(t, s, "seek stop=half")
	assert.Contains(t, stageText(s, draw.P(1440, 900)), remedy)
}
