package cleaner

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/log"
	"highwater/core/why"
)

// Question is one line of the checklist that answers why a log is not compacted.
type Question uint8

// The questions, in the order in which a broker comes to them. Have and Want of a Check are
const (
	// AskPolicy: does cleanup.policy have compact?
	AskPolicy Question = iota
	// AskActive: is anything dirty below the active segment? Its size, and that at which it rolls.
	AskActive
	// AskTransaction: does an open transaction hold closed segments back? The last stable offset,
	// and the high watermark.
	AskTransaction
	// AskReplicas: does the high watermark hold them back? It, and the log end offset.
	AskReplicas
	// AskLag: are they older than min.compaction.lag.ms? The age of the first that is not, and the
	// setting.
	AskLag
	// AskDirty: is there a whole closed segment to clean? The first dirty offset, and the first
	// that may not be cleaned.
	AskDirty
	// AskRatio: is the dirty ratio greater than min.cleanable.dirty.ratio? Both, in ppm.
	AskRatio
	// AskHorizon: may deletions and markers go? The ms until the last of them may, and how many
	// batches wait.
	AskHorizon
	// AskUncleanable: has a pass died, so that the partition is left alone until a restart? The
	// base of a damaged segment, -1 if there is none.
	AskUncleanable
	// AskMap: does the offset map take all keys of the dirty part? Its records, and the keys that
	// it takes.
	AskMap
	// AskCleaner: does the broker have a cleaner at all? Only one without is asked.
	AskCleaner
	// AskRecordSize: is every compressed record within max.decompressed.message.bytes? The size of
	// the largest, and the setting. Only a log with a larger one is asked.
	AskRecordSize
)

// String is the name that programs read.
func (q Question) String() string {
	return [...]string{"policy", "active-segment", "open-transaction", "high-watermark", "lag",
		"dirty", "ratio", "horizon", "uncleanable", "map", "cleaner", "record-size"}[q]
}

// Answer is how a line of the checklist stands.
type Answer uint8

// The answers.
const (
	// Green: this does not keep the log from being compacted.
	Green Answer = iota
	// Red: this does, or keeps a part of it.
	Red
	// Unknown: whoever asked does not know enough, as when only the files are there.
	Unknown
)

// String is the name that programs read.
func (a Answer) String() string { return [...]string{"green", "red", "unknown"}[a] }

// ChangeKind says what is to be done.
type ChangeKind uint8

// The kinds of changes.
const (
	// SetConfig gives the setting Key the value Value, a ratio in ppm; words have none.
	SetConfig ChangeKind = iota
	// WaitMs lets so many ms pass.
	WaitMs
	// WriteBytes appends so many bytes, and lets the segment close.
	WriteBytes
	// WriteRecord appends a record once so many ms have passed: that closes the active segment.
	WriteRecord
	// EndTransaction ends the transaction of the producer Value.
	EndTransaction
	// CatchUp lets the followers copy what they lack.
	CatchUp
	// Restart starts the broker again, once the damage is mended.
	Restart
)

// String is the name that programs read.
func (k ChangeKind) String() string {
	return [...]string{"set-config", "wait-ms", "write-bytes", "write-record", "end-transaction",
		"catch-up", "restart"}[k]
}

// Change is the smallest change that turns a line green; one of several is enough.
type Change struct {
	Kind  ChangeKind
	Key   string
	Value int64
}

// Setting is what SetConfig sets, as kafka-configs.sh takes it.
func (c *Change) Setting() string {
	switch c.Key {
	case "cleanup.policy":
		return c.Key + "=compact"
	case "log.cleaner.enable":
		return c.Key + "=true"
	case "min.cleanable.dirty.ratio":
		part := strconv.FormatInt(million+c.Value%million, 10)[1:]
		text := strconv.FormatInt(c.Value/million, 10) + "." + part
		return c.Key + "=" + strings.TrimRight(strings.TrimRight(text, "0"), ".")
	}
	return c.Key + "=" + strconv.FormatInt(c.Value, 10)
}

// Check is a line of the checklist with its numbers.
type Check struct {
	Question   Question
	Answer     Answer
	Have, Want int64
	Changes    []Change
}

// Known is what the checklist needs besides the log.
type Known struct {
	// Config and HW say that the topic's settings and the high watermark are known, and not only
	// assumed.
	Config, HW bool
	// Uncleanable says whether the broker has marked the partition.
	Uncleanable Answer
	// Damage is the base of a segment at which a pass would die, -1 without one.
	Damage int64
	// Records is how many records the part that can be cleaned has.
	Records int64
	// Horizons counts the batches with a delete horizon, LastHorizon is the latest.
	Horizons, LastHorizon int64
	// Open is the producer of the oldest open transaction, -1 without one.
	Open int64
	// LargestRecord is the decompressed size of the largest compressed record that a pass reads, 0
	// if that is not known.
	LargestRecord int64
}

// KnownOf is what a broker knows of its own log.
func KnownOf(l *log.Log, uncleanable bool) Known {
	k := Known{Config: true, HW: true, Damage: -1, Open: -1}
	if uncleanable {
		k.Uncleanable = Red
	}
	if p := l.Producers.Open(); p != nil {
		k.Open = p.ID
	}
	for _, s := range l.Segments[:len(l.Segments)-1] {
		for i := range s.Batches {
			b := &s.Batches[i]
			if b.LastOffset() >= l.CleanerCheckpoint {
				k.Records += int64(max(b.Count, 0))
			}
			if ms, ok := b.DeleteHorizon(); ok {
				k.Horizons, k.LastHorizon = k.Horizons+1, max(k.LastHorizon, ms)
			}
		}
	}
	return k
}

// Checklist says line by line what keeps a log from being compacted now, and what would change it.
func Checklist(l *log.Log, s Settings, k Known, now int64) []Check {
	c := Select(l, s, now)
	var list []Check
	if !l.Config.CleanerEnabled {
		list = append(list, Check{Question: AskCleaner, Answer: Red, Changes: []Change{
			{Kind: SetConfig, Key: "log.cleaner.enable"}}})
	}
	list = append(list,
		checkPolicy(l, k), checkActive(l, &c, now), checkTransaction(l, k),
		checkReplicas(l, k), checkLag(l, &c, now), checkDirty(&c), checkRatio(l, &c),
		checkHorizon(k, now))
	limit := l.Config.MaxDecompressedBytes
	if l.Config.Rules.RecordSizeLimit && k.LargestRecord > limit {
		list = append(list, Check{Question: AskRecordSize, Answer: Red, Have: k.LargestRecord,
			Want: limit, Changes: []Change{
				{Kind: SetConfig, Key: "max.decompressed.message.bytes", Value: k.LargestRecord}}})
	}
	return append(list, checkUncleanable(k), checkMap(s, k))
}

// BlockerAfterRoll is the first check that would keep the cleaner away if the active segment rolled
// at a time. It assumes that no record is added before then, and that the followers catch up.
func BlockerAfterRoll(l *log.Log, s Settings, k Known, at int64) (c Check, isBlocked bool) {
	rolled := l.Clone()
	rolled.Roll(at)
	// A roll asks the producers for the first unstable offset, and a log's outline has none.
	rolled.HW, rolled.FirstUnstable = rolled.EndOffset, l.FirstUnstable
	x := Select(rolled, s, at)
	checks := []Check{checkTransaction(rolled, k), checkLag(rolled, &x, at), checkRatio(rolled, &x)}
	first := slices.IndexFunc(checks, func(c Check) bool { return c.Answer == Red })
	if first < 0 {
		return Check{}, false
	}
	return checks[first], true
}

func checkPolicy(l *log.Log, k Known) Check {
	c := Check{Question: AskPolicy}
	switch {
	case !k.Config:
		c.Answer = Unknown
	case !l.Config.Compact:
		c.Answer, c.Changes = Red, []Change{{Kind: SetConfig, Key: "cleanup.policy"}}
	}
	return c
}

func checkActive(l *log.Log, x *Choice, now int64) Check {
	active := l.ActiveSegment()
	c := Check{Question: AskActive, Have: int64(active.Size), Want: l.Config.SegmentSize()}
	if active.Size == 0 || x.FirstDirty < active.BaseOffset {
		return c
	}
	c.Answer = Red
	if ts, ok := active.FirstTimestamp(); ok {
		left := max(ts+l.Config.MaxSegmentMs()-now+1, 0)
		c.Changes = append(c.Changes, Change{Kind: WriteRecord, Value: left},
			Change{Kind: WriteBytes, Value: max(c.Want-c.Have+1, 0)})
	}
	return c
}

func checkTransaction(l *log.Log, k Known) Check {
	stable := l.LastStableOffset()
	c := Check{Question: AskTransaction, Have: stable, Want: l.HW}
	if stable < l.HW && stable < l.ActiveSegment().BaseOffset {
		c.Answer = Red
		c.Changes = []Change{{Kind: EndTransaction, Value: k.Open}}
	}
	return c
}

func checkReplicas(l *log.Log, k Known) Check {
	c := Check{Question: AskReplicas, Have: l.HW, Want: l.EndOffset}
	switch {
	case !k.HW:
		c.Answer = Unknown
	case l.HW < l.ActiveSegment().BaseOffset:
		c.Answer, c.Changes = Red, []Change{{Kind: CatchUp}}
	}
	return c
}

func checkLag(l *log.Log, x *Choice, now int64) Check {
	c := Check{Question: AskLag, Want: l.Config.MinCompactionLagMs}
	if x.BoundBy != why.BoundByMinCompactionLag {
		return c
	}
	c.Answer = Red
	c.Have = now - l.Segments[l.SegmentIndex(x.BoundSegment)].LargestTimestamp()
	c.Changes = []Change{{Kind: WaitMs, Value: c.Want - c.Have},
		{Kind: SetConfig, Key: "min.compaction.lag.ms", Value: max(c.Have, 0)}}
	return c
}

func checkDirty(x *Choice) Check {
	c := Check{Question: AskDirty, Have: x.FirstDirty, Want: x.FirstUncleanable}
	if x.clean() {
		c.Answer = Red
	}
	return c
}

// checkRatio: the ratio must be greater than the setting; equal is not enough. A log whose dirty
// part has passed max.compaction.lag.ms is cleaned whatever its ratio.
func checkRatio(l *log.Log, x *Choice) Check {
	limit, total := l.Config.MinCleanableDirtyPPM, x.CleanBytes+x.CleanableBytes
	c := Check{Question: AskRatio, Have: x.RatioPPM(), Want: limit}
	if total > 0 && greater(x.CleanableBytes, total, limit) ||
		x.MustCleanNow && x.CleanableBytes > 0 {
		return c
	}
	c.Answer = Red
	if x.CleanableBytes == 0 {
		return c
	}
	const hundredth = 10_000
	lower := c.Have / hundredth * hundredth
	if !greater(x.CleanableBytes, total, lower) {
		lower -= hundredth
	}
	if lower <= 0 {
		lower = c.Have - 1
	}
	c.Changes = []Change{{Kind: SetConfig, Key: "min.cleanable.dirty.ratio", Value: max(lower, 0)}}
	if limit < million {
		// The least n for which (dirty+n)/(total+n) is greater than the limit.
		lacks := total*limit - x.CleanableBytes*million
		more := lacks/(million-limit) + 1
		c.Changes = append(c.Changes, Change{Kind: WriteBytes, Value: more})
	}
	return c
}

func checkHorizon(k Known, now int64) Check {
	c := Check{Question: AskHorizon, Want: k.Horizons}
	if k.Horizons > 0 && k.LastHorizon > now {
		c.Answer, c.Have = Red, k.LastHorizon-now
		c.Changes = []Change{{Kind: WaitMs, Value: c.Have}}
	}
	return c
}

func checkUncleanable(k Known) Check {
	c := Check{Question: AskUncleanable, Answer: k.Uncleanable, Have: k.Damage}
	if k.Damage >= 0 {
		c.Answer = Red
	}
	if c.Answer == Red {
		c.Changes = []Change{{Kind: Restart}}
	}
	return c
}

func checkMap(s Settings, k Known) Check {
	c := Check{Question: AskMap, Have: k.Records, Want: Usable(s.slots())}
	if c.Have > c.Want {
		c.Answer = Unknown // some records may share a key
		c.Changes = []Change{{Kind: SetConfig, Key: "log.cleaner.dedupe.buffer.size",
			Value: (c.Have + 1) * 10 / 9 * SlotSize}}
	}
	return c
}
