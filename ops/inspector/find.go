package inspector

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"highwater/ops/inspect"
	"highwater/ops/survey"
)

// ask reads what is looked for: an offset, or key=K, pid=N, time=2026-01-31 12:00.
func ask(text string) (survey.Query, error) {
	q := survey.Any()
	kind, rest, ok := strings.Cut(strings.TrimSpace(text), "=")
	if !ok {
		kind, rest = "offset", kind
	}
	var err error
	switch strings.ToLower(strings.TrimSpace(kind)) {
	case "offset":
		q.Offset, err = strconv.ParseInt(digits(rest), 10, 64)
	case "pid":
		q.Producer, err = strconv.ParseInt(digits(rest), 10, 64)
	case "key", "ключ":
		q.Key = []byte(rest)
	case "time", "время":
		q.Time, err = moment(rest)
	default:
		err = fmt.Errorf("cannot search by %s", kind)
	}
	if err == nil && (q.Offset < inspect.NoOffset || q.Producer < -1) {
		err = fmt.Errorf("%s must not be negative", rest)
	}
	return q, err
}

// digits drops what people and this program put between the digits of a number.
func digits(s string) string {
	return strings.NewReplacer(" ", "", "\u202f", "", "_", "").Replace(s)
}

// moment reads a time in UTC, or milliseconds since 1970.
func moment(text string) (int64, error) {
	if ms, err := strconv.ParseInt(digits(text), 10, 64); err == nil {
		return ms, nil
	}
	layouts := [...]string{"2006-01-02 15:04:05.000", "2006-01-02 15:04:05", "2006-01-02 15:04",
		"2006-01-02", time.RFC3339}
	for _, layout := range layouts {
		if at, err := time.Parse(layout, strings.TrimSpace(text)); err == nil {
			return at.UnixMilli(), nil
		}
	}
	return 0, fmt.Errorf("%q is not a valid time", text)
}

// find looks for a record from what is open on.
func (d *Desk) find(text string) error {
	q, err := ask(text)
	if err != nil {
		d.scene.Note = d.scene.say("files.ask")
		return err
	}
	after := survey.Place{Record: -1}
	if s := &d.scene; s.Batch != nil && s.Look.Record >= 0 && q.Offset < 0 && q.Time < 0 {
		after = survey.Place{Segment: s.Look.Segment, At: s.Batch.Position, Record: s.Look.Record}
	}
	if d.job != nil {
		d.scene.Note = d.scene.say("files.busy")
		return nil
	}
	d.scene.Note = d.scene.say("files.looking")
	segments := d.scene.Map
	d.begin(func(j *job, files []inspect.File) {
		m := segments.With(files)
		found, ok := m.Find(q, after)
		d.mu.Lock()
		defer d.mu.Unlock()
		if d.job != j { // another partition was opened meanwhile
			return
		}
		d.scene.Note = ""
		if !ok {
			d.scene.Note = d.scene.say("files.not-found")
			return
		}
		d.open(found.Segment, found.At)
		if d.batch(found.At) == nil && found.Record >= 0 {
			d.scene.Look.Light = Light{found.Record, -1}
		}
	})
	return nil
}
