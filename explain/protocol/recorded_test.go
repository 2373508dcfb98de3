package protocol

import (
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/sim/network"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// row is a message in the form of a recording.
type row struct {
	route
	number string
	fields map[string]string
}

type route struct{ client, server, api, kind string }

func newRoute(from, to, name, kind string) route {
	if kind == "response" {
		from, to = to, from
	}
	if !strings.HasPrefix(from, "b") {
		from = "producer"
	}
	if name == "FindCoordinator" {
		to = "any broker"
	}
	return route{client: from, server: to, api: name, kind: kind}
}

func readLines(t *testing.T, path string) []string {
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return strings.Split(strings.TrimSpace(string(text)), "\n")
}

func recordedRows(t *testing.T, path string) (rows []row) {
	for _, line := range readLines(t, path) {
		words := strings.Fields(line)
		if len(words) == 0 || words[0] == "#" || words[0] == "n" {
			continue
		}
		r := row{route: newRoute(words[2], words[3], words[4], words[6]), number: words[0],
			fields: map[string]string{}}
		for _, f := range words[7:] {
			name, value, _ := strings.Cut(f, "=")
			r.fields[name] = strings.Trim(value, `["]`)
		}
		rows = append(rows, r)
	}
	return rows
}

// deliveries plays commands, and visits each message after the line "# record".
func deliveries(t *testing.T, lines []string, visit func(*world.World, *network.Message)) {
	p, first := trace.NewPlayer(trace.Empty(trace.Journal{}), 0), 1
	for _, line := range lines {
		if line == "# record" {
			first = p.Len() + 1
		} else if !strings.HasPrefix(line, "#") {
			require.NoError(t, p.Do(line, trace.StepsMax), line)
		}
	}
	p.Timeline().Observe(first, p.Len(), func(h trace.Happening, w *world.World) bool {
		if h.Message != nil {
			visit(w, h.Message)
		}
		return true
	}, nil)
}

// noted returns the words of a line such as "# late 9 14".
func noted(lines []string, name string) []string {
	for _, line := range lines {
		if rest, ok := strings.CutPrefix(line, "# "+name+" "); ok {
			return strings.Fields(rest)
		}
	}
	return nil
}

func simulatedRows(t *testing.T, lines []string, heartbeats bool) (rows []row) {
	deliveries(t, lines, func(w *world.World, m *network.Message) {
		d, kind := Describe(w, m), m.Request.Kind
		if !d.Idle && kind != api.FetchMetadata && kind != api.FetchMetadataLog &&
			(kind == api.BrokerHeartbeat) == heartbeats {
			rows = append(rows, flatten(t, w, m, d))
		}
	})
	return rows
}

// producerIDAt is where a batch of format 2 has its producer ID, epoch and base sequence.
const producerIDAt = 43

func flatten(t *testing.T, w *world.World, m *network.Message, d Message) row {
	kind, fields := "request", d.Fields
	if d.Response {
		kind = "response"
	}
	for _, p := range slices.DeleteFunc(d.Partitions, func(p Partition) bool { return p.Idle }) {
		size := 0
		for _, b := range p.Batches {
			size += b.Size()
		}
		if d.API == "Produce" && !d.Response {
			// A broker logs only the size of a batch, so its header is compared with its own bytes.
			header := p.Batches[0].Bytes[producerIDAt:]
			require.Equal(t, []string{fmt.Sprint(int64(binary.BigEndian.Uint64(header))),
				fmt.Sprint(int16(binary.BigEndian.Uint16(header[8:]))),
				fmt.Sprint(int32(binary.BigEndian.Uint32(header[10:])))},
				[]string{p.Fields[0].Value, p.Fields[1].Value, p.Fields[2].Value})
			p.Fields = p.Fields[3:]
		}
		fields = append(append(fields, p.Fields...), field("topic", w.Topics()[p.Topic].Name))
		if size > 0 || d.API == "Fetch" && d.Response {
			fields = append(fields, field("recordsSizeInBytes", size))
		}
	}
	r := row{route: newRoute(m.From.String(), m.To.String(), d.API, kind),
		fields: map[string]string{}}
	for _, f := range fields {
		require.NotContains(t, r.fields, f.Name)
		r.fields[f.Name] = f.Value
		if code, ok := errcode.Parse(f.Value); ok {
			r.fields[f.Name] = fmt.Sprint(int(code))
		}
	}
	return r
}

// identities replaces arbitrary numbers by their order of appearance, which keeps equal ones equal.
type identities []string

func (ids *identities) of(value string) string {
	if value == "-1" {
		return value
	}
	if !slices.Contains(*ids, value) {
		*ids = append(*ids, value)
	}
	return fmt.Sprint("#", slices.Index(*ids, value))
}

func maskIdentities(rows []row) {
	var epochs, producers identities
	for _, r := range rows {
		for _, name := range []string{"previousBrokerEpoch", "brokerEpoch", "replicaEpoch"} {
			if value, ok := r.fields[name]; ok {
				r.fields[name] = epochs.of(value)
			}
		}
		if value, ok := r.fields["producerId"]; ok {
			r.fields["producerId"] = producers.of(value)
		}
		if value, ok := r.fields["newIsrWithEpochs"]; ok {
			members := strings.Split(value, ",")
			for i, member := range members {
				id, epoch, _ := strings.Cut(member, ":")
				members[i] = id + ":" + epochs.of(epoch)
			}
			r.fields["newIsrWithEpochs"] = strings.Join(members, ",")
		}
	}
}

// unshown are the recorded fields that Describe leaves out.
var unshown = map[string][]string{
	"BrokerRegistration request": {"incarnationId"},
	"BrokerHeartbeat request":    {"currentMetadataOffset"},
	"BrokerHeartbeat response":   {"isCaughtUp"},
	"AlterPartition response":    {"leaderRecoveryState"},
	"ListOffsets request":        {"replicaId", "timeoutMs"},
	"ListOffsets response":       {"timestamp", "leaderEpoch"},
	"FindCoordinator response":   {"key"},
	"AddPartitionsToTxn request": {"partitions"},
	"WriteTxnMarkers request":    {"partitionIndexes"},
	"TxnOffsetCommit request":    {"committedLeaderEpoch", "committedMetadata"},
}

func compareFields(t *testing.T, want, got row, unrecorded []string) {
	for _, name := range unrecorded {
		delete(got.fields, name)
	}
	for name, value := range want.fields {
		placeholder := value == "-1" && got.fields["errorCode"] != "" && got.fields[name] == ""
		if placeholder || slices.Contains(unshown[want.api+" "+want.kind], name) {
			delete(want.fields, name)
		}
	}
	assert.Equal(t, want.fields, got.fields, "row %s", want.number)
}

// counterparts finds the place of each recorded row among the simulated ones.
func counterparts(t *testing.T, want, got []row) (places []int) {
	next := map[route]int{}
	for _, r := range want {
		i := slices.IndexFunc(got[next[r.route]:], func(g row) bool { return g.route == r.route })
		require.GreaterOrEqual(t, i, 0, "row %s is not among %v", r.number, got)
		places = append(places, next[r.route]+i)
		next[r.route] += i + 1
	}
	require.Len(t, got, len(want))
	return places
}

// compareOrder holds every pair of rows to its order, except those of two different fetchers. A
// late row may precede the row before it.
func compareOrder(t *testing.T, want []row, places []int, late []string) {
	for j, b := range want {
		for i, a := range want[:j] {
			races := a.api == "Fetch" && b.api == "Fetch" &&
				(a.client != b.client || a.server != b.server)
			if !races && (i < j-1 || !slices.Contains(late, b.number)) {
				assert.Less(t, places[i], places[j], "row %s precedes row %s", a.number, b.number)
			}
		}
	}
}

func TestConversationsMatchKafkas(t *testing.T) {
	paths, err := filepath.Glob("testdata/*.txt")
	require.NoError(t, err)
	require.NotEmpty(t, paths)
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			want := recordedRows(t, path)
			lines := readLines(t, strings.TrimSuffix(path, ".txt")+".steps")
			got := simulatedRows(t, lines, want[0].api == "BrokerHeartbeat")
			places := counterparts(t, want, got)
			compareOrder(t, want, places, noted(lines, "late"))
			var matched []row
			for _, i := range places {
				matched = append(matched, got[i])
			}
			maskIdentities(want)
			maskIdentities(matched)
			for i := range want {
				compareFields(t, want[i], matched[i], noted(lines, "unrecorded"))
			}
		})
	}
}
