package layout

import (
	"cmp"
	"slices"
)

// Assumption is something that the input does not show, and that could turn "survives" into
// "fails".
type Assumption struct {
	Name AssumptionName
	// Text says what is unknown and why it matters. Command settles it; it may be empty.
	Text, Command string

	// condition is its clause in the verdict, and check the short form of the command.
	condition, check string
}

// AssumptionName says what an assumption is about, as the command line spells it.
type AssumptionName string

// The names of the assumptions.
const (
	AboutTopics      AssumptionName = "topics"
	AboutMinISR      AssumptionName = "min-isr"
	AboutBrokers     AssumptionName = "brokers"
	AboutRacks       AssumptionName = "racks"
	AboutControllers AssumptionName = "controllers"
)

// AssumptionNames lists the names that an assumption can have.
func AssumptionNames() []AssumptionName {
	return []AssumptionName{AboutTopics, AboutMinISR, AboutBrokers, AboutRacks, AboutControllers}
}

// tool is a command of Kafka's, and the key of its short form.
type tool struct{ command, key string }

const server = " --bootstrap-server HOST:9092"

var (
	describeTopics  = tool{"kafka-topics.sh" + server + " --describe", "layout.check-topics"}
	describeConfigs = tool{"kafka-configs.sh" + server + " --describe --all --entity-type topics",
		"layout.check-configs"}
	describeBrokers = tool{"kafka-broker-api-versions.sh" + server, "layout.check-brokers"}
	describeVoters  = tool{"kafka-metadata-quorum.sh" + server + " describe --status",
		"layout.check-voters"}
	describeVoterLag = tool{"kafka-metadata-quorum.sh" + server + " describe --replication",
		"layout.check-voter-lag"}
)

func (t tabulator) assume(name AssumptionName, condition, text string, with tool) Assumption {
	a := Assumption{Name: name, Text: text, condition: condition}
	if with.key != "" && !t.Layout.evidence.simulated {
		a.Command, a.check = with.command, t.say(with.key)
	}
	return a
}

// assumptions lists what the input leaves open.
func (t tabulator) assumptions() []Assumption {
	return slices.Concat(t.aboutTopics(), t.aboutMinISR(), t.aboutBrokers(), t.aboutControllers())
}

// aboutTopics has one entry at most, since one command settles every gap in the list of topics.
func (t tabulator) aboutTopics() []Assumption {
	l := t.Layout
	var condition, text string
	with := describeTopics
	switch {
	case slices.ContainsFunc(l.Topics, func(t Topic) bool { return t.Partial }):
		condition, text = t.say("layout.if-partitions"), t.say("layout.open-partitions")
		with.key = "layout.check-unfiltered"
	case l.Topics[t.offsets].Assumed && t.union([]int{t.offsets}, indexes(len(t.Failures))) != 0:
		condition, text = t.say("layout.if-offsets"), t.say("layout.open-offsets-failing")
	case l.Topics[t.offsets].Assumed:
		condition, text = t.say("layout.if-offsets"), t.say("layout.open-offsets")
	case l.evidence.topicsMissing:
		condition, text = t.say("layout.if-topics"), t.say("layout.open-topics")
	default:
		return nil
	}
	return []Assumption{t.assume(AboutTopics, condition, text, with)}
}

func (t tabulator) aboutMinISR() []Assumption {
	l := t.Layout
	open := slices.DeleteFunc(l.givenTopics(), func(i int) bool {
		return !l.Topics[i].AssumedMinISR
	})
	// The brokers' default says nothing about a topic whose own configs are not shown.
	if len(open) == 0 || l.evidence.minISRGiven && !l.evidence.configsMissing {
		return nil
	}
	with, value := describeConfigs, l.Topics[open[0]].MinISR
	text := t.say("layout.open-min-isr", "topics", t.topicNames(open))
	if l.evidence.configsMissing {
		with, text = describeTopics, t.say("layout.open-configs")
	}
	condition := t.say("layout.if-min-isr", "min", value)
	if slices.ContainsFunc(open, func(i int) bool { return l.Topics[i].MinISR != value }) {
		condition = t.say("layout.if-min-isr-shown")
	}
	return []Assumption{t.assume(AboutMinISR, condition, text, with)}
}

// rackless lists the running brokers without a rack, if the input has any rack.
func (l *Layout) rackless() []int {
	if len(l.zones()) == 0 && len(l.evidence.strayRacks) == 0 {
		return nil
	}
	return l.brokerIDs(func(b Broker) bool { return b.Rack == "" && !b.Down })
}

func (t tabulator) aboutBrokers() (list []Assumption) {
	l := t.Layout
	if silent := l.evidence.silent; len(silent) > 0 {
		list = append(list, t.assume(AboutBrokers, t.sayNodes("layout.if-running", silent),
			t.sayNodes("layout.open-running", silent), describeBrokers))
	}
	if rackless := l.rackless(); len(rackless) > 0 {
		text := t.sayNodes("layout.open-racks", rackless)
		if stray := l.evidence.strayRacks; len(stray) > 0 {
			text += " " + t.sayNodes("layout.open-stray-racks", stray)
		}
		// It has no condition: the verdict claims nothing about zones instead.
		list = append(list, t.assume(AboutRacks, "", text, describeBrokers))
	}
	return list
}

func (t tabulator) aboutControllers() (list []Assumption) {
	l := t.Layout
	add := func(condition, text string, with tool) {
		list = append(list, t.assume(AboutControllers, condition, text, with))
	}
	var ids, unplaced []int
	for _, c := range l.Controllers {
		ids = append(ids, c.ID)
		if c.Rack == "" && !c.Down && len(l.zones()) > 0 && len(l.rackless()) == 0 {
			unplaced = append(unplaced, c.ID)
		}
	}
	twoZones := ""
	if len(l.zones()) == 2 && len(l.rackless()) == 0 {
		twoZones = t.say("layout.if-third-zone")
	}
	switch {
	case l.evidence.simulated:
		return nil
	case len(ids) == 0:
		add(cmp.Or(twoZones, t.say("layout.if-quorum")), t.say("layout.open-quorum"),
			describeVoters)
		return list
	case !l.evidence.votersKnown:
		add(t.sayNodes("layout.if-voters", ids), t.say("layout.open-voters"), describeVoters)
	case !l.evidence.healthKnown:
		add(t.say("layout.if-voters-run"), t.say("layout.open-voters-run"), describeVoterLag)
	}
	if len(unplaced) > 0 {
		add(cmp.Or(twoZones, t.say("layout.if-voters-spread")),
			t.sayNodes("layout.open-voters-spread", unplaced, "first", unplaced[0]), tool{})
	}
	// A voter may be a broker that holds none of the listed replicas.
	if running := votersLeft(l.Controllers, &Failure{}); 2*(running-1) <= len(ids) &&
		!slices.ContainsFunc(t.Failures, func(f Failure) bool { return f.NoQuorum }) {
		add(t.say("layout.if-no-voter-fails"),
			t.say("layout.open-no-spare", "n", running, "all", len(ids)), tool{})
	}
	return list
}
