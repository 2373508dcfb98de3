package lesson

import (
	"slices"
	"strings"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/sim/outage"
)

// lookupFact describes the latest index lookup of a run; it is none before the first.
func lookupFact(run outage.Source, fact, what string) (value, error) {
	var latest event.Event
	found := false
	for n := run.Len(); n > 0 && !found; n-- {
		for _, e := range run.Step(n).Events {
			if e.Kind == event.LookedUp {
				latest, found = e, true
			}
		}
	}
	scan := eventview.LookedUp(&latest)
	v, err := pick(fact, what,
		[]named{{"offset", latest.To}, {"position", scan.Position}, {"bytes", scan.ScannedBytes}})
	v.none = !found
	return v, err
}

// newestCodec names the codec of a log's newest batch, or is "empty".
func newestCodec(l *log.Log) value {
	for _, segment := range slices.Backward(l.Segments) {
		if n := len(segment.Batches); n > 0 {
			if codec := segment.Batches[n-1].Codec(); codec != 0 {
				return value{name: codec.String()}
			}
			return value{name: "uncompressed"}
		}
	}
	return value{name: "empty"}
}

// compressionFact is one of these, or none if the log has no such batches:
//
//	newest         the size of the newest batch
//	bytes.CODEC    the size of all batches with a codec
//	percent.CODEC  their size per record, as a percentage of that of the uncompressed batches
func compressionFact(l *log.Log, what string) (v value, ok bool) {
	kind, codec, _ := strings.Cut(what, ".")
	known := slices.Contains([]string{"none", "gzip", "snappy", "lz4", "zstd"}, codec)
	if what != "newest" && (kind != "bytes" && kind != "percent" || !known) {
		return value{}, false
	}
	var newest, bytes, records, plainBytes, plainRecords int64
	for i := range l.Segments {
		for j := range l.Segments[i].Batches {
			batch := &l.Segments[i].Batches[j]
			newest = int64(batch.Size())
			if batch.Codec().String() == codec {
				bytes += newest
				records += int64(batch.Count)
			}
			if batch.Codec() == record.None {
				plainBytes += newest
				plainRecords += int64(batch.Count)
			}
		}
	}
	switch {
	case what == "newest":
		return value{n: newest, none: newest == 0}, true
	case records == 0 || kind == "percent" && plainRecords == 0:
		return value{none: true}, true
	case kind == "percent":
		return value{n: 100 * bytes * plainRecords / (plainBytes * records)}, true
	}
	return value{n: bytes}, true
}
