package kafkacli

import (
	"cmp"
	"strings"

	"highwater/core/api"
	"highwater/core/controller"
	"highwater/core/effect"
	"highwater/core/metadata"
	"highwater/sim/line"
	"highwater/sim/world"
)

var electionTool = tool{"kafka-leader-election", []action{
	{"--election-type=preferred|unclean [--topic=NAME] [--partition=N] [--all-topic-partitions] " +
		"[--admin.config=FILE]", electLeaders},
}}

func (r *request) electionPartitions() (list []api.TP, err error) {
	if _, err := r.exactlyOne("--topic", "--all-topic-partitions"); err != nil {
		return nil, err
	}
	if _, err := r.exactlyOne("--partition", "--all-topic-partitions"); err != nil {
		return nil, err
	}
	if r.has("--topic") {
		return r.partitions(r.value("--topic"), []string{r.value("--partition")})
	}
	err = r.forTopics(func(index int32, t *metadata.Topic) error {
		for i := range t.Partitions() {
			list = append(list, api.TP{Topic: index, Partition: i})
		}
		return nil
	})
	return list, err
}

// partitions finds a topic's partitions by their numbers, or all of them if there are no numbers.
func (r *request) partitions(topic string, numbers []string) (list []api.TP, err error) {
	index, err := r.topic(topic)
	if err != nil {
		return nil, err
	}
	count := len(r.image().Topics[index].Parts)
	for i := range r.image().Topics[index].Partitions() {
		if len(numbers) == 0 {
			list = append(list, api.TP{Topic: index, Partition: i})
		}
	}
	for _, text := range numbers {
		n, err := number(text, 0, int64(count-1))
		if err != nil {
			return nil, err
		}
		list = append(list, api.TP{Topic: index, Partition: int32(n)})
	}
	return list, nil
}

// electLeaders is LeaderElectionCommand. It is an error if elections are needed and none succeeds.
func electLeaders(r *request) error {
	kind := strings.ToLower(r.value("--election-type"))
	how, failure := controller.Preferred, "PreferredLeaderNotAvailableException"
	if kind == "unclean" {
		how, failure = controller.Unclean, "EligibleLeadersNotAvailableException"
	} else if kind != "preferred" {
		return &line.Error{Key: line.ErrChoice, Got: kind, Want: "preferred, unclean"}
	}
	list, err := r.electionPartitions()
	err = cmp.Or(err, r.askController())
	var elected, failed []string
	for i := 0; i < len(list) && err == nil; i++ {
		tp, topic := list[i], r.image().Topics[list[i].Topic].Name
		p, name := r.image().Partition(tp), topic+"-"+orDash(tp.Partition)
		switch {
		case p.Leader == p.Replicas[0] || p.Leader != 0 && how == controller.Unclean:
			if r.has("--topic") {
				r.printf("Valid replica already elected for partitions %s", name)
			}
		case r.cluster().Controller.Clone().Elect(r.w.Now, tp, how, &effect.Effects{}):
			elected = append(elected, name)
			err = r.give(world.Command{Verb: world.Elect, Topic: topic, Part: tp.Partition,
				How: kind, Count: 1})
		default:
			failed = append(failed, name)
		}
	}
	if err == nil && len(elected) == 0 && len(failed) > 0 {
		return &line.Error{Key: line.ErrNotElected, Got: strings.Join(failed, ", ")}
	}
	kind = strings.ToUpper(kind)
	if len(elected) > 0 {
		r.printf("Successfully completed leader election (%s) for partitions %s", kind,
			strings.Join(elected, ", "))
	}
	for _, name := range failed {
		r.printf("Error completing leader election (%s) for partition: %s: "+
			"org.apache.kafka.common.errors.%s", kind, name, failure)
	}
	return err
}
