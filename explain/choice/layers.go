package choice

import (
	"slices"

	"highwater/core/event"
	"highwater/explain/subject"
)

// Layer is one idea of Kafka, as the parts that show it. It lets a choice be made once, whichever
// way the picture is arranged.
type Layer struct {
	// Best is the arrangement that shows it most clearly.
	Best subject.Arrangement
	// Its parts in each arrangement. One without any cannot show it.
	logs, flow, sites, requests []string
	// Hidden are the parts that would distract from it there.
	Hidden []string
	// IsOfOneLog is set if the followers add nothing to it.
	IsOfOneLog bool
	// Until is the kind of event that takes its operands away. It is 0 if they stay.
	Until event.Kind
}

// The layers.
var (
	Replication = &Layer{Best: subject.Flow, logs: []string{"acks"},
		flow: []string{"followers", "watermarks", "acks"}}
	Epochs = &Layer{logs: []string{"acks", "epochs"}, flow: Replication.flow,
		sites: []string{"site-epochs"}, Hidden: []string{"clients"}, Until: event.Truncated}
	Retries = &Layer{Best: subject.Requests, logs: Sequences.logs, flow: Sequences.flow,
		sites:    Sequences.sites,
		requests: []string{"requests", "producer-state", "order"}, Until: event.SendDone}
	Sequences = &Layer{logs: []string{"producer-state", "acks"}, flow: []string{"acks"},
		sites: []string{"producer-state"}, requests: []string{"producer-state"},
		Hidden: []string{"clients"}, Until: event.SegmentRemoved}
	Transactions = &Layer{logs: []string{"transactions", "watermarks", "positions"},
		flow: []string{"transactions"}, sites: []string{"transactions"}}
	Cleaner = &Layer{logs: []string{"segments", "configs"},
		flow: []string{"cleaner", "segments"}, sites: []string{"cleaner"}, IsOfOneLog: true}
	Tombstones = &Layer{logs: []string{"tombstones", "table"}, flow: []string{"cleaner"},
		sites: []string{"cleaner", "table"}}
	Bounds  = &Layer{logs: []string{"mtro", "cleaner", "tombstones"}, flow: []string{"cleaner"}}
	Offsets = &Layer{Best: subject.Flow, logs: []string{"positions"},
		flow: []string{"positions", "commits", "client-details"}, sites: []string{"positions"},
		Until: event.OffsetCommitted}
	Copy = &Layer{Best: subject.Sites, sites: []string{"tiles", "losses", "positions"}}

	Segments  = inFiles()
	Sizes     = inFiles("sizes", "size-limit", "byte-scale")
	Ages      = inFiles("ages", "configs")
	Retention = inFiles("positions", "ages", "table", "configs")
	Quota     = inFiles("sizes", "retention-size")
	Tiers     = inFiles("table", "configs")
)

// inFiles has the settings that are in force, so its picture ends where one changes.
func inFiles(parts ...string) *Layer {
	return &Layer{logs: append(parts, "segments"), flow: []string{"segments"},
		sites: []string{"segments"}, IsOfOneLog: true, Until: event.ConfigSet}
}

// Parts are those that show some layers in an arrangement. Any of the layers may be nil.
func Parts(in subject.Arrangement, layers ...*Layer) (parts []string) {
	for _, l := range layers {
		if l == nil {
			continue
		}
		for _, name := range [...][]string{subject.Logs: l.logs, subject.Flow: l.flow,
			subject.Sites: l.sites, subject.Requests: l.requests}[in] {
			if !slices.Contains(parts, name) {
				parts = append(parts, name)
			}
		}
	}
	return parts
}
