package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"highwater/ops/clusteraudit"
)

// auditRepair returns the repair steps. They mention a rebuild only if some partition allows one.
// With a plan, they end where its steps begin.
func auditRepair(r *clusteraudit.Report, planned bool) []string {
	var internal []string
	writable, rebuild := false, false
	for _, p := range r.Partitions {
		if p.Status == clusteraudit.Diverged && p.Internal {
			internal = append(internal, p.Topic)
		}
		writable = writable || p.Status == clusteraudit.Diverged && !p.Internal
		rebuild = rebuild || len(p.Rebuild()) > 0
	}
	steps := []string{
		"Back up all replicas: -o DIR saves them. Do not go on while a replica of the partition " +
			"is not checked, or some differences are not listed.",
		"Check the listed keys and transactions against the source system; -json prints long " +
			"keys whole. A majority proves nothing: a rebuilt replica copies the leader's " +
			"faults. A value that only one replica has may be the last copy. If you cannot " +
			"tell, stop here.",
	}
	if writable {
		steps = append(steps, "Pause the producers and produce the correct value of each listed "+
			"key again with acks=all. Write a tombstone only for a confirmed delete. Skip this "+
			"only if a replica that stays already returns the correct value of every listed key.")
	}
	if len(internal) > 0 {
		steps = append(steps, "Producers cannot write to "+
			strings.Join(slices.Compact(internal), " or ")+". For a group's wrong offsets, "+
			"see highwater explain reset-offsets; anything else "+
			"there needs a rebuild.")
	}
	switch {
	case planned:
		return steps
	case rebuild:
		steps = append(steps, "Where a partition lists replicas to rebuild, choose another one "+
			"and audit with -rebuild-from BROKER. That prints the commands for "+
			"kafka-reassign-partitions.sh and kafka-leader-election.sh. The procedure in "+
			"highwater explain rebuild-replica has their checks and cost. A restart does not "+
			"help.")
	default:
		steps = append(steps, "If a difference remains and the source system confirms one "+
			"replica for every listed key, -rebuild-from BROKER prints the commands to copy it.")
	}
	return append(steps, auditAgain)
}

const auditAgain = "Audit again, and keep delete.retention.ms above your longest broker outage."

// rebuildSources maps a partition's name to the broker chosen for it, and "" to that for all other
// diverged partitions.
type rebuildSources map[string]int32

var rebuildSource = regexp.MustCompile(`^(?:([\w.-]+-\d+):)?(\d+)$`)

func (s rebuildSources) parse(text string) error {
	m := rebuildSource.FindStringSubmatch(text)
	if m == nil {
		return errors.New("expected a broker ID, or TOPIC-PARTITION:ID")
	}
	id, err := strconv.ParseInt(m[2], 10, 32)
	if err != nil {
		return errors.New("the broker ID is too large")
	}
	if earlier, twice := s[m[1]]; twice && earlier != int32(id) {
		return fmt.Errorf("broker %d is already chosen for %s", earlier,
			cmp.Or(m[1], "all partitions"))
	}
	s[m[1]] = int32(id)
	return nil
}

// auditPlan is what the operator has to run to rebuild from the chosen replicas.
type auditPlan struct {
	Refused  []string    `json:"refused"`
	Warnings []string    `json:"warnings"`
	Steps    []auditStep `json:"steps"`
}

type auditStep struct {
	Text     string   `json:"text"`
	Commands []string `json:"commands"`
}

// plannedPartition is an entry of the JSON files that Kafka's tools read.
type plannedPartition struct {
	Topic     string  `json:"topic"`
	Partition int32   `json:"partition"`
	Replicas  []int32 `json:"replicas,omitempty"`
}

// rebuildRound removes some replicas of each of its partitions, and adds them back.
type rebuildRound struct {
	without, with []plannedPartition
	removed       []string
}

func newAuditPlan(r *clusteraudit.Report, flags auditFlags) *auditPlan {
	plan := &auditPlan{Refused: []string{}, Warnings: []string{}, Steps: []auditStep{}}
	var reordered []plannedPartition
	var rounds []rebuildRound
	unused := maps.Clone(flags.sources)
	for _, p := range r.Partitions {
		source, chosen := flags.sources[p.Name()]
		if !chosen && p.Status == clusteraudit.Diverged {
			source, chosen = flags.sources[""]
		}
		delete(unused, p.Name())
		if !chosen {
			continue
		}
		rebuild, err := p.PlanRebuild(source)
		if err != nil {
			plan.Refused = append(plan.Refused, fmt.Sprintf("%s: %v", p.Name(), err))
			continue
		}
		for _, warning := range rebuild.Warnings {
			plan.Warnings = append(plan.Warnings, p.Name()+": "+warning)
		}
		order := append([]int32{source}, withoutBrokers(rebuild.Assignment, source)...)
		reordered = append(reordered, plannedPartition{p.Topic, p.Index, order})
		for i, brokers := range rebuild.Rounds {
			if i == len(rounds) {
				rounds = append(rounds, rebuildRound{})
			}
			round, restored := &rounds[i], order
			if i == len(rebuild.Rounds)-1 {
				restored = rebuild.Assignment
			}
			round.without = append(round.without,
				plannedPartition{p.Topic, p.Index, withoutBrokers(order, brokers...)})
			round.with = append(round.with, plannedPartition{p.Topic, p.Index, restored})
			round.removed = append(round.removed, p.Name()+" from "+brokerList(brokers))
		}
	}
	delete(unused, "")
	for _, name := range slices.Sorted(maps.Keys(unused)) {
		plan.Refused = append(plan.Refused, name+": it is not among the audited partitions")
	}
	if len(reordered) > 0 {
		plan.Steps = kafkaTools{flags.Bootstrap, flags.commandConfig}.steps(reordered, rounds)
	}
	return plan
}

func withoutBrokers(all []int32, some ...int32) []int32 {
	return slices.DeleteFunc(slices.Clone(all), func(id int32) bool {
		return slices.Contains(some, id)
	})
}

// kafkaTools writes command lines for Kafka's scripts.
type kafkaTools struct{ bootstrap, commandConfig string }

func (k kafkaTools) steps(reordered []plannedPartition, rounds []rebuildRound) []auditStep {
	var elected []plannedPartition
	var leaders []string
	for _, p := range reordered {
		elected = append(elected, plannedPartition{Topic: p.Topic, Partition: p.Partition})
		leaders = append(leaders, fmt.Sprintf("%s-%d on broker %d", p.Topic, p.Partition,
			p.Replicas[0]))
	}
	election := []string{
		writeJSONFile("elect.json", map[string]any{"partitions": elected}),
		k.command("kafka-leader-election.sh", "--admin.config", "--election-type", "preferred",
			"--path-to-json-file", "elect.json"),
		k.command("kafka-topics.sh", "--command-config", "--describe", "--topic",
			strings.Join(plannedTopics(elected), "|")),
	}
	steps := []auditStep{
		{"Put the chosen replica first in the assignment.", k.reassign("order.json", reordered)},
		{"Make it the leader: a stale replica must not lead meanwhile. Go on only when all " +
			"replicas are in the ISR and the leader is: " + strings.Join(leaders, ", ") + ".",
			election},
	}
	for i, round := range rounds {
		steps = append(steps, auditStep{"Remove " + strings.Join(round.removed, "; ") + ". " +
			"This deletes the data. Repeat the last command until it no longer lists these " +
			"replicas: one that is added back too early may keep its files.",
			append(k.reassign(fmt.Sprintf("remove-%d.json", i+1), round.without),
				k.command("kafka-log-dirs.sh", "--command-config", "--describe", "--topic-list",
					strings.Join(plannedTopics(round.without), ",")))},
			auditStep{"Add them back; they copy the leader. Repeat --verify until the " +
				"reassignment is completed.",
				k.reassign(fmt.Sprintf("add-%d.json", i+1), round.with)})
	}
	return append(steps, auditStep{auditAgain, []string{}})
}

func plannedTopics(partitions []plannedPartition) (topics []string) {
	for _, p := range partitions {
		topics = append(topics, p.Topic)
	}
	return slices.Compact(topics)
}

func (k kafkaTools) reassign(file string, partitions []plannedPartition) []string {
	const script, fileFlag = "kafka-reassign-partitions.sh", "--reassignment-json-file"
	return []string{writeJSONFile(file, map[string]any{"version": 1, "partitions": partitions}),
		k.command(script, "--command-config", fileFlag, file, "--execute"),
		// Otherwise --verify would clear the throttles of every broker.
		k.command(script, "--command-config", fileFlag, file, "--verify", "--preserve-throttles")}
}

// command passes client.properties with configFlag, which differs between the scripts.
func (k kafkaTools) command(script, configFlag string, args ...string) string {
	words := []string{script, "--bootstrap-server", k.bootstrap}
	if k.commandConfig != "" {
		words = append(words, configFlag, k.commandConfig)
	}
	return shellCommand(append(words, args...))
}

func writeJSONFile(name string, content map[string]any) string {
	text, _ := json.Marshal(content) // Numbers and strings always have an encoding.
	return shellCommand([]string{"echo", string(text)}) + " > " + name
}
