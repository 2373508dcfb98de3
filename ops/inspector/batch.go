package inspector

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"highwater/core/payload"
	"highwater/core/record"
	"highwater/ops/inspect"
	"highwater/ops/survey"
)

// What is read of an open batch.
const (
	bytesMax   = 8 << 20
	recordsMax = 10_000
	valuesMax  = 16 << 20
)

// batch opens the batch that begins at a byte of the open segment.
func (d *Desk) batch(at int64) error {
	s := &d.scene
	if s.Look.Segment < 0 {
		return errors.New("open a segment first")
	}
	file := s.Map.Segments[s.Look.Segment].File
	r := inspect.NewReader(file)
	r.GoTo(at)
	e, ok, _ := r.Next()
	if !ok {
		return fmt.Errorf("no batch begins at byte %d", at)
	}
	b := &Batch{Entry: e, Bytes: make([]byte, min(e.Size(), bytesMax))}
	if _, err := file.Data.ReadAt(b.Bytes, at); err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	b.Fields = record.Batch{Header: e.Header, Bytes: b.Bytes}.Anatomy(recordsMax)
	b.Index, b.From, b.Indexed = s.Map.Segments[s.Look.Segment].Entry(s.Files, at)
	topic, _, _ := survey.TopicPartition(s.Name)
	own := payload.For(topic)
	keys := map[string]int{}
	err := r.Records(&e, func(x *record.Record) error {
		if len(b.Records) == recordsMax || b.payload > valuesMax {
			return errStopped
		}
		b.payload += len(x.Key) + len(x.Value)
		b.Records = append(b.Records, record.Record{Offset: x.Offset, Timestamp: x.Timestamp,
			Key: slices.Clone(x.Key), Value: slices.Clone(x.Value)})
		tint, known := keys[string(x.Key)]
		if !known {
			tint = len(keys)
			keys[string(x.Key)] = tint
		}
		if x.Key == nil {
			tint = -1
		}
		b.Tints = append(b.Tints, tint)
		if own != nil && !b.Control() {
			if text, err := own.Line(x.Key, x.Value); err == nil {
				if len(text) > toldMax {
					text = text[:toldMax] + "…"
				}
				b.Told = append(b.Told, text)
			}
		}
		return nil
	})
	if err != nil && !errors.Is(err, errStopped) {
		b.Why = err.Error()
	}
	s.Batch, s.Look.Light = b, nothing()
	return nil
}

// toldMax is how much is told of a record of Kafka's own topics.
const toldMax = 2000
