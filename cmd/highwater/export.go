package main

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"strconv"
	"strings"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/log"
	"highwater/ops/inspect"
	"highwater/ops/savedir"
	"highwater/sim/world"
)

const exportHelp = `
Writes a simulated broker's log directory, with partitions and checkpoints, as after a clean
shutdown. A real broker can load it if -topic-id matches the ID from kafka-topics.sh --describe.
LESSON is a name from highwater lessons, a lesson file, or a file of commands. To compare two
replicas, export both with the same -now.

  -at STOP         stop name or step number (default: the end)
  -variant V       lesson variant (default: the first)
  -broker N        broker ID (default 1)
  -topic-id ID     16 bytes in URL-safe base64 (default: derived from the topic name)
  -now TIME        time of the exported step: a date or a Unix time (default: now). All
                   timestamps shift with it, so segments and producers keep their age
  -o DIR           output directory; must be new or empty
  -as test         write a Go test that replays the lesson and asserts the state of every
                   partition and client. -o then names a _test.go file in its own directory
                   (default: standard output). The test imports Highwater, so in another module
                   first run: ` + linkClone + `

Exit status: 0 success, 2 invalid flags, names or paths.`

// topicIDBytes is the length of a topic id.
const topicIDBytes = 16

// exporting is one run of `highwater export`.
type exporting struct {
	lesson, at, variant, out, topicID string
	as                                string
	broker                            int
	now                               int64
}

// parseExport reads the command line.
func parseExport(args []string) (*exporting, error) {
	e := &exporting{}
	f := newFlags("export")
	f.StringVar(&e.at, "at", "", "stop or step")
	f.StringVar(&e.variant, "variant", "", "variant")
	f.IntVar(&e.broker, "broker", 1, "id of the broker")
	f.StringVar(&e.out, "o", "", "directory that is made")
	f.StringVar(&e.as, "as", "directory", "directory or test")
	f.StringVar(&e.topicID, "topic-id", "", "id of the topic, as kafka-topics.sh prints it")
	clockFlag(f, &e.now, wallClock())
	rest, err := parseMixed(f, args)
	switch {
	case err != nil:
		return nil, err
	case e.broker != int(int32(e.broker)):
		return nil, fmt.Errorf("-broker %d: invalid broker ID", e.broker)
	case e.now < 0:
		return nil, fmt.Errorf("-now %d: expected milliseconds since 1970", e.now)
	case len(rest) != 1:
		return nil, errors.New("specify one lesson; `highwater lessons` lists them")
	case e.as == "test":
		e.lesson = rest[0]
		return e, e.newTest()
	case e.as != "directory":
		return nil, fmt.Errorf("-as %s: expected directory or test", e.as)
	case e.out == "":
		return nil, errors.New("specify the output directory with -o DIR")
	}
	if e.topicID != "" {
		id, err := base64.RawURLEncoding.DecodeString(e.topicID)
		if err != nil || len(id) != topicIDBytes {
			return nil, fmt.Errorf("-topic-id %s: expected 16 bytes in URL-safe base64",
				e.topicID)
		}
		if reserved(id) {
			return nil, fmt.Errorf("-topic-id %s: this ID is reserved; get the topic's ID "+
				"from kafka-topics.sh --describe", e.topicID)
		}
	}
	e.lesson = rest[0]
	return e, plain(savedir.Check(e.out))
}

// runExport writes a moment of a lesson as the log directory of a broker: a directory for each
// partition, as after an orderly stop, and the checkpoints beside them.
func runExport(args []string, out io.Writer) (int, error) {
	e, err := parseExport(args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(out, "usage: highwater export LESSON [flags]"+exportHelp)
		return exitOK, nil
	}
	if err != nil {
		return exitUsage, err
	}
	bookNames{"lesson": &e.lesson, "variant": &e.variant, "at": &e.at}.makeCurrent(out, nil)
	l, err := openLesson(e.lesson)
	if err != nil {
		return exitUsage, err
	}
	r, err := l.Play(e.variant, nil)
	if err != nil {
		return exitUsage, err
	}
	step, err := stepOf(r, e.at)
	if err != nil {
		return exitUsage, err
	}
	if e.as == "test" {
		return exitOK, e.writeTest(r, step, out)
	}
	w := r.Timeline.World(step)
	b := w.Broker(api.NodeID(e.broker))
	if b == nil {
		return exitUsage, fmt.Errorf("-broker %d: at step %d of %s there %s", e.broker, step,
			e.lesson, present(w))
	}
	if len(b.Replicas) == 0 {
		return exitUsage, fmt.Errorf("broker %d has no partition at step %d of %s", e.broker, step,
			e.lesson)
	}
	if err := e.write(w, b, out); err != nil {
		return exitUsage, err
	}
	fmt.Fprintf(out, "use -now %d to export another broker with matching timestamps\n", e.now)
	return exitOK, nil
}

// reserved tells the ids 0 and 1: Uuid.ZERO_UUID, and the one of __cluster_metadata.
func reserved(id []byte) bool {
	return len(bytes.TrimLeft(id[:topicIDBytes-1], "\x00")) == 0 && id[topicIDBytes-1] <= 1
}

// present says which brokers a world has.
func present(w *world.World) string {
	switch n := len(w.Brokers()); n {
	case 0:
		return "is no broker yet"
	case 1:
		return "is only broker 1"
	default:
		return fmt.Sprintf("are only brokers 1 to %d", n)
	}
}

// stepOf finds the step of a stop, or takes a number; nothing means the end.
func stepOf(r *lesson.Run, at string) (int, error) {
	last := r.Timeline.Len()
	if at == "" {
		return last, nil
	}
	if n, err := strconv.Atoi(at); err == nil {
		if n < 0 || n > last {
			return 0, fmt.Errorf("-at %d: the lesson has steps 0 to %d", n, last)
		}
		return n, nil
	}
	var ids []string
	for _, s := range r.Stops {
		if s.Named(at) {
			return s.Step, nil
		}
		ids = append(ids, s.ID)
	}
	return 0, fmt.Errorf("lesson %s has no stop %q; it has %s", r.Lesson.ID, at,
		strings.Join(ids, ", "))
}

// checkpoints are the lines of the checkpoint files of a log directory.
type checkpoints struct{ recovery, start, hw, cleaner []string }

// write writes every partition of the broker.
func (e *exporting) write(w *world.World, b *broker.Broker, out io.Writer) error {
	staging, err := savedir.Begin(e.out)
	if err != nil {
		return plain(err)
	}
	staged := map[string]string{}
	var points checkpoints
	for _, r := range b.Replicas {
		name := w.Topics()[r.Topic].Name
		l := r.Log.Clone()
		l.TopicID = e.idOf(name)
		l.Close()
		l.Later(e.now - w.Now.MS())
		partition := fmt.Sprintf("%s-%d", name, r.Part)
		staged[partition] = partition
		dir := filepath.Join(e.out, partition)
		if err := writeDirectory(filepath.Join(staging, partition), l.Files()); err != nil {
			return err
		}
		points.add(fmt.Sprintf("%s %d ", name, r.Part), l)
		fmt.Fprintf(out, "%s: %s, %d bytes, log start offset %d, log end offset %d\n",
			inspect.Visible(dir), segmentCount(int64(len(l.Segments))), l.SizeInBytes(),
			l.LogStart, l.EndOffset)
	}
	files := points.files(e.now)
	for _, f := range files {
		staged[f.Name] = f.Name
	}
	if err := writeDirectory(staging, files); err != nil {
		return err
	}
	return plain(savedir.Publish(e.out, staged))
}

// idOf is the topic id: the one that was given, or one made from the name, so that the same
// moment always gives the same bytes. Its first bits are never those of Kafka's reserved ids, and
// its text never begins with a dash.
func (e *exporting) idOf(topic string) (id [topicIDBytes]byte) {
	if e.topicID != "" {
		p, _ := base64.RawURLEncoding.DecodeString(e.topicID)
		copy(id[:], p)
		return id
	}
	sum := sha256.Sum256([]byte("highwater " + topic))
	copy(id[:], sum[:])
	// Version 4 and the variant of RFC 9562, as Uuid.randomUuid makes them.
	id[6], id[8] = id[6]&0x0f|0x40, id[8]&0x3f|0x80
	id[0] &= 0x7f
	id[0] |= 0x10
	return id
}

func (c *checkpoints) add(partition string, l *log.Log) {
	c.recovery = append(c.recovery, partition+strconv.FormatInt(l.EndOffset, 10))
	c.hw = append(c.hw, partition+strconv.FormatInt(l.HW, 10))
	if l.LogStart > l.Segments[0].BaseOffset {
		c.start = append(c.start, partition+strconv.FormatInt(l.LogStart, 10))
	}
	if l.CleanerCheckpoint >= 0 {
		c.cleaner = append(c.cleaner, partition+strconv.FormatInt(l.CleanerCheckpoint, 10))
	}
}

// files are the checkpoint files (CheckpointFile): a version, the number of entries, the entries.
func (c *checkpoints) files(now int64) []log.File {
	var files []log.File
	for _, f := range []struct {
		name  string
		lines []string
	}{
		{recoveryCheckpoint, c.recovery},
		{startCheckpoint, c.start},
		{hwCheckpoint, c.hw},
		{cleanerCheckpoint, c.cleaner},
	} {
		text := fmt.Sprintf("0\n%d\n", len(f.lines))
		for _, line := range f.lines {
			text += line + "\n"
		}
		files = append(files, log.File{Name: f.name, Data: []byte(text), Modified: now})
	}
	return files
}
