package drill

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/mirror"
	"highwater/sim/world"
	book "highwater/text/cast"
)

const (
	// mirrorSyncSeconds is how often a mirror syncs groups, and marginSeconds the time allowed for
	// a round of syncing to take effect.
	mirrorSyncSeconds = 60
	marginSeconds     = 10
	// stopLabel is on the button of a direction that is being copied.
	stopLabel = "drill.stop"
)

// site is a cluster's index.
type site int

const (
	siteA site = iota
	siteB
)

func (s site) other() site    { return siteB - s }
func (s site) number() int    { return int(s) + 1 }
func (s site) letter() string { return string(rune('A' + s)) }

// cast is the names in a drill's commands.
type cast struct {
	producer, consumer, topic string
	// copiers are the mirrors or MirrorMakers, by the site that they copy from.
	copiers [2]string
	// customers makes the keys the book's customers, and not k0, k1 and so on.
	customers bool
}

// standardCast is what Setup creates. A lesson or a link may rename it.
var standardCast = cast{producer: "shop", consumer: "billing", topic: "orders",
	copiers: [2]string{"a-to-b", "b-to-a"}}

// castOf finds the cast in a world: Setup creates the first of each kind.
func castOf(now *world.World) (c cast, ok bool) {
	c = standardCast
	if len(now.Clusters) < 2 || len(now.Producers) == 0 || len(now.Members) == 0 {
		return c, false
	}
	c.producer = now.Producers[0].Client.Name
	c.consumer = now.Members[0].Name
	c.customers = slices.ContainsFunc(now.Traffic,
		func(t world.Traffic) bool { return t.Customers })
	c.topic = now.Topics()[now.Members[0].Topic].Name
	if len(now.Makers) > 0 && site(now.Makers[0].ID.Cluster()) == siteB {
		c.copiers[siteA] = now.Makers[0].Name
	}
	image := now.Clusters[siteB].Image()
	if topic := image.TopicIndex(c.topic); topic >= 0 {
		c.copiers[siteA] = cmp.Or(image.Topics[topic].Mirror, c.copiers[siteA])
	}
	return c, true
}

// Scale is how many real records a record of the drill stands for: a round number that leaves
// one to three records a second.
func (w Workload) Scale() (scale int64) {
	for power := int64(1); ; power *= 10 {
		for _, digit := range []int64{1, 2, 5} {
			if digit*power > w.value(Rate) {
				return scale
			}
			scale = digit * power
		}
	}
}

// leastBandwidth carries one simulated record a day, which is the simulator's limit.
func (w Workload) leastBandwidth(scale int64) int64 {
	return divideUp(scale*w.value(RecordSize), daySeconds)
}

func divideUp(n, by int64) int64 { return (n + by - 1) / by }

// interval is the time between simulated records, at a percentage of the usual rate.
func (w Workload) interval(scale, load int64) api.Span {
	return api.Span(scale*percent) * api.Second / api.Span(w.value(Rate)*load)
}

func (w Workload) span(name string) api.Span { return api.Span(w.value(name)) * api.Millisecond }

func (w Workload) keepsNames() bool { return !w.UsesMaker() || w.value(Policy) != 0 }

// sites creates both clusters, the topics and the producer.
func (w Workload) sites(brokers int) []string {
	cluster := fmt.Sprintf("cluster brokers=%d latency=1ms mirror.version=1", brokers)
	topic := fmt.Sprintf("topic orders replicas=%d", brokers)
	commands := []string{cluster, cluster, topic, "producer shop"}
	if !w.keepsNames() {
		commands = append(commands, topic+" on=2")
	}
	return commands
}

// Setup returns the lesson's commands that lead to two sites at work, with the groups' offsets
// synced once. A's first records have expired, so MirrorMaker's copies get other offsets.
func (w Workload) Setup() []string { return w.setup(standardCast) }

// SetupWithCustomers is like Setup, but the records are the orders of the book's customers.
func SetupWithCustomers(w Workload) []string {
	c := standardCast
	c.customers = true
	return w.setup(c)
}

func (w Workload) setup(c cast) []string {
	const brokers = 3
	// A classic group would join its new site 3 s late, and miss what the next step sends there.
	consumer := "consumer billing orders group=billing group.protocol=consumer " +
		OffsetReset + "=" + w.Text(OffsetReset)
	if !w.keepsNames() {
		consumer += " copies"
	}
	first := "count=3 key=k%d"
	if c.customers {
		first = "records=(" + strings.Join(book.Customers[:], "=placed, ") + "=placed)"
	}
	commands := append(w.sites(brokers), consumer, "jump 5s", "produce shop orders "+first,
		"jump 10s")
	if w.UsesMaker() {
		commands = append(commands, "delete-records orders before=3")
	}
	return append(commands, w.startCopying(c, siteA), w.traffic(c),
		"clock 3s", fmt.Sprintf("jump %ds", w.syncSeconds()+marginSeconds),
		fmt.Sprintf("bandwidth %d size=%d scale=%d", w.value(Bandwidth), w.value(RecordSize),
			w.Scale()),
		"clock 8s")
}

func (w Workload) traffic(c cast) string {
	command := fmt.Sprintf("traffic %s %s every=%s", c.producer, c.topic,
		w.interval(w.Scale(), percent))
	if c.customers {
		command += fmt.Sprint(" customers keys=", len(book.Customers))
	}
	return command
}

func (w Workload) startCopying(c cast, from site) string {
	route := fmt.Sprintf("from=%d on=%d topics=(%s)", from.number(), from.other().number(), c.topic)
	if !w.UsesMaker() {
		return "mirror " + c.copiers[from] + " start " + route
	}
	words := []string{"mirrormaker", c.copiers[from], route}
	return strings.Join(append(words, w.makerSettings(from, w.Scale())...), " ")
}

// makerSettings are lines of mm2.properties. offset.lag.max counts records, so it is scaled.
func (w Workload) makerSettings(from site, scale int64) []string {
	return []string{
		SyncGroups + "=" + w.Text(SyncGroups),
		SyncInterval + "=" + w.Text(SyncInterval),
		CheckpointInterval + "=" + w.Text(CheckpointInterval),
		fmt.Sprint(OffsetLagMax, "=", w.value(OffsetLagMax)/scale),
		from.other().letter() + "." + FlushInterval + "=" + w.Text(FlushInterval),
		Policy + "=" + policyPackage + w.Text(Policy) + policySuffix,
	}
}

// Button is a control of the drill. It keeps its ID and its place, and offers the opposite of
// what holds now, whether or not that is wise.
type Button struct {
	ID string
	// Label is the key of a text, which takes the letters {from} and {to}, and a {client}.
	Label, From, To, Client string
	Command                 string
}

// Buttons returns the controls for a world that Setup has made, and none for any other.
func (w Workload) Buttons(now *world.World) []Button {
	c, ok := castOf(now)
	if !ok {
		return nil
	}
	peak := fmt.Sprintf("%s peak=%s for=%s", w.traffic(c), w.interval(w.Scale(), w.value(Peak)),
		w.span(PeakLength))
	link := Button{ID: "link", Label: "drill.cut", Command: "network cut 1 2"}
	if now.Net.IsCut(api.Controller(0), api.Controller(1)) {
		link.Label, link.Command = "drill.heal", "network heal 1 2"
	}
	power := Button{ID: "site", Label: "drill.fail", Command: "outage begin on=1"}
	if now.IsDark(0) {
		power.Label, power.Command = "drill.restore", "outage end on=1"
	}
	return []Button{{ID: "peak", Label: "drill.peak", Command: peak}, link, power,
		{ID: "wait", Label: "drill.wait", Command: "wait 1m"},
		move("producer", c.producer, site(now.Producer(c.producer).Cluster)),
		move("consumer", c.consumer, site(now.Member(c.consumer).Cluster)),
		w.copying(now, c, siteA), w.copying(now, c, siteB)}
}

func move(id, client string, from site) Button {
	return Button{ID: id, Label: "drill.move", Client: client, To: from.other().letter(),
		Command: fmt.Sprintf("restart %s on=%d", client, from.other().number())}
}

func (w Workload) copying(now *world.World, c cast, from site) Button {
	name := c.copiers[from]
	b := Button{ID: standardCast.copiers[from], Label: "drill.start", From: from.letter(),
		To: from.other().letter(), Command: w.startCopying(c, from)}
	image := now.Clusters[from.other()].Image()
	topic := image.TopicIndex(c.topic)
	switch maker := now.Maker(name); {
	case maker != nil && maker.Up:
		b.Label, b.Command = stopLabel, "close "+name
	case maker != nil:
		b.Command = "restart " + name
	case topic >= 0 && image.Topics[topic].Mirror == name &&
		image.Topics[topic].Desired != mirror.Ended:
		b.Label, b.Command = stopLabel, "mirror "+name+" stop topics=("+c.topic+")"
	}
	return b
}
