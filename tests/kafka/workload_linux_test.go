//go:build full

package kafka

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/twmb/franz-go/pkg/kgo"

	"highwater/explain/forecast"
)

// A workload runs for workloadTime. What it writes between watchFrom and watchTo is measured.
const (
	watchFrom    = 35 * time.Second
	watchTo      = 85 * time.Second
	workloadTime = 150 * time.Second
	pollEvery    = 100 * time.Millisecond
	deleteEvery  = 500 * time.Millisecond

	secondsPerDay = 24 * 60 * 60
	// batchOverhead is what a batch of one record takes on disk besides the value.
	batchOverhead = 78
)

// probePattern finds the deleted values, and the keys that they share with their tombstones.
var probePattern = regexp.MustCompile(`probe-(key|value)-\d{6}`)

// workload writes to a real partition at a topic's rate, and watches its directory.
type workload struct {
	*cluster
	name  string
	topic forecast.Topic
	// records and deletes are the watched writes.
	records, deletes []*kgo.Record
	polls            []poll
	// lastSeen is the last poll at which the files held a probe's key or value.
	lastSeen map[string]int
}

type poll struct {
	at          time.Time
	start, size int64
	watched     bool
}

func (w *workload) compacts() bool { return w.topic.Policy()&forecast.Compact != 0 }

func (w *workload) write() {
	client := w.connect(kgo.DefaultProduceTopic(w.name), kgo.DisableIdempotentWrite(),
		kgo.ProducerLinger(0))
	send := func(key string, value []byte) *kgo.Record {
		r := &kgo.Record{Key: []byte(key), Value: value}
		assert.NoError(w.t, client.ProduceSync(w.t.Context(), r).FirstErr())
		return r
	}
	size, rate := w.topic.Value(forecast.RecordSize), w.topic.Value(forecast.Rate)
	gap := workloadTime
	if rate > 0 {
		gap = time.Duration(size) * time.Second / time.Duration(rate/secondsPerDay)
	}
	keys := w.topic.Value(forecast.LiveData) / size
	value := make([]byte, size-batchOverhead)
	began := time.Now()
	for i, at := int64(0), time.Duration(0); at < workloadTime; i, at = i+1, at+gap {
		time.Sleep(time.Until(began.Add(at)))
		watched := rate == 0 || at >= watchFrom && at < watchTo
		r := send(fmt.Sprintf("%08d", i%keys), value)
		if watched {
			w.records = append(w.records, r)
		}
		if w.compacts() && watched && at%deleteEvery == 0 {
			key := fmt.Sprintf("probe-key-%06d", i)
			send(key, fmt.Appendf(nil, "probe-value-%06d", i))
			w.deletes = append(w.deletes, send(key, nil))
		}
		if w.topic.Policy() == forecast.CompactDelete && at%(4*deleteEvery) == 0 {
			send(fmt.Sprint("cold-", i), []byte("written once"))
		}
	}
}

func (w *workload) watch() {
	w.lastSeen = map[string]int{}
	for began := time.Now(); time.Since(began) < workloadTime; time.Sleep(pollEvery) {
		p := poll{at: time.Now(), watched: time.Since(began) >= watchFrom}
		if w.readDirectory(&p) {
			w.polls = append(w.polls, p)
		}
	}
}

// readDirectory fails while the broker renames segments.
func (w *workload) readDirectory(p *poll) bool {
	dir := filepath.Join(w.dir, "data-1", w.name+"-0")
	list := func() []string {
		files, _ := filepath.Glob(dir + "/*.log")
		if swapping, _ := filepath.Glob(dir + "/*.swap"); swapping != nil {
			return nil
		}
		return files
	}
	files := list()
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			return false
		}
		p.size += int64(len(data))
		for _, probe := range probePattern.FindAll(data, -1) {
			w.lastSeen[string(probe)] = len(w.polls)
		}
	}
	if len(files) == 0 || len(list()) != len(files) {
		return false
	}
	p.start, _ = strconv.ParseInt(filepath.Base(files[0])[:20], 10, 64)
	return true
}

// spread is an observed range.
type spread struct {
	min, max int64
	count    int
	never    bool
}

func (s *spread) add(n int64) {
	s.count++
	if s.count == 1 || n < s.min {
		s.min = n
	}
	s.max = max(s.max, n)
}

// addGone adds the time from a write to the first poll that no longer found it.
func (s *spread) addGone(r *kgo.Record, later []poll) {
	if len(later) == 0 {
		s.never = true
		return
	}
	s.add(later[0].at.Sub(r.Timestamp).Milliseconds())
}

func (w *workload) observed() map[forecast.Kind]spread {
	var age, size, value, tombstone spread
	later := w.polls
	for _, r := range w.records {
		for len(later) > 0 && later[0].start <= r.Offset {
			later = later[1:]
		}
		age.addGone(r, later)
	}
	for _, p := range w.polls {
		if p.watched {
			size.add(p.size)
		}
	}
	for _, r := range w.deletes {
		deleted := bytes.Replace(r.Key, []byte("key"), []byte("value"), 1)
		value.addGone(r, w.pollsAfter(string(deleted), r))
		tombstone.addGone(r, w.pollsAfter(string(r.Key), r))
	}
	seen := map[forecast.Kind]spread{forecast.RecordAge: age}
	if w.topic.Value(forecast.Rate) > 0 {
		seen[forecast.PartitionSize] = size
	}
	if w.compacts() {
		seen[forecast.ValueGone], seen[forecast.TombstoneGone] = value, tombstone
	}
	return seen
}

// pollsAfter are the polls after a delete at which a probe was gone for good.
func (w *workload) pollsAfter(probe string, deleted *kgo.Record) []poll {
	later := w.polls[min(w.lastSeen[probe]+1, len(w.polls)):]
	for len(later) > 0 && later[0].at.Before(deleted.Timestamp) {
		later = later[1:]
	}
	return later
}
