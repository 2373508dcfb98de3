package survey

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"highwater/text/charset"
)

// Checkpoint files of a log directory, which lie beside its partitions: up to where each is clean,
// its high watermark, and its log start offset.
const (
	CleanerCheckpoint = "cleaner-offset-checkpoint"
	HWCheckpoint      = "replication-offset-checkpoint"
	StartCheckpoint   = "log-start-offset-checkpoint"
)

// Beside is what such files say of one partition, -1 where they say nothing.
type Beside struct{ Clean, HW, Start int64 }

// ReadBeside looks a partition up in the texts of checkpoint files, by their names.
func ReadBeside(dir string, texts map[string]string) (Beside, error) {
	b := Beside{-1, -1, -1}
	for _, f := range []struct {
		name string
		to   *int64
	}{{CleanerCheckpoint, &b.Clean}, {HWCheckpoint, &b.HW}, {StartCheckpoint, &b.Start}} {
		text, there := texts[f.name]
		if !there {
			continue
		}
		offset, known, err := Lookup(text, dir)
		if err != nil {
			return b, fmt.Errorf("%s:%w", f.name, err)
		}
		if known {
			*f.to = offset
		}
	}
	return b, nil
}

// Lookup finds a partition, named as its directory, in the text of a checkpoint file. An error
// begins with the line. A file that is not one of Kafka's is one, as it is for a broker.
func Lookup(text, dir string) (offset int64, known bool, err error) {
	topic, partition, ok := TopicPartition(dir)
	err = eachEntry(text, func(words []string) error {
		if known || !ok || words[0] != topic || words[1] != strconv.Itoa(partition) {
			return nil
		}
		n, err := strconv.ParseInt(words[2], 10, 64)
		if err != nil || n < 0 {
			return fmt.Errorf("%q is not a valid offset", words[2])
		}
		offset, known = n, true
		return nil
	})
	return offset, known && err == nil, err
}

// Entries returns all offsets of a checkpoint file by TOPIC-PARTITION. An error begins with the
// line.
func Entries(text string) (map[string]int64, error) {
	entries := map[string]int64{}
	return entries, eachEntry(text, func(words []string) error {
		offset, err := strconv.ParseInt(words[2], 10, 64)
		if _, bad := strconv.Atoi(words[1]); bad != nil || err != nil {
			return errors.New("expected TOPIC PARTITION OFFSET")
		}
		if offset >= 0 {
			entries[words[0]+"-"+words[1]] = offset
		}
		return nil
	})
}

// eachEntry visits the three words of each entry.
func eachEntry(text string, visit func(words []string) error) error {
	lines := checkpointLines(text)
	if len(lines) > 0 && lines[0] != "0" {
		return errors.New("1: expected checkpoint version 0")
	}
	if len(lines) < 2 { // a broker creates its checkpoint files empty
		return nil
	}
	if count, err := strconv.Atoi(lines[1]); err != nil || count != len(lines)-2 {
		return fmt.Errorf("2: the entry count is %.20q, but the file has %d", lines[1],
			len(lines)-2)
	}
	for i, line := range lines[2:] {
		words := strings.Fields(line)
		if len(words) != 3 {
			return fmt.Errorf("%d: expected TOPIC PARTITION OFFSET", i+3)
		}
		if err := visit(words); err != nil {
			return fmt.Errorf("%d: %w", i+3, err)
		}
	}
	return nil
}

// checkpointLines splits a checkpoint file into trimmed lines. A browser passes the byte order mark
// of UTF-16 on as two replacement characters.
func checkpointLines(text string) []string {
	text = strings.TrimSpace(charset.Decode([]byte(strings.TrimPrefix(text, "\ufffd\ufffd"))))
	var lines []string
	for line := range strings.Lines(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text)) {
		lines = append(lines, strings.TrimSpace(line))
	}
	return lines
}

// TopicPartition splits the name of a partition's directory.
func TopicPartition(dir string) (topic string, partition int, ok bool) {
	i := strings.LastIndexByte(dir, '-')
	if i <= 0 {
		return "", 0, false
	}
	partition, err := strconv.Atoi(dir[i+1:])
	return dir[:i], partition, err == nil && partition >= 0
}
