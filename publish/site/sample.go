package site

import (
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/core/log"
	"highwater/core/record"
)

// sampleDir is a partition for readers who have none at hand: carts of a shop, compacted by key.
const sampleDir = "carts-0"

// sampleTime is when the samples were written, in ms since 1970.
const sampleTime = 1_768_000_000_000

// sampler writes the segments of the sample.
type sampler struct {
	files  []log.File
	offset int64
	ms     int64
	// sequence is that of the next record of each producer.
	sequence map[int64]int32
}

// sampleSegment is the size from which on the next batch opens a new segment.
const sampleSegment = 2600

func (s *sampler) append(b record.Batch) {
	if n := len(s.files); n == 0 || len(s.files[n-1].Data) > sampleSegment {
		s.files = append(s.files, log.File{Name: log.FilePrefix(s.offset) + ".log", Modified: s.ms})
	}
	last := &s.files[len(s.files)-1]
	last.Data = append(last.Data, b.WithLeaderEpoch(0).Bytes...)
	s.offset, s.ms = b.NextOffset(), s.ms+47_000
}

// write appends a batch of a producer; a value of "" deletes its key.
func (s *sampler) write(codec record.Codec, producer int64, transactional bool, pairs ...string) {
	spec := record.NewSpec(codec)
	spec.BaseOffset, spec.Transactional = s.offset, transactional
	if producer >= 0 {
		spec.ProducerID, spec.ProducerEpoch = producer, 0
		spec.BaseSequence = s.sequence[producer]
		s.sequence[producer] += int32(len(pairs) / 2)
	}
	var recs []record.Record
	for i := 0; i < len(pairs); i += 2 {
		r := record.Record{Offset: s.offset + int64(i/2), Timestamp: s.ms + int64(i),
			Key: []byte(pairs[i])}
		if pairs[i+1] != "" {
			r.Value = []byte(pairs[i+1])
		}
		recs = append(recs, r)
	}
	s.append(record.Build(spec, recs))
}

// end writes the marker of a transaction.
func (s *sampler) end(producer int64, commit bool) {
	s.append(record.EndMarker(record.Marker{Offset: s.offset, Timestamp: s.ms,
		ProducerID: producer, CoordinatorEpoch: 3, Commit: commit}))
}

// sample makes the directory: ordinary writes, retries, deletions, and transactions that commit and
// abort. A broker that opens the segments builds their indexes.
func sample() ([]log.File, error) {
	s := sampler{ms: sampleTime, sequence: map[int64]int32{}}
	users := []string{"anna", "boris", "clara", "david", "elena"}
	for i := range 60 {
		user, next := users[i%5], users[(i*3+1)%5]
		cart := func(n int) string {
			return fmt.Sprintf(`{"items":%d,"sum":%d}`, n%7+1, (n*n*37)%900+10)
		}
		switch {
		case i%15 == 7:
			s.write(record.None, 12, true, user, cart(i), next, cart(i+1))
			s.write(record.None, -1, false, "guest", cart(i))
			s.end(12, i%30 == 7)
		case i%11 == 5:
			s.write(record.None, 7, false, user, "")
		case i%9 == 4:
			s.write(record.Gzip, 7, false, user, cart(i), next, cart(i+2), "guest", cart(i+3))
		default:
			s.write(record.None, 7, false, user, cart(i))
		}
	}
	l, _, err := log.Load(s.files, log.LoadOptions{Name: sampleDir, Config: log.DefaultConfig(),
		HW: -1, CleanerCheckpoint: -1, Now: s.ms})
	if err != nil {
		return nil, err
	}
	l.Close()
	return l.Files(), nil
}

// addSample puts the sample into the site and gives the names of its files.
func (s site) addSample() (string, error) {
	files, err := sample()
	if err != nil {
		return "", fmt.Errorf("the sample partition: %w", err)
	}
	return strings.Join(s.addDirectory(sampleDir, files), " "), nil
}

// addDirectory puts the files of a partition into the site and gives their names.
func (s site) addDirectory(dir string, files []log.File) (names []string) {
	for _, f := range files {
		name := path.Join(dir, f.Name)
		names = append(names, name)
		s.page(path.Join("sample", name), slices.Clone(f.Data))
	}
	return names
}

// pairLesson leaves two replicas from which readers get something else.
const pairLesson = "aborted-becomes-committed"

// addPair puts what the lesson leaves on two brokers into the site.
func (s site) addPair() (string, error) {
	text, err := fs.ReadFile(assets.Lessons(), pairLesson+".lesson")
	if err != nil {
		return "", err
	}
	l, err := lesson.Parse(pairLesson, text)
	if err != nil {
		return "", err
	}
	r, err := l.Play("", nil)
	if err != nil {
		return "", err
	}
	w := r.Timeline.World(r.Timeline.Len())
	var names []string
	for _, b := range w.Brokers() {
		if b.ID == 2 { // the same as broker 1
			continue
		}
		for i := range b.Replicas {
			topic := w.Topics()[b.Replicas[i].Topic].Name
			if strings.HasPrefix(topic, "__") {
				continue
			}
			l := b.Replicas[i].Log.Clone()
			l.Close()
			l.Later(sampleTime)
			dir := fmt.Sprintf("broker-%d/%s-%d", b.ID, topic, b.Replicas[i].Part)
			names = append(names, s.addDirectory(dir, l.Files())...)
		}
	}
	return strings.Join(names, " "), nil
}
