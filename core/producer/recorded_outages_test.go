package producer

import (
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/connection"
)

// outage is a scenario of tests/record/producer/Outages.java. The first brokers go down, or fall
// silent, and the application then sends a record to each of the first leaders.
type outage struct {
	brokers, down, leaders int32
	failure                string
}

// never is the time of a rebootstrap that did not happen.
const never = math.MaxInt64

// Kafka 4.2 rebootstraps at a random time. The model's median must lie in the middle fifth of
// Kafka's times, give or take a backoff's jitter.
func TestRebootstrapComesAtKafkasUsualTime(t *testing.T) {
	const seeds = 21
	for o, kafka := range readOutages(t) {
		var model []int64
		for seed := range uint64(seeds) {
			model = append(model, o.rebootstrapMS(t, seed+1))
		}
		slices.Sort(model)
		low, middle, high := kafka[len(kafka)*2/5], kafka[len(kafka)/2], kafka[len(kafka)*3/5]
		median, slack := model[seeds/2], min(middle/5, DefaultConfig().RetryBackoffMaxMS)
		t.Logf("%+v: Kafka %d, %d to %d; model %d, %d to %d", o, middle, low, high, median,
			model[0], model[seeds-1])
		if o.brokers == 1 && o.failure == "SILENT" {
			// A known difference: Kafka does not wait for an attempt to connect to fail.
			assert.Greater(t, median, high, "%+v", o)
			continue
		}
		assert.GreaterOrEqual(t, median, low-slack, "%+v", o)
		assert.LessOrEqual(t, median-slack, high, "%+v", o)
		assert.Equal(t, middle == never, median == never, "%+v", o)
	}
}

// readOutages returns the recorded times of Kafka's rebootstraps, in ascending order.
func readOutages(t *testing.T) map[outage][]int64 {
	text, err := os.ReadFile("testdata/outages.txt")
	require.NoError(t, err)
	times := map[outage][]int64{}
	for row := range strings.Lines(string(text)) {
		var o outage
		scenario, results, _ := strings.Cut(row, " | ")
		_, err := fmt.Sscanf(scenario, "brokers=%d down=%d failure=%s leaders=%d",
			&o.brokers, &o.down, &o.failure, &o.leaders)
		require.NoError(t, err, row)
		for result := range strings.FieldsSeq(results) {
			ms := int64(never)
			if result != "never" {
				ms, err = strconv.ParseInt(result, 10, 64)
				require.NoError(t, err, row)
			}
			times[o] = append(times[o], ms)
		}
		require.True(t, slices.IsSorted(times[o]), row)
	}
	require.NotEmpty(t, times)
	return times
}

// rebootstrapMS plays the scenario, and returns how long the client keeps its metadata.
func (o outage) rebootstrapMS(t *testing.T, seed uint64) int64 {
	const healthy, length = 2000 * millisecond, 400_000 * millisecond
	r := &replay{t: t, now: 1_000_000 * millisecond}
	r.Client = New("p", with(t, "enable.idempotence=false", "linger.ms=5",
		"highwater.jitter=true"), seed)
	r.Bootstrap([]int32{1, 2, 3, 4, 5}[:o.brokers])
	start := r.now + healthy
	sendToLeaders(r, max(o.leaders, 1))
	for r.now < start {
		outage{brokers: o.brokers}.advance(r, start)
	}
	require.Zero(t, r.Pending())
	if o.leaders == 0 {
		return idleRebootstrapMS(r, start+length)
	}
	sendToLeaders(r, o.leaders)
	for r.now < start+length {
		o.advance(r, start+length)
		if r.Idle() && o.down == o.brokers {
			r.EndIdling(r.now, true)
		}
		if r.Meta.bootstrapping {
			return (r.now - start).MS()
		}
	}
	return never
}

func sendToLeaders(r *replay, leaders int32) {
	for partition := range leaders {
		r.step(fmt.Sprintf("send %d p%d 1", r.NextSend, partition))
	}
}

// idleRebootstrapMS is the shortest outage after which an idle client has no metadata.
func idleRebootstrapMS(r *replay, end api.Time) int64 {
	r.LoseCluster(r.now)
	for at := r.now; at < end; at += 50 * millisecond {
		r.EndIdling(at, true)
		if r.Meta.bootstrapping {
			return (at - r.now).MS()
		}
	}
	return never
}

// advance lets the brokers react after a millisecond, or else waits for the producer's next timer.
func (o outage) advance(r *replay, end api.Time) {
	var steps []string
	for _, n := range r.Nodes {
		switch broker, _ := api.Address(n.ID); {
		case n.Link == connection.Disconnected, broker <= o.down && o.failure == "SILENT":
		case broker <= o.down:
			steps = append(steps, "drop "+nodeName(n.ID))
		case n.Link == connection.Connecting:
			steps = append(steps, "accept "+nodeName(n.ID))
		case len(n.InFlight) > 0:
			steps = append(steps, "answer "+nodeName(n.ID)+" "+o.response(n.InFlight[0]))
		}
	}
	if len(steps) == 0 {
		r.now = min(r.Wake(r.now), end)
		r.settle()
		return
	}
	r.now += millisecond
	for _, step := range steps {
		r.step(step)
	}
}

// response is that of a cluster in which broker 1 leads partition 0, broker 2 partition 1, and so
// on. It still names the brokers that are down.
func (o outage) response(q api.Request) string {
	if q.Kind == api.Produce {
		return "@0"
	}
	brokers := []string{"1", "2", "3", "4", "5"}[:o.brokers]
	return strings.Join(brokers, ",") + " " + strings.Join(brokers, "/0 ") + "/0"
}
