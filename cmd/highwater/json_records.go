package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"

	"highwater/core/payload"
	"highwater/core/record"
	"highwater/ops/inspect"
	"highwater/ops/logdir"
)

type jsonHeader struct {
	Key   jsonBytes `json:"key"`
	Value jsonBytes `json:"value"`
}

// jsonRecord is one line of `inspect -records -json`.
type jsonRecord struct {
	Offset        int64        `json:"offset"`
	Timestamp     int64        `json:"timestamp"`
	Key           jsonBytes    `json:"key"`
	Value         jsonBytes    `json:"value"`
	Headers       []jsonHeader `json:"headers,omitempty"`
	LeaderEpoch   int32        `json:"leaderEpoch"`
	Producer      int64        `json:"producer"`
	Epoch         int16        `json:"epoch"`
	Sequence      int32        `json:"sequence"`
	Transactional bool         `json:"transactional"`
	Control       string       `json:"control,omitempty"`
	// KeyFields and ValueFields are those of a record of Kafka's own topics.
	KeyFields   *jsonFields `json:"keyFields,omitempty"`
	ValueFields *jsonFields `json:"valueFields,omitempty"`
}

// jsonFields writes the fields of a record of Kafka's own in their order, its name first.
type jsonFields payload.Record

// MarshalJSON writes them.
func (f *jsonFields) MarshalJSON() ([]byte, error) {
	return fieldsJSON(append([]payload.Field{{Name: "record",
		Value: payload.Value{Kind: payload.Text, Text: f.Name}}}, f.Fields...))
}

func fieldsJSON(fields []payload.Field) ([]byte, error) {
	var b bytes.Buffer
	for i := range fields {
		name, _ := json.Marshal(fields[i].Name)
		value, err := valueJSON(&fields[i].Value)
		if word := fields[i].Word(); word != "" {
			value, err = json.Marshal(word)
		}
		if err != nil {
			return nil, err
		}
		fmt.Fprintf(&b, ",%s:%s", name, value)
	}
	return append(append([]byte{'{'}, bytes.TrimPrefix(b.Bytes(), []byte{','})...), '}'), nil
}

func valueJSON(v *payload.Value) ([]byte, error) {
	switch v.Kind {
	case payload.Number:
		return json.Marshal(v.Number)
	case payload.Bool:
		return json.Marshal(v.Number != 0)
	case payload.Text, payload.Decimal:
		return json.Marshal(v.Text)
	case payload.Bytes:
		return json.Marshal([]byte(v.Text))
	case payload.Struct:
		return fieldsJSON(v.Fields)
	case payload.List:
		list := make([]json.RawMessage, len(v.List))
		for i := range v.List {
			one, err := valueJSON(&v.List[i])
			if err != nil {
				return nil, err
			}
			list[i] = one
		}
		return json.Marshal(list)
	}
	return []byte("null"), nil
}

// printRecords writes the records of a partition, or the one at an offset, an object a line.
func printRecords(out io.Writer, p *logdir.Snapshot, o inspect.ListOptions) (int, error) {
	w := recordWriter{out: bufio.NewWriter(out), o: o, own: payload.For(o.Topic)}
	status := exitOK
	logs := inspect.Logs(p.Files)
	if p.Only != "" && !known(p.Only) {
		logs = p.Files
	}
	for i, f := range logs {
		if o.Offset != inspect.NoOffset && i+1 < len(logs) &&
			inspect.BaseOffset(logs[i+1].Name) <= o.Offset {
			continue
		}
		in := inspect.NewReader(f)
		e, ok, why := in.Next()
		for ; ok; e, ok, why = in.Next() {
			err := error(nil)
			if e.Err != nil {
				err = e.Err
			} else if o.Offset == inspect.NoOffset || e.LastOffset() >= o.Offset {
				err = in.Records(&e, func(r *record.Record) error { return w.record(&e, r) })
			}
			if w.err != nil {
				return exitUsage, w.err
			}
			if err != nil {
				status = exitFailed
			}
		}
		if why != nil {
			status = exitFailed
		}
	}
	return status, w.out.Flush()
}

// recordWriter writes records as JSON.
type recordWriter struct {
	out *bufio.Writer
	o   inspect.ListOptions
	own *payload.Decoder
	err error
}

func (w *recordWriter) record(e *inspect.Entry, r *record.Record) error {
	if w.o.Offset != inspect.NoOffset && r.Offset != w.o.Offset {
		return nil
	}
	x := jsonRecord{Offset: r.Offset, Timestamp: r.Timestamp, Key: r.Key, Value: r.Value,
		LeaderEpoch: e.LeaderEpoch, Producer: e.ProducerID, Epoch: e.ProducerEpoch,
		Sequence: record.NoSequence, Transactional: e.Transactional()}
	if e.BaseSequence != record.NoSequence {
		x.Sequence = record.IncrementSequence(e.BaseSequence, int32(r.Offset-e.BaseOffset))
	}
	for _, h := range r.Headers {
		x.Headers = append(x.Headers, jsonHeader{h.Key, h.Value})
	}
	if e.Control() {
		x.Control = e.Marker.Type.String()
	} else if w.own != nil {
		k, v, _ := w.own.Decode(r.Key, r.Value)
		x.KeyFields, x.ValueFields = (*jsonFields)(k), (*jsonFields)(v)
	}
	line, err := json.Marshal(x)
	if err == nil {
		_, err = w.out.WriteString(escaped(string(line)) + "\n")
	}
	w.err = err
	return err
}
