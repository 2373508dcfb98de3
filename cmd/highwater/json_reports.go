package main

import (
	"highwater/core/cleaner"
	"highwater/core/log"
	"highwater/ops/inspect"
)

type jsonSums struct {
	Segments int64 `json:"segments"`
	Batches  int64 `json:"batches"`
	Records  int64 `json:"records"`
	Bytes    int64 `json:"bytes"`
}

type jsonDeath struct {
	Segment int64  `json:"segment"`
	Offset  int64  `json:"offset"`
	Reason  string `json:"reason"`
	Text    string `json:"text"`
	// Own says that a limit of this program ended the pass, not one of Kafka's.
	Own bool `json:"own"`
}

type jsonClean struct {
	Schema    int        `json:"schema"`
	Name      string     `json:"name"`
	Eligible  bool       `json:"eligible"`
	Reason    string     `json:"reason"`
	Dirty     int64      `json:"dirty"`
	Cleanable int64      `json:"cleanable"`
	Before    jsonSums   `json:"before"`
	After     jsonSums   `json:"after"`
	Keys      int64      `json:"keys"`
	NextDirty int64      `json:"nextDirty"`
	Death     *jsonDeath `json:"death"`
	Written   string     `json:"written"`
	evidence
	Settings *settingsReport `json:"settings,omitempty"`
}

func cleanJSON(l *log.Log, c *cleaner.Choice, p *cleaner.Plan) *jsonClean {
	s := &p.Stats
	out := &jsonClean{Schema: jsonSchema, Name: l.Name, Eligible: c.Eligible, Reason: c.Why.Key(),
		Dirty: c.FirstDirty, Cleanable: c.FirstUncleanable, Keys: s.Keys, NextDirty: p.EndOffset,
		Before: jsonSums{s.SegmentsBefore, s.BatchesBefore, s.RecordsBefore, s.BytesBefore},
		After:  jsonSums{s.SegmentsAfter, s.BatchesAfter, s.RecordsAfter, s.BytesAfter}}
	if d := p.Death; d != nil {
		out.NextDirty = c.FirstDirty
		out.Death = &jsonDeath{d.Segment, d.Offset, d.Why.Key(), d.Text, d.Own}
	}
	return out
}

type jsonFinding struct {
	Level    string `json:"level"`
	Key      string `json:"key"`
	File     string `json:"file"`
	Position int64  `json:"position"`
	First    int64  `json:"first"`
	Last     int64  `json:"last"`
	What     string `json:"what"`
	Kafka    string `json:"kafka"`
}

type jsonSegment struct {
	File      string `json:"file"`
	Base      int64  `json:"base"`
	Bytes     int64  `json:"bytes"`
	First     int64  `json:"first"`
	Last      int64  `json:"last"`
	Batches   int64  `json:"batches"`
	Records   int64  `json:"records"`
	Timestamp int64  `json:"timestamp"`
	// Stop is where reading stopped, Result why; "end" is the end of the file.
	Stop   int64  `json:"stop"`
	Result string `json:"result"`
}

type jsonProducer struct {
	ID           int64 `json:"id"`
	Epoch        int16 `json:"epoch"`
	LastSequence int32 `json:"lastSequence"`
	LastOffset   int64 `json:"lastOffset"`
	Commits      int64 `json:"commits"`
	Aborts       int64 `json:"aborts"`
	// Open is where its open transaction begins, -1 without one.
	Open int64 `json:"open"`
}

type jsonEpoch struct {
	Epoch int32 `json:"epoch"`
	Start int64 `json:"start"`
}

type jsonOutcome struct {
	Fails string `json:"fails"`
	End   int64  `json:"end"`
	Lost  int64  `json:"lost"`
}

type jsonInspect struct {
	Schema    int             `json:"schema"`
	Name      string          `json:"name"`
	Healthy   bool            `json:"healthy"`
	Live      bool            `json:"live"`
	TopicID   string          `json:"topicId"`
	Stable    int64           `json:"stable"`
	Findings  []jsonFinding   `json:"findings"`
	More      int             `json:"more"`
	Unchecked []jsonUnchecked `json:"unchecked"`
	Absent    []string        `json:"absent"`
	Clean     jsonOutcome     `json:"clean"`
	Crash     jsonOutcome     `json:"crash"`
	Segments  []jsonSegment   `json:"segments"`
	Producers []jsonProducer  `json:"producers"`
	Epochs    []jsonEpoch     `json:"epochs"`
	Settings  *settingsReport `json:"settings,omitempty"`
}

func inspectJSON(r *inspect.Report, live bool, settings *settingsReport, absent []string) any {
	out := jsonInspect{Schema: jsonSchema, Name: r.Name, Healthy: r.Healthy(), TopicID: r.TopicID,
		Absent: absent, More: r.MoreFindings, Findings: []jsonFinding{},
		Segments: []jsonSegment{}, Producers: []jsonProducer{}, Epochs: []jsonEpoch{},
		Clean: jsonOutcome{r.Clean.Fails, r.Clean.End, r.Clean.Lost},
		Crash: jsonOutcome{r.Crash.Fails, r.Crash.End, r.Crash.Lost}}
	out.Live, out.Settings, out.Unchecked = live, settings, uncheckedJSON(r.Unchecked)
	out.Stable, _ = r.Stable()
	if out.Stable < 0 {
		out.Stable = r.Clean.End
	}
	for _, f := range r.Findings {
		out.Findings = append(out.Findings, findingJSON(&f))
	}
	for i := range r.Segments {
		s := &r.Segments[i]
		out.Segments = append(out.Segments, jsonSegment{s.File, s.Base, s.Size, s.First, s.Last,
			s.Batches, s.Records, s.MaxTimestamp, s.Stop, s.Result})
	}
	for i := range r.Producers {
		p := &r.Producers[i]
		out.Producers = append(out.Producers, jsonProducer{p.ID, p.Epoch, p.LastSequence,
			p.LastOffset, p.Committed, p.Aborted, p.OpenFirst})
	}
	for _, e := range r.Epochs {
		out.Epochs = append(out.Epochs, jsonEpoch{e.Epoch, e.StartOffset})
	}
	return out
}
