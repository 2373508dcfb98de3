package main

import (
	"bytes"
	"encoding/json"
	"fmt"

	"highwater/sim/world"
	"highwater/viz/cluster"
)

// jsonRun is what run -json prints beside the sentences of the "What happened" panel.
type jsonRun struct {
	Schema       int             `json:"schema"`
	Scale        int64           `json:"scale"`
	Totals       jsonTotals      `json:"totals"`
	Mirroring    []jsonMirroring `json:"mirroring"`
	SkippedLines []skippedLine   `json:"skippedLines,omitempty"`
}

type jsonTotals struct {
	Acknowledged     int64     `json:"acknowledged"`
	Lost             int64     `json:"lost"`
	Duplicated       int64     `json:"duplicated"`
	Reordered        int64     `json:"reordered"`
	Reread           int64     `json:"reread"`
	Skipped          int64     `json:"skipped"`
	Resurrected      int64     `json:"resurrected"`
	Deleted          int64     `json:"deleted"`
	DeletedUnread    int64     `json:"deletedUnread"`
	Failed           int64     `json:"failed"`
	FailedYetWritten int64     `json:"failedYetWritten"`
	Pending          int64     `json:"pending"`
	Abandoned        int64     `json:"abandoned"`
	Dropped          int64     `json:"dropped"`
	Unreadable       int64     `json:"unreadable"`
	Behind           int64     `json:"behind"`
	Unmirrored       int64     `json:"unmirrored"`
	Stranded         int64     `json:"stranded"`
	AbortedProducers int64     `json:"abortedProducers"`
	UnassignedMs     int64     `json:"unassignedMs"`
	Writes           jsonStall `json:"writes"`
	Reads            jsonStall `json:"reads"`
	Final            bool      `json:"final"`
}

type jsonStall struct {
	Ms     int64  `json:"ms"`
	Open   bool   `json:"open"`
	Reason string `json:"reason"`
}

type jsonMirroring struct {
	Name    string `json:"name"`
	Tool    string `json:"tool"`
	Source  string `json:"source"`
	Target  string `json:"target"`
	Stopped bool   `json:"stopped"`
	jsonMirrorCounts
	UncountedGroups []string         `json:"uncountedGroups"`
	Clients         []jsonClientSite `json:"clients"`
}

type jsonMirrorCounts struct {
	OnlyInSource     int64 `json:"onlyInSource"`
	OnlyInTarget     int64 `json:"onlyInTarget"`
	TwiceInTarget    int64 `json:"twiceInTarget"`
	Lag              int64 `json:"lag"`
	StrandedInSource int64 `json:"strandedInSource"`
	StrandedInTarget int64 `json:"strandedInTarget"`
	Skipped          int64 `json:"skipped"`
	Reread           int64 `json:"reread"`
}

type jsonClientSite struct {
	Name    string `json:"name"`
	Group   string `json:"group"`
	Cluster string `json:"cluster"`
	Running bool   `json:"running"`
}

func runJSON(w *world.World) jsonRun {
	o := w.Outcome()
	run := jsonRun{Schema: jsonSchema, Scale: w.Link.Real(1), Mirroring: []jsonMirroring{}}
	run.Totals = jsonTotals{Acknowledged: o.Acknowledged, Lost: o.Lost, Duplicated: o.Duplicated,
		Reordered: o.Reordered, Reread: o.Reread, Skipped: o.Skipped, Resurrected: o.Resurrected,
		Deleted: o.Deleted, DeletedUnread: o.Unread, Failed: o.Failed,
		FailedYetWritten: o.FailedYetWritten, Pending: o.Pending, Abandoned: o.Abandoned,
		Dropped: o.Dropped, Unreadable: o.Unreadable.Records, Behind: o.Behind.Records,
		Unmirrored: o.Unmirrored.Records, Stranded: o.Stranded, AbortedProducers: o.Aborted,
		UnassignedMs: o.Unassigned.MS(), Writes: stallJSON(&o.Writes), Reads: stallJSON(&o.Reads),
		Final: o.Final}
	for i := range o.Mirroring {
		run.Mirroring = append(run.Mirroring, mirroringJSON(&o.Mirroring[i]))
	}
	return run
}

func stallJSON(s *world.Stall) jsonStall {
	return jsonStall{Ms: s.Length.MS(), Open: s.Open, Reason: string(s.Obstacle.Reason)}
}

func mirroringJSON(m *world.Mirroring) jsonMirroring {
	out := jsonMirroring{Name: m.Name, Tool: "mirror", Source: cluster.Letter(m.Source),
		Target: cluster.Letter(m.Target), Stopped: m.Stopped,
		jsonMirrorCounts: jsonMirrorCounts(m.MirrorCounts),
		UncountedGroups:  append([]string{}, m.Uncounted...), Clients: []jsonClientSite{}}
	if m.MirrorMaker {
		out.Tool = "mirrormaker"
	}
	for _, c := range m.Clients {
		out.Clients = append(out.Clients, jsonClientSite{Name: c.Name, Group: c.Group,
			Cluster: cluster.Letter(c.Cluster), Running: c.Running})
	}
	return out
}

// joinedObjects has the fields of several structs in one JSON object. Each must have a field.
type joinedObjects []any

// MarshalJSON implements json.Marshaler.
func (list joinedObjects) MarshalJSON() ([]byte, error) {
	var fields [][]byte
	for _, v := range list {
		object, err := json.Marshal(v)
		if err != nil {
			return nil, err
		}
		fields = append(fields, object[1:len(object)-1])
	}
	return fmt.Appendf(nil, "{%s}", bytes.Join(fields, []byte(","))), nil
}
