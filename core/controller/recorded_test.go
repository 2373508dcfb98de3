package controller

import (
	"flag"
	"fmt"
	"maps"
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

// TestControllerMatchesKafka repeats the steps of Kafka 4.2's control managers, and compares the
// error or reply, and every broker and partition, after each.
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
	brokers api.NodeID
	// offsets has the last offset of the metadata at the start, and after each step.
	offsets []int64
	// processes counts the incarnations of brokers.
	processes int64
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
	r := &replay{Controller: &c, t: t, now: api.Start, printed: map[string]string{},
		brokers: brokers, processes: 1}
	for id := range brokers {
		c.Join(id+1, "", r.now)
		c.session(id + 1).MetadataOffset = -1 // it has only just been unfenced
	}
	r.offsets = []int64{c.Image.Offset}
	r.changes()
	return r
}

// step takes the step that a line names, and returns the line that the model would record.
func (r *replay) step(line string) string {
	step, _, _ := strings.Cut(line, " | ")
	out := []string{step}
	if result := r.perform(strings.Fields(step)); result != errcode.None.String() {
		out = append(out, result)
	}
	r.offsets = append(r.offsets, r.Image.Offset)
	return strings.Join(append(out, r.changes()...), " | ")
}

// perform returns the name of the error, or the reply to a broker.
func (r *replay) perform(words []string) string {
	if words[0] == "failover" {
		r.Activate(r.now)
		return errcode.None.String()
	}
	verb, subject, args := words[0], words[1], words[2:]
	code := errcode.None
	switch verb {
	case "create":
		r.CreateTopic(int32(len(r.Image.Topics)),
			metadata.Topic{Name: subject, Config: r.Image.ConfigOf(0, r.Config).Log.Frozen()},
			0, int32(len(r.ids(args[0]))), r.ids(strings.Join(args, ",")))
	case "add":
		topic, replicas := r.tp(subject).Topic, r.ids(args[0])
		r.CreateTopic(topic, r.Image.Topics[topic], int32(len(r.Image.Topics[topic].Parts)),
			int32(len(replicas)), replicas)
	case "delete":
		r.DeleteTopic(r.Image.TopicIndex(subject))
		maps.DeleteFunc(r.printed, func(name, _ string) bool {
			return strings.HasPrefix(name, subject+"-")
		})
	case "expire":
		r.expireSessions(r.ids(subject))
	case "register":
		return r.registerAs(r.ids(subject)[0], args)
	case "unregister":
		r.Unregister(r.now, r.ids(subject)[0], &r.effects)
	case "heartbeat", "shutdown":
		return r.sendHeartbeat(r.ids(subject)[0], verb == "shutdown", args)
	case "isr":
		code = r.propose(r.tp(subject), r.ids(args[0]), strings.Join(args[1:], ""))
	case "reassign":
		code = r.move(r.tp(subject), r.ids(args[0]))
	case "cancel":
		code = r.move(r.tp(subject), nil)
	case "elect":
		how := map[string]Election{"preferred": Preferred, "unclean": Unclean}[args[0]]
		code = r.electLeader(r.now, r.tp(subject), how, &r.effects)
	case "timer":
		r.fire(subject)
	case "config":
		code = r.configure(subject,
			metadata.Setting{Key: args[0], Value: args[1], Gone: args[1] == "deleted"})
	default:
		r.t.Fatalf("unknown step %q", verb)
	}
	return code.String()
}

func (r *replay) move(tp api.TP, target []api.NodeID) errcode.Code {
	code := r.mayReassign(tp, target)
	r.Reassign(r.now, tp, target, &r.effects)
	return code
}

// silence lets a session timeout pass in which some brokers, and all fenced ones, send no
// heartbeat.
func (r *replay) silence(ids ...api.NodeID) {
	r.now = r.now.Add(api.Span(r.Config.SessionMS) * api.Millisecond)
	for i := range r.Sessions {
		s := &r.Sessions[i]
		s.Steady = false
		if !slices.Contains(ids, s.Broker) && !r.Image.Broker(s.Broker).Fenced {
			s.Contact = r.now
		}
	}
}

// expireSessions ends sessions one right after the other, since Kafka's order is that of a hash.
func (r *replay) expireSessions(ids []api.NodeID) {
	start := r.now
	r.silence(ids...)
	for i, id := range ids {
		r.session(id).Contact = start.Add(api.Span(i + 1))
	}
	r.RebalanceAt, r.UncleanAt = api.Never, api.Never
	for range ids {
		r.now++
		r.Tick(r.now, &r.effects)
	}
}

// epoch is a broker's epoch, or -1 if it is not registered.
func (r *replay) epoch(id api.NodeID) int64 {
	if broker := r.Image.Broker(id); broker != nil {
		return broker.Epoch
	}
	return -1
}

// registerAs gives a new epoch as its distance from the end of the metadata, because the model
// writes fewer records for topics and configs.
func (r *replay) registerAs(id api.NodeID, args []string) string {
	before := r.epoch(id)
	r.processes++
	request := &api.RegisterBrokerRequest{Broker: id, PreviousEpoch: -1, Incarnation: r.processes}
	switch args[0] {
	case "clean":
		request.PreviousEpoch = before
	case "old":
		request.PreviousEpoch = max(before-1, -1)
	case "again":
		request.Incarnation = r.session(id).Incarnation
	}
	if !slices.Contains(args, "early") {
		r.silence(id)
	}
	reply := r.register(r.now, request, &r.effects)
	if reply.Code != errcode.None {
		return reply.Code.String()
	}
	require.Equal(r.t, r.epoch(id), reply.Epoch)
	if reply.Epoch == before {
		return "epoch=kept"
	}
	return fmt.Sprint("epoch=end-", r.Image.Offset-reply.Epoch)
}

func (r *replay) sendHeartbeat(id api.NodeID, wantShutDown bool, args []string) string {
	request := &api.HeartbeatRequest{Broker: id, Epoch: r.epoch(id), WantShutDown: wantShutDown,
		MetadataOffset: r.Image.Offset, WantFence: slices.Contains(args, "want-fence")}
	for _, arg := range args {
		if count, isBehind := strings.CutPrefix(arg, "behind="); isBehind {
			steps, err := strconv.Atoi(count)
			require.NoError(r.t, err)
			request.MetadataOffset = r.offsets[len(r.offsets)-1-steps]
		} else if arg == "stale-epoch" {
			request.Epoch--
		}
	}
	reply := r.heartbeat(r.now, request, &r.effects)
	if reply.Code != errcode.None {
		return reply.Code.String()
	}
	text := "reply=unfenced"
	if reply.Fenced {
		text = "reply=fenced"
	}
	if reply.ShouldShutDown {
		text += ",shut-down"
	}
	return text
}

func (r *replay) propose(tp api.TP, isr []api.NodeID, flag string) errcode.Code {
	request := &api.AlterPartitionRequest{TP: tp, Broker: isr[0], ISR: isr, Recovered: true}
	if p := r.Image.Partition(tp); p != nil {
		request.Broker = p.Leader
		request.LeaderEpoch, request.PartitionEpoch = p.LeaderEpoch, p.Epoch
	}
	request.BrokerEpoch = r.epoch(request.Broker)
	for _, id := range isr {
		request.Epochs = append(request.Epochs, r.epoch(id))
	}
	switch flag {
	case "recovering":
		request.Recovered = false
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
	for id := api.NodeID(1); id <= r.brokers; id++ {
		switch broker := r.Image.Broker(id); {
		case broker == nil:
			note(id.String(), "unregistered")
		case broker.Fenced:
			note(id.String(), "fenced")
		case broker.ShuttingDown:
			note(id.String(), "stopping")
		default:
			note(id.String(), "active")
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
	index := len(r.Image.Topics) - 1 // the newest topic of that name, even if it is deleted
	for r.Image.Topics[index].Name != topic {
		index--
	}
	return api.TP{Topic: int32(index), Partition: int32(partition)}
}
