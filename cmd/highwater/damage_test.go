package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/cleaner"
	"highwater/core/errcode"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/tests/support/fixedseed"
	counter "highwater/tests/support/tally"
)

// randomLog writes a random log: plain or compacted, with or without transactions.
type randomLog struct {
	log           *log.Log
	now           int64
	times         []int64
	epoch         int32
	transactional bool
	producers     [2]struct {
		epoch    int16
		sequence int32
	}
}

func drawLog(t *rapid.T) *randomLog {
	c := log.DefaultConfig()
	c.Compact = rapid.Bool().Draw(t, "compact")
	c.Delete, c.IndexIntervalBytes, c.DeleteRetentionMs = !c.Compact, 100, 20
	h := &randomLog{now: 1_700_000_000_000, transactional: rapid.Bool().Draw(t, "transactional")}
	h.log = log.New("t-0", c, h.now)
	h.log.TopicID[0] = 1
	h.log.BecomeLeader(0)
	h.produce(t)
	for range rapid.IntRange(8, 40).Draw(t, "steps") {
		h.now += 10 * int64(rapid.IntRange(0, 2).Draw(t, "tick"))
		h.step(t)
		h.log.SetHW(h.log.EndOffset)
	}
	h.log.DeleteDoomed(h.now + 3_600_000)
	h.log.Close()
	return h
}

func (h *randomLog) step(t *rapid.T) {
	switch l, what := h.log, rapid.IntRange(0, 15).Draw(t, "step"); {
	case what == 1, what == 8:
		l.Roll(h.now)
	case what == 3, what == 9, what == 10:
		id := rapid.IntRange(0, 1).Draw(t, "producer")
		if p := &h.producers[id]; p.sequence > 0 {
			p.epoch, p.sequence = p.epoch+1, 0
			_, code := l.AppendMarker(log.Marker{ProducerID: int64(id), Epoch: p.epoch,
				Commit: rapid.Bool().Draw(t, "commit"), TransactionVersion: 2}, h.epoch, h.now)
			require.Equal(t, errcode.None, code)
		}
	case what == 4 && l.Config.Compact:
		plan := cleaner.Decide(l, cleaner.Settings{}, h.now)
		cleaner.Apply(l, &plan)
	case what == 11 && l.Config.Delete:
		l.DeleteRecords(l.LogStart + (l.LastStableOffset()-l.LogStart)/2)
		l.DeleteOldSegments(h.now)
	case what == 12:
		h.epoch++
		l.BecomeLeader(h.epoch)
	default:
		h.produce(t)
	}
}

func (h *randomLog) produce(t *rapid.T) {
	spec := record.NewSpec(rapid.SampledFrom([]record.Codec{record.None, record.LZ4}).
		Draw(t, "codec"))
	var records []record.Record
	for i := range rapid.IntRange(1, 3).Draw(t, "records") {
		r := record.Record{Offset: int64(i), Timestamp: h.now,
			Key: []byte{'a' + byte(rapid.IntRange(0, 5).Draw(t, "key"))}}
		if rapid.IntRange(0, 5).Draw(t, "tombstone") < 5 {
			r.Value = fmt.Append(nil, h.log.EndOffset)
		}
		records = append(records, r)
	}
	if id := rapid.IntRange(0, 2).Draw(t, "producer"); h.transactional && id < 2 {
		p := &h.producers[id]
		spec.ProducerID, spec.ProducerEpoch, spec.BaseSequence = int64(id), p.epoch, p.sequence
		spec.Transactional, p.sequence = true, p.sequence+int32(len(records))
	}
	_, code := h.log.AppendLeader(record.Build(spec, records), h.epoch, h.now)
	require.Equal(t, errcode.None, code)
	h.times = append(h.times, h.now)
}

// files returns the log directory by path. If stale, the checkpoints are those of the last roll,
// and the snapshot of a clean shutdown is left out unless it holds an open transaction.
func (h *randomLog) files(stale bool) map[string][]byte {
	var points checkpoints
	points.add("t 0 ", h.log)
	if stale {
		points.recovery[0] = fmt.Sprint("t 0 ", h.log.ActiveSegment().BaseOffset)
		points.hw = points.recovery
	}
	files := map[string][]byte{}
	for _, f := range points.files(h.now) {
		files[f.Name] = f.Data
	}
	for _, f := range h.log.Files() {
		files["t-0/"+f.Name] = f.Data
	}
	if stale && h.log.ActiveSegment().Size > 0 && h.log.LastStableOffset() == h.log.EndOffset {
		delete(files, fmt.Sprintf("t-0/%020d.snapshot", h.log.EndOffset))
	}
	return files
}

// damage is a change to one file. Its data is nil if the file is removed.
type damage struct {
	file, kind string
	data       []byte
}

// drawDamage picks a kind of file first, so that the rare kinds are not crowded out.
func drawDamage(t *rapid.T, files map[string][]byte) damage {
	kind := rapid.SampledFrom([]string{".log", ".txnindex", ".log", ".index", ".timeindex",
		"offset-checkpoint", ".snapshot", ".log", "epoch-checkpoint", ""}).Draw(t, "kind of file")
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(files)), func(name string) bool {
		return !strings.HasSuffix(name, kind) || len(files[name]) == 0
	})
	if len(names) == 0 {
		return drawDamage(t, files)
	}
	d := damage{file: rapid.SampledFrom(names).Draw(t, "file")}
	d.data = slices.Clone(files[d.file])
	// starts are the positions of the file's batches or entries.
	starts := []int{0}
	for {
		at := starts[len(starts)-1]
		size := map[string]int{".index": 8, ".timeindex": 12, ".txnindex": 34}[path.Ext(d.file)]
		if path.Ext(d.file) == ".log" {
			size = 12 + int(number(d.data, at+8, 4))
		}
		if size == 0 || at+size >= len(d.data) {
			break
		}
		starts = append(starts, at+size)
	}
	start := rapid.SampledFrom(starts).Draw(t, "batch")
	inside := rapid.IntRange(start, len(d.data)-1).Draw(t, "byte")
	d.kind = rapid.SampledFrom([]string{"header flip", "flip", "cut at a batch", "cut inside",
		"removed", "zeroed", "emptied"}).Draw(t, "damage")
	switch d.kind {
	case "header flip": // the base offset, length, leader epoch and magic are outside the CRC
		inside = min(start+rapid.SampledFrom([]int{7, 15, 16, 11, 6, 0, 8, 12}).Draw(t, "field"),
			len(d.data)-1)
		fallthrough
	case "flip":
		d.data[inside] ^= 1 << rapid.IntRange(0, 7).Draw(t, "bit")
	case "cut at a batch":
		d.data = d.data[:start]
	case "cut inside":
		d.data = d.data[:inside]
	case "removed":
		d.data = nil
	case "zeroed":
		clear(d.data[start:])
	case "emptied":
		d.data = []byte{}
	}
	return d
}

// covers reports whether an unchecked thing is the very place where the damage could hide.
func (d *damage) covers(u jsonUnchecked, offset int64) bool {
	if offset < u.First || u.Last >= 0 && offset > u.Last {
		return false
	}
	cut := path.Ext(d.file) == ".log" && (d.kind == "cut at a batch" || d.kind == "emptied" ||
		d.kind == "cut inside")
	moved := path.Ext(d.file) == ".log" && strings.HasSuffix(d.kind, "flip")
	switch u.Key {
	case "log-end":
		return cut
	case "gaps":
		return cut || moved
	case "log-start", "deleted-records":
		return d.file == startCheckpoint
	case "time-index":
		return path.Ext(d.file) == ".timeindex" && d.kind != "removed"
	case "txn-index":
		return path.Ext(d.file) == ".txnindex" && strings.HasSuffix(d.kind, "flip")
	case "producer-state":
		return path.Ext(d.file) == ".snapshot"
	}
	return false
}

// cutMarkers returns the offsets of the markers that a cut has removed after a changed offset.
// Consumers never see a marker: its loss shows at the records of its transaction.
func (d *damage) cutMarkers(whole []byte, changed int64) (offsets []int64) {
	const lengthAt, lengthEnd, flagsAt, controlFlag = 8, 12, 22, 0x20
	if path.Ext(d.file) != ".log" {
		return nil
	}
	for at := 0; at < len(whole); at += lengthEnd + int(number(whole, at+lengthAt, 4)) {
		offset := number(whole, at, 8)
		if at >= len(d.data) && whole[at+flagsAt]&controlFlag != 0 && offset > changed {
			offsets = append(offsets, offset)
		}
	}
	return offsets
}

// differences returns the offsets of the observations that only one of two consumers made.
func differences(a, b []observation) (offsets []int64) {
	for _, x := range slices.Concat(a, b) {
		if !slices.Contains(a, x) || !slices.Contains(b, x) {
			offsets = append(offsets, x.offset)
		}
	}
	return offsets
}

func writeFiles(t require.TestingT, root string, files map[string][]byte) {
	require.NoError(t, os.RemoveAll(root))
	require.NoError(t, os.MkdirAll(filepath.Join(root, "t-0"), 0o700))
	for name, data := range files {
		require.NoError(t, os.WriteFile(filepath.Join(root, name), data, 0o600))
	}
}

// verdictOn says who reports damage that changes what consumers see at some offsets, or which limit
// of inspect covers it.
func verdictOn(t *rapid.T, d *damage, offsets []int64, dir, intact, policy string) string {
	status, out, errs := runWith("inspect", dir, "-json")
	require.NotEqual(t, exitUsage, status, errs)
	if status == exitFailed {
		return "reported by inspect"
	}
	var report struct{ Unchecked []jsonUnchecked }
	require.NoError(t, json.Unmarshal([]byte(out), &report))
	i := slices.IndexFunc(report.Unchecked, func(u jsonUnchecked) bool {
		return slices.ContainsFunc(offsets, func(offset int64) bool { return d.covers(u, offset) })
	})
	require.GreaterOrEqual(t, i, 0, "%s, %s: consumers see a change at %v, but inspect says\n%s",
		d.file, d.kind, offsets, out)
	status, _, _ = runWith("compare", dir, intact, "-set", policy)
	if status == exitFailed {
		return "reported by compare, and named by inspect as " + report.Unchecked[i].Key
	}
	return "only named as " + report.Unchecked[i].Key
}

// An intact directory is healthy. After any damage to one file that a consumer can see, inspect
// reports a problem, or names a limit that fits both the kind of damage and its offsets.
func TestVisibleDamageIsReportedOrNamedAsALimit(t *testing.T) {
	verdicts := map[string]int{}
	visible := counter.AtLeast(t, 300, "damaged files that change what a consumer sees")
	rapid.Check(t, damageProperty(t, verdicts, visible))
	named := 0
	for _, verdict := range slices.Sorted(maps.Keys(verdicts)) {
		t.Log(verdicts[verdict], verdict)
		if strings.HasPrefix(verdict, "only named") {
			named += verdicts[verdict]
		}
	}
	require.Less(t, 10*named, verdicts["reported by inspect"], "limits must stay the exception")
}

// In this case a segment loses a COMMIT, and no record with it.
func TestACutMarkerIsNamedAsAGap(t *testing.T) {
	verdicts := map[string]int{}
	fixedseed.Replay(t, "34827425540218", damageProperty(t, verdicts, &counter.Counter{}))
	require.Contains(t, fmt.Sprint(verdicts), "as gaps")
}

// damageProperty damages ten files of a random log, one at a time, and counts the verdicts.
func damageProperty(t *testing.T, verdicts map[string]int,
	visible *counter.Counter) func(*rapid.T) {
	intact, damaged := filepath.Join(t.TempDir(), "a"), filepath.Join(t.TempDir(), "b")
	return func(t *rapid.T) {
		h := drawLog(t)
		files := h.files(rapid.Bool().Draw(t, "stale checkpoints"))
		writeFiles(t, intact, files)
		writeFiles(t, damaged, files)
		status, text := highwater("inspect", filepath.Join(intact, "t-0"))
		require.Equal(t, exitOK, status, text)
		policy := map[bool]string{true: "cleanup.policy=compact", false: "cleanup.policy=delete"}
		before := serve(files).observe(h.times)
		for range 10 {
			d, changed := drawDamage(t, files), maps.Clone(files)
			changed[d.file] = d.data
			if d.data == nil {
				delete(changed, d.file)
			}
			offsets := differences(before, serve(changed).observe(h.times))
			visible.If(offsets != nil)
			if offsets == nil {
				verdicts["not visible"]++
				continue
			}
			offsets = append(offsets, d.cutMarkers(files[d.file], slices.Min(offsets))...)
			file := filepath.Join(damaged, d.file)
			require.NoError(t, os.Remove(file))
			if d.data != nil {
				require.NoError(t, os.WriteFile(file, d.data, 0o600))
			}
			verdicts[verdictOn(t, &d, offsets, filepath.Join(damaged, "t-0"),
				filepath.Join(intact, "t-0"), policy[h.log.Config.Compact])]++
			require.NoError(t, os.WriteFile(file, files[d.file], 0o600))
		}
	}
}
