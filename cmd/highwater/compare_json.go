package main

import "highwater/ops/compare"

type jsonReplica struct {
	Name        string `json:"name"`
	Start       int64  `json:"start"`
	End         int64  `json:"end"`
	Stable      int64  `json:"stable"`
	Batches     int64  `json:"batches"`
	Only        int64  `json:"only"`
	Unread      int64  `json:"unread"`
	Exposed     int64  `json:"exposed"`
	LostBelow   int64  `json:"lostBelow"`
	LostUpTo    int64  `json:"lostUpTo"`
	TooLarge    int64  `json:"tooLarge"`
	Misindexed  int64  `json:"misindexed"`
	MarkersOnly bool   `json:"markersOnly"`
}

type jsonReading struct {
	Offset int64     `json:"offset"`
	Value  jsonBytes `json:"value"`
	Size   int       `json:"size"`
}

type jsonDifference struct {
	Kind      string          `json:"kind"`
	Replica   int             `json:"replica"`
	Offset    int64           `json:"offset"`
	Key       jsonBytes       `json:"key"`
	Producer  int64           `json:"producer"`
	Gives     []jsonReading   `json:"gives"`
	Ambiguous bool            `json:"ambiguous"`
	Causes    []compare.Cause `json:"causes"`
	// Alternative is set if Ambiguous is.
	Alternative string `json:"alternative,omitempty"`
	Unconfirmed bool   `json:"unconfirmed,omitempty"`
	Overwritten bool   `json:"overwritten,omitempty"`
}

type jsonStep struct {
	Action  compare.Action `json:"action"`
	Replica int            `json:"replica"`
	Text    string         `json:"text"`
}

type jsonCompare struct {
	Schema        int              `json:"schema"`
	Same          bool             `json:"same"`
	Complete      bool             `json:"complete"`
	From          int64            `json:"from"`
	Replicas      []jsonReplica    `json:"replicas"`
	Rewritten     int64            `json:"rewritten"`
	Retimed       int64            `json:"retimed"`
	Epochs        int64            `json:"epochs"`
	Differences   []jsonDifference `json:"differences"`
	More          int64            `json:"more"`
	PolicyAssumed bool             `json:"policyAssumed"`
	Advice        []jsonStep       `json:"advice"`
	SameRecords   bool             `json:"sameRecords"`
	Warning       string           `json:"warning"`
	Settings      *settingsReport  `json:"settings,omitempty"`
}

func compareJSON(r *compare.Report) jsonCompare {
	out := jsonCompare{Schema: jsonSchema, Same: r.Same(), Complete: r.Complete(), From: r.From,
		Rewritten: r.Rewritten, Retimed: r.Retimed, Epochs: r.Epochs, More: r.More,
		SameRecords: r.SameRecords(),
		Differences: []jsonDifference{}, PolicyAssumed: r.PolicyAssumed(), Advice: []jsonStep{}}
	for _, step := range r.Advice() {
		out.Advice = append(out.Advice, jsonStep{step.Action, step.Replica, r.StepText(step)})
	}
	for i := range r.Sides {
		s := &r.Sides[i]
		out.Replicas = append(out.Replicas,
			jsonReplica{s.Name, s.Start, s.End, s.Stable, s.Batches, s.Only, s.Unread, s.Exposed,
				s.LostBelow, s.LostUpTo, s.TooLarge, s.Misindexed, s.MarkersOnly})
	}
	for i := range r.Found {
		d := &r.Found[i]
		x := jsonDifference{d.Kind.String(), d.Replica, d.Offset, d.Key, d.Producer, nil,
			d.Ambiguous(), d.Causes(), "", d.Unconfirmed, d.Overwritten}
		if d.Ambiguous() {
			x.Alternative = d.Alternative().String()
		}
		for _, g := range d.Readings {
			x.Gives = append(x.Gives, jsonReading{g.Offset, g.Value, g.Size})
		}
		out.Differences = append(out.Differences, x)
	}
	return out
}

type jsonPair struct {
	A int `json:"a"`
	B int `json:"b"`
	jsonCompare
}

type jsonGroup struct {
	Schema      int             `json:"schema"`
	Same        bool            `json:"same"`
	SameRecords bool            `json:"sameRecords"`
	Complete    bool            `json:"complete"`
	Warning     string          `json:"warning"`
	Pairs       []jsonPair      `json:"pairs"`
	Settings    *settingsReport `json:"settings,omitempty"`
}

// groupJSON is the report itself for two replicas, and a list of pairs for more.
func groupJSON(g *compare.Group, warning string, settings *settingsReport) any {
	out := jsonGroup{Schema: jsonSchema, Same: true, SameRecords: true, Complete: true,
		Warning: warning, Settings: settings}
	for _, p := range g.Pairs {
		report := compareJSON(p.Report)
		if len(g.Pairs) == 1 {
			report.Warning, report.Settings = warning, settings
			return report
		}
		out.Same, out.Complete = out.Same && p.Same(), out.Complete && p.Complete()
		out.SameRecords = out.SameRecords && p.SameRecords()
		out.Pairs = append(out.Pairs, jsonPair{p.A, p.B, report})
	}
	return out
}
