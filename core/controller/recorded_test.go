package controller

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/metadata"
)

var recording = flag.String("recording", "testdata/histories.txt",
	"histories of Kafka's controller, from tests/record/controller")

// TestControllerMatchesKafka repeats the steps of Kafka 4.2's control managers, and compares every
// broker and partition after each.
func TestControllerMatchesKafka(t *testing.T) {
	text, err := os.ReadFile(*recording)
	require.NoError(t, err)
	histories := strings.Split(strings.TrimSpace(string(text)), "\n\n")
	var mismatches []string
	for _, history := range histories {
		lines := strings.Split(history, "\n")
		r := newReplay(t, lines[0])
		for i, want := range lines[1:] {
			if strings.HasPrefix(want, "#") {
				continue
			}
			got := r.step(want)
			if got != want {
				mismatches = append(mismatches, fmt.Sprintf("%s, step %d\nKafka: %s\nmodel: %s",
					lines[0], i+1, want, got))
				break
			}
		}
	}
	if len(mismatches) > 0 {
		t.Fatalf("%d of %d histories differ:\n%s", len(mismatches), len(histories),
			strings.Join(mismatches[:min(len(mismatches), 10)], "\n"))
	}
	t.Logf("%d histories are equal", len(histories))
}

// replay is a controller that takes recorded steps.
type replay struct {
	*Controller
	t       *testing.T
	now     api.Time
	effects effect.Effects
	// printed is the last state of each broker and partition, by name.
	printed map[string]string
}

func newReplay(t *testing.T, header string) *replay {
	config := metadata.DefaultConfig()
	config.AutoLeaderRebalance = true
	var seed int64
	var brokers api.NodeID
	_, err := fmt.Sscanf(header, "history %d brokers=%d elr=%d min-isr=%d", &seed, &brokers,
		&config.ELR, &config.Log.MinInSyncReplicas)
	require.NoError(t, err, header)
	c := New(api.Controller(0), &config)
	r := &replay{Controller: &c, t: t, now: api.Start, printed: map[string]string{}}
	for id := range brokers {
		c.Join(id+1, r.now)
	}
	r.changes()
	return r
}

// step takes the step that a line names, and returns the line that the model would record.
func (r *replay) step(line string) string {
	parts := strings.Split(line, " | ")
	words := strings.Fields(parts[0])
	recordedError := ""
	if len(parts) > 1 && parts[1] == strings.ToUpper(parts[1]) {
		recordedError = parts[1]
	}
	out := []string{parts[0]}
	failure := r.perform(words[0], words[1], words[2:], recordedError)
	if failure != "" && failure != errcode.None.String() {
		out = append(out, failure)
	}
	return strings.Join(append(out, r.changes()...), " | ")
}

// perform returns the name of the error. The model has none for a rejected election or
// cancellation: there it must only change nothing.
func (r *replay) perform(verb, subject string, args []string, recordedError string) string {
	before := r.Image
	switch verb {
	case "create":
		r.CreateTopic(int32(len(r.Image.Topics)),
			metadata.Topic{Name: subject, Config: r.Image.ConfigOf(0, r.Config).Log.Frozen()},
			int32(len(r.ids(args[0]))), r.ids(strings.Join(args, ",")))
	case "expire":
		r.silence(r.ids(subject)[0])
		r.RebalanceAt, r.UncleanAt = api.Never, api.Never
		r.Tick(r.now, &r.effects)
	case "register":
		return r.registerAs(r.ids(subject)[0], args[0]).String()
	case "heartbeat", "shutdown":
		broker := r.Image.Broker(r.ids(subject)[0])
		return r.heartbeat(r.now, &api.HeartbeatRequest{Broker: broker.ID, Epoch: broker.Epoch,
			MetadataOffset: r.Image.Offset, WantShutDown: verb == "shutdown"},
			&r.effects).Code.String()
	case "isr":
		return r.propose(r.tp(subject), r.ids(args[0]), strings.Join(args[1:], "")).String()
	case "reassign":
		r.Reassign(r.now, r.tp(subject), r.ids(args[0]), &r.effects)
	case "cancel":
		r.Reassign(r.now, r.tp(subject), nil, &r.effects)
	case "elect":
		how := map[string]Election{"preferred": Preferred, "unclean": Unclean}[args[0]]
		r.Elect(r.now, r.tp(subject), how, &r.effects)
	case "timer":
		r.fire(subject)
	case "config":
		return r.configure(subject,
			metadata.Setting{Key: args[0], Value: args[1], Gone: args[1] == "deleted"}).String()
	default:
		r.t.Fatalf("unknown step %q", verb)
	}
	if r.Image == before {
		return recordedError
	}
	return ""
}

// silence lets a session timeout pass in which only one broker sends no heartbeat.
func (r *replay) silence(id api.NodeID) {
	r.now = r.now.Add(api.Span(r.Config.SessionMS) * api.Millisecond)
	for i := range r.Sessions {
		s := &r.Sessions[i]
		s.Steady = false
		if s.Broker != id {
			s.Contact = r.now
		}
	}
}

func (r *replay) registerAs(id api.NodeID, how string) errcode.Code {
	request := &api.RegisterBrokerRequest{Broker: id, PreviousEpoch: -1,
		Incarnation: r.session(id).Incarnation}
	if how == "clean" {
		request.PreviousEpoch = r.Image.Broker(id).Epoch
	}
	if how != "again" {
		request.Incarnation++
		r.silence(id)
	}
	return r.register(r.now, request, &r.effects).Code
}

func (r *replay) propose(tp api.TP, isr []api.NodeID, stale string) errcode.Code {
	p := r.Image.Partition(tp)
	request := &api.AlterPartitionRequest{TP: tp, Broker: p.Leader, ISR: isr, Recovered: true,
		BrokerEpoch: r.Image.Broker(p.Leader).Epoch, LeaderEpoch: p.LeaderEpoch,
		PartitionEpoch: p.Epoch}
	for _, id := range isr {
		request.Epochs = append(request.Epochs, r.Image.Broker(id).Epoch)
	}
	switch stale {
	case "stale-leader-epoch":
		request.LeaderEpoch--
	case "stale-partition-epoch":
		request.PartitionEpoch--
	case "stale-broker-epoch":
		request.BrokerEpoch--
	case "stale-replica-epoch":
		request.Epochs[len(isr)-1]--
	}
	return r.alterPartition(request, &r.effects).Code
}

// fire runs a periodic task, if the controller schedules it.
func (r *replay) fire(timer string) {
	r.RebalanceAt, r.UncleanAt = api.Never, api.Never
	if timer == "preferred" {
		r.scheduleRebalance(r.now)
		r.RebalanceAt = r.now
	} else {
		r.WatchUnclean(r.now)
	}
	if r.UncleanAt != api.Never {
		r.UncleanAt = r.now
	}
	r.Tick(r.now, &r.effects)
}

// configure changes a config of a topic, a broker or the cluster.
func (r *replay) configure(scope string, setting metadata.Setting) errcode.Code {
	index := r.Image.TopicIndex(scope)
	if index >= 0 {
		topic := r.Image.Topics[index]
		topic.Settings = append(slices.Clip(topic.Settings), setting)
		topic.Config = topic.Over(&r.Image.ConfigOf(0, r.Config).Log)
		r.SetTopic(index, topic)
		return errcode.None
	}
	var broker api.NodeID
	if scope != "cluster" {
		broker = r.ids(scope)[0]
	}
	image, err := r.Image.Override(r.Config, broker, []metadata.Setting{setting})
	if err != nil {
		var refused *metadata.RefusedError
		require.ErrorAs(r.t, err, &refused)
		return refused.Code
	}
	r.Image = image
	return errcode.None
}

// changes describes the brokers and partitions that changed since the last call.
func (r *replay) changes() (list []string) {
	note := func(name, state string) {
		if r.printed[name] != state {
			r.printed[name] = state
			list = append(list, name+" "+state)
		}
	}
	for _, broker := range r.Image.Brokers {
		switch {
		case broker.Fenced:
			note(broker.ID.String(), "fenced")
		case broker.ShuttingDown:
			note(broker.ID.String(), "stopping")
		default:
			note(broker.ID.String(), "active")
		}
	}
	for _, topic := range r.Image.Topics {
		for i := range topic.Parts {
			note(fmt.Sprint(topic.Name, "-", i), describe(&topic.Parts[i]))
		}
	}
	return list
}

func describe(p *metadata.Partition) string {
	text := fmt.Sprintf("leader=%s epochs=%d/%d", kafkaID(p.Leader), p.LeaderEpoch, p.Epoch) +
		idList("replicas", p.Replicas) + idList("isr", p.ISR) + idList("elr", p.ELR) +
		idList("last", p.LastELR) + idList("adding", p.Adding) + idList("removing", p.Removing)
	if p.Recovering {
		text += " recovering"
	}
	return text
}

func kafkaID(id api.NodeID) string {
	if id == 0 {
		return "-1"
	}
	return strconv.Itoa(int(id))
}

func idList(name string, ids []api.NodeID) string {
	if len(ids) == 0 {
		return ""
	}
	var words []string
	for _, id := range ids {
		words = append(words, kafkaID(id))
	}
	return " " + name + "=" + strings.Join(words, ",")
}

func (r *replay) ids(list string) (ids []api.NodeID) {
	for word := range strings.SplitSeq(list, ",") {
		id, err := strconv.Atoi(word)
		require.NoError(r.t, err)
		ids = append(ids, api.NodeID(id))
	}
	return ids
}

func (r *replay) tp(name string) api.TP {
	topic, number, _ := strings.Cut(name, "-")
	partition, err := strconv.Atoi(number)
	require.NoError(r.t, err)
	return api.TP{Topic: r.Image.TopicIndex(topic), Partition: int32(partition)}
}
