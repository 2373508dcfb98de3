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
)

// outage is a cluster whose first brokers go down, among them the leader.
type outage struct{ brokers, down int32 }

// never is the time of a rebootstrap that did not happen.
const never = math.MaxInt64

// With jitter, the time of a rebootstrap is random, so the model is compared with the range of
// Kafka 4.2's times. In a larger cluster it is earlier than Kafka: see
// docs/reference/differences.md.
func TestRebootstrapWithJitterStaysInKafkasRange(t *testing.T) {
	const smallCluster = 3
	for o, kafka := range readOutages(t) {
		var model []int64
		for seed := range kafka {
			model = append(model, o.rebootstrapMS(t, uint64(seed+1)))
		}
		slices.Sort(kafka)
		slices.Sort(model)
		last := len(kafka) - 1
		assert.LessOrEqual(t, model[last], kafka[last], "%+v: the latest", o)
		if o.brokers <= smallCluster {
			assert.GreaterOrEqual(t, model[last/2], kafka[0], "%+v: the median", o)
		}
		assert.Equal(t, kafka[0] == never, model[0] == never, "%+v: whether it ever does", o)
	}
}

// readOutages returns the recorded times of Kafka's rebootstraps.
func readOutages(t *testing.T) map[outage][]int64 {
	text, err := os.ReadFile("testdata/outages.txt")
	require.NoError(t, err)
	times := map[outage][]int64{}
	for row := range strings.Lines(string(text)) {
		var o outage
		var result string
		_, err := fmt.Sscanf(row, "outage %d brokers=%d down=%d | %s",
			new(int), &o.brokers, &o.down, &result)
		require.NoError(t, err, row)
		ms := int64(never)
		if result != "never" {
			ms, err = strconv.ParseInt(result, 10, 64)
			require.NoError(t, err, row)
		}
		times[o] = append(times[o], ms)
	}
	require.NotEmpty(t, times)
	return times
}

// rebootstrapMS plays the scenario of tests/record/producer/Outages.java.
func (o outage) rebootstrapMS(t *testing.T, seed uint64) int64 {
	const healthy, length = 2000 * millisecond, 100_000 * millisecond
	r := &replay{t: t, now: 1_000_000 * millisecond}
	r.Client = New("p", with(t, "enable.idempotence=false", "linger.ms=5",
		"highwater.jitter=true"), seed)
	r.Bootstrap([]int32{1, 2, 3, 4, 5}[:o.brokers])
	start := r.now + healthy
	r.step("send 1 p0 1")
	for r.now < start {
		outage{brokers: o.brokers}.advance(r, start)
	}
	require.Zero(t, r.Pending())
	r.step("send 2 p0 1")
	for r.now < start+length {
		o.advance(r, start+length)
		if r.Meta.bootstrapping {
			return (r.now - start).MS()
		}
	}
	return never
}

// advance lets the brokers react after a millisecond, or else waits for the producer's next timer.
func (o outage) advance(r *replay, end api.Time) {
	var steps []string
	for _, n := range r.Nodes {
		switch broker, _ := api.Address(n.ID); {
		case n.Link == Disconnected:
		case broker <= o.down:
			steps = append(steps, "drop "+nodeName(n.ID))
		case n.Link == Connecting:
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

// response is that of a cluster whose first live broker leads.
func (o outage) response(q api.Request) string {
	if q.Kind == api.Produce {
		return "@0"
	}
	brokers := []string{"1", "2", "3", "4", "5"}[:o.brokers]
	return fmt.Sprintf("%s %d/%d", strings.Join(brokers, ","), o.down+1, o.down)
}
