package kafkacli

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/core/errcode"
	"highwater/core/group"
	"highwater/sim/line"
	"highwater/text/sorting"
)

var groupsTool = tool{"kafka-consumer-groups", []action{
	{"--list [--state[=STATE,STATE]] [--type[=TYPE,TYPE]]", listGroups},
	{"--describe [--group=NAME]... [--all-groups] [--offsets] [--members] [--state] [--verbose]",
		describeGroups},
	{"--reset-offsets [--group=NAME]... [--all-groups] [--topic=NAME:0,1]... [--all-topics] " +
		"[--to-earliest] [--to-latest] [--to-current] [--to-offset=N] [--shift-by=N] [--dry-run] " +
		"[--execute]", resetOffsets},
}}

// The simulator has no addresses: a broker's is its name with this port, and clients share a host.
const (
	port       = ":9092"
	clientHost = "/127.0.0.1"
)

// allowed returns the values that an option of --list selects; all of them if it has no value.
func (r *request) allowed(name string, all ...string) (selected []string, err error) {
	if r.value(name) == "" {
		return all, nil
	}
	for word := range strings.SplitSeq(r.value(name), ",") {
		i := slices.IndexFunc(all, func(s string) bool {
			return strings.EqualFold(s, strings.TrimSpace(word))
		})
		if i < 0 {
			return nil, &line.Error{Key: line.ErrChoice, Got: word, Want: strings.Join(all, ", ")}
		}
		selected = append(selected, all[i])
	}
	return selected, nil
}

func listGroups(r *request) error {
	states, stateErr := r.allowed("--state", "Stable", "Empty", "Reconciling", "Assigning",
		"PreparingRebalance", "CompletingRebalance", "Dead")
	kinds, kindErr := r.allowed("--type", "Consumer", "Classic")
	if err := cmp.Or(stateErr, kindErr); err != nil {
		return err
	}
	columns, rows := []column{{"GROUP", 25}, {"TYPE", 20}, {"STATE", 20}}, [][]string{}
	for _, g := range r.groups() {
		if slices.Contains(states, g.state) && slices.Contains(kinds, g.kind) {
			columns[0].width = max(columns[0].width, len(g.name)+10)
			rows = append(rows, []string{g.name, g.kind, g.state})
		}
	}
	if !r.has("--state") && !r.has("--type") {
		for _, row := range rows {
			r.printf("%s", row[0])
		}
		return nil
	}
	hide(columns, !r.has("--type"), "TYPE")
	hide(columns, !r.has("--state"), "STATE")
	r.table(columns, rows)
	return nil
}

// describeGroups is ConsumerGroupCommand.describeGroups.
func describeGroups(r *request) error {
	part, err := r.atMostOne("--offsets", "--members", "--state")
	if err != nil {
		return err
	}
	groups, err := r.selectedGroups(false)
	for i := range groups {
		g := &groups[i]
		if g.state == "Empty" {
			r.printf("\nConsumer group '%s' has no active members.", g.name)
		} else if g.state != "Stable" {
			r.printf("\nWarning: Consumer group '%s' is rebalancing.", g.name)
		}
		switch part {
		case "--members":
			r.printMembers(g)
		case "--state":
			r.printState(g)
		default:
			err = cmp.Or(err, r.printOffsets(g))
		}
	}
	return err
}

// printOffsets puts the members with the most partitions first, and unassigned partitions last.
func (r *request) printOffsets(g *consumerGroup) (err error) {
	var rows [][]string
	add := func(o group.Offset, owner ...string) {
		end, lag := int64(-1), "-"
		leader := r.cluster().LeaderReplica(r.image().TopicIndex(o.Topic), o.Partition)
		if leader != nil {
			var code errcode.Code
			end, code = leader.LatestOffset()
			err = cmp.Or(err, listingError(code, o.Topic+"-"+orDash(o.Partition)))
			if o.Offset >= 0 {
				lag = strconv.FormatInt(end-o.Offset, 10) // negative after a truncation
			}
		}
		rows = append(rows, append([]string{g.name, o.Topic, orDash(o.Partition), orDash(o.Epoch),
			orDash(o.Offset), orDash(end), lag}, owner...))
	}
	unassigned := sorting.Sorted(slices.Values(g.committed), byPartition)
	sorting.Stable(g.members,
		func(a, b member) int { return len(b.assigned) - len(a.assigned) })
	for _, m := range g.members {
		for _, p := range m.assigned {
			o := g.offset(r.image().Topics[m.topic].Name, p)
			add(o, m.id, clientHost, m.client)
			unassigned = slices.DeleteFunc(unassigned, func(u group.Offset) bool { return u == o })
		}
	}
	for _, o := range unassigned {
		add(o, "-", "-", "-")
	}
	if len(rows) == 0 || err != nil {
		return err
	}
	columns := []column{{"GROUP", 15}, {"TOPIC", 15}, {"PARTITION", 10}, {"LEADER-EPOCH", 15},
		{"CURRENT-OFFSET", 15}, {"LOG-END-OFFSET", 15}, {"LAG", 15}, {"CONSUMER-ID", 15},
		{"HOST", 15}, {"CLIENT-ID", 0}}
	hide(columns, !r.has("--verbose"), "LEADER-EPOCH")
	r.printf("")
	r.table(columns, rows)
	return nil
}

func (r *request) printMembers(g *consumerGroup) {
	var rows [][]string
	static := false
	for _, m := range g.members {
		assignment := func(partitions []int32) string {
			if len(partitions) == 0 {
				return "-"
			}
			numbers := strings.Trim(fmt.Sprint(partitions), "[]")
			return r.image().Topics[m.topic].Name + ":" + strings.ReplaceAll(numbers, " ", ",")
		}
		static = static || m.instance != ""
		rows = append(rows, []string{g.name, m.id, m.instance, clientHost, m.client,
			orDash(len(m.assigned)), orDash(m.epoch), assignment(m.assigned), orDash(g.epoch),
			assignment(m.target)})
	}
	columns := []column{{"GROUP", 15}, {"CONSUMER-ID", 15}, {"GROUP-INSTANCE-ID", 17}, {"HOST", 15},
		{"CLIENT-ID", 15}, {"#PARTITIONS", 15}, {"CURRENT-EPOCH", 15}, {"CURRENT-ASSIGNMENT", 20},
		{"TARGET-EPOCH", 15}, {"TARGET-ASSIGNMENT", 20}}
	hide(columns, !static, "GROUP-INSTANCE-ID")
	hide(columns, !r.has("--verbose"), "CURRENT-EPOCH", "CURRENT-ASSIGNMENT", "TARGET-EPOCH",
		"TARGET-ASSIGNMENT")
	r.printf("")
	r.table(columns, rows)
}

func (r *request) printState(g *consumerGroup) {
	id := r.coordinator(g.name)
	columns := []column{{"GROUP", 15}, {"COORDINATOR (ID)", 25}, {"ASSIGNMENT-STRATEGY", 20},
		{"STATE", 20}, {"GROUP-EPOCH", 15}, {"TARGET-ASSIGNMENT-EPOCH", 25}, {"#MEMBERS", 0}}
	hide(columns, !r.has("--verbose"), "GROUP-EPOCH", "TARGET-ASSIGNMENT-EPOCH")
	r.printf("")
	r.table(columns, [][]string{{g.name, fmt.Sprintf("%s%s  (%d)", id, port, id.Local()),
		g.assignor, g.state, orDash(g.epoch), orDash(g.epoch), orDash(len(g.members))}})
}
