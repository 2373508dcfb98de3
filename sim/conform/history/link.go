package history

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/core/group"
	"highwater/core/metadata"
	"highwater/sim/world"
)

// link is the state of a history of KIP-1279 cluster mirroring between the clusters A and B.
type link struct {
	// topic and destination, a cluster, are those of the last mirror command.
	topic       string
	destination int
}

const createMirrorSentence = "{}: create mirror {} from {}, configs [{}]"

func (h *History) hasMirrorLink() bool {
	return slices.ContainsFunc(h.Steps, func(s Step) bool {
		_, ok := Match(createMirrorSentence, s.Text)
		return ok
	})
}

// clusterNames are the recordings' names for the two clusters.
var clusterNames = []string{"A", "B"}

// action is what the player does for a sentence or a result, given its arguments.
type action = func(*player, []string) (string, error)

// linked is a sentence or a result that needs two linked clusters.
func linked(do action) action {
	return func(p *player, args []string) (string, error) {
		if p.link == nil {
			return "", errors.New("this needs two clusters and a step that creates a mirror")
		}
		return do(p, args)
	}
}

// inCluster is one whose argument i names the cluster that the rest of the step is about.
func inCluster(i int, do action) action {
	return linked(func(p *player, args []string) (string, error) {
		at := slices.Index(clusterNames, args[i])
		if at < 0 {
			return "", fmt.Errorf("no cluster %s; expected A or B", args[i])
		}
		p.at = at
		return do(p, args)
	})
}

// firstProducerID is the first id that B hands out. Each cluster counts for itself, so by chance
// that id can equal one of A. The dumps show it: both producers then have the same name.
func (p *player) firstProducerID() metadata.Setting {
	const unused = 1_000_000
	id := int64(unused)
	var earlier []string
	for _, s := range p.h.Steps {
		args, ok := Match("{}: produce one batch to {}: {} ts={}", s.Text)
		if !ok {
			continue
		}
		time, _, _ := strings.Cut(args[3], ",")
		name := p.h.producerName("ts=" + time + " " + args[2])
		i := slices.Index(earlier, name)
		if name != "" && args[0] == producerOnB {
			if i >= 0 {
				id = p.world().Home().Config.FirstProducerID + int64(i)
			}
			break
		}
		if name != "" && i < 0 {
			earlier = append(earlier, name)
		}
	}
	return metadata.Setting{Key: "highwater.first.producer.id", Value: strconv.FormatInt(id, 10)}
}

// producerName finds the producer of a record in the dumps; "" if none has the record.
func (h *History) producerName(record string) string {
	for _, f := range h.Files {
		name := ""
		for _, text := range lines(f.Text) {
			if args, ok := Match("{} batch {} pid={} {}", text); ok {
				name = args[2]
			} else if strings.HasSuffix(text, " "+record) {
				return name
			}
		}
	}
	return ""
}

// createMirror takes the destination, the mirror, the source and the configs.
func (p *player) createMirror(args []string) (string, error) {
	c := world.Command{Verb: world.Mirror, How: "create", Who: args[1], On: p.at + 1,
		Count: int64(slices.Index(clusterNames, args[2]) + 1), Settings: settings(args[3])}
	for i := range c.Settings {
		c.Settings[i].Key = strings.TrimPrefix(c.Settings[i].Key, "mirror.")
	}
	return "ok", p.command(c)
}

// controlMirror takes the destination, the mirror, the action and the topic.
func (p *player) controlMirror(args []string) (string, error) {
	if !slices.Contains([]string{"start", "stop", "pause", "resume"}, args[2]) {
		return "", errors.New("expected start, stop, pause or resume")
	}
	if p.cluster().Image().Mirror(args[1]) == nil {
		return "", fmt.Errorf("%s has no mirror %s", args[0], args[1])
	}
	p.link.topic, p.link.destination = args[3], p.at
	p.told.mirrorRefused = false
	err := p.command(world.Command{Verb: world.Mirror, Who: args[1], How: args[2], Topic: args[3]})
	if p.told.mirrorRefused {
		return "InvalidMirrorStateException", err // the recorded build's name for the error
	}
	return "ok", err
}

// mirrorState is that of the topic of the last mirror command.
func (p *player) mirrorState() string {
	defer p.turnTo(p.link.destination)()
	if p.partition(p.link.topic) == nil {
		return "UNKNOWN"
	}
	return p.cluster().Copy(p.topicIndex(p.link.topic), 0).State.String()
}

// awaitState waits until the mirror partition is in a state, and its first fetches are done.
func awaitState(want string) action {
	return linked(func(p *player, _ []string) (string, error) {
		got, err := p.waitFor([]string{want, ""}, "{}", p.mirrorState)
		return got, errors.Join(err, p.pass(settles))
	})
}

// describeMirror is DescribeClusterMirrors, which has offsets only for a mirroring partition.
func (p *player) describeMirror(args []string) (string, error) {
	if p.partition(p.link.topic) == nil || p.at != p.link.destination {
		return "", fmt.Errorf("the last mirror command was not about a topic of %s", args[0])
	}
	state, from, to, lag := p.mirrorState(), int64(-1), int64(-1), int64(-1)
	r := p.cluster().LeaderReplica(p.topicIndex(p.link.topic), 0)
	if r != nil && r.Mirror != nil && r.Mirror.Copies() {
		from, to, lag = r.Mirror.HW, r.Log.HW, r.Mirror.HW-r.Log.HW
	}
	return fmt.Sprintf("describe on %s: state=%s source=%d destination=%d lag=%d attempt=~0",
		args[0], state, from, to, lag), nil
}

// compareLogs compares the .log files and the topic ids of the first brokers.
func (p *player) compareLogs([]string) (string, error) {
	var files [2][]byte
	var ids [2]int32 // a topic's index is its id
	for i := range files {
		c := &p.world().Clusters[i]
		ids[i] = c.Image().TopicIndex(p.link.topic)
		r := c.Brokers[0].Replica(ids[i], 0)
		if r == nil {
			return "", fmt.Errorf("broker 1 of %s has no mirrored topic", clusterNames[i])
		}
		for j := range r.Log.Segments {
			files[i] = append(files[i], r.Log.Segments[j].Bytes()...)
		}
	}
	word := map[bool]string{true: "equal", false: "differ"}
	return "bytes " + word[bytes.Equal(files[0], files[1])] + ", topic ids " +
		word[ids[0] == ids[1]], nil
}

// setConfigs takes the cluster, "a=1 and b=2" and the topic.
func (p *player) setConfigs(args []string) (string, error) {
	got, err := p.alterTopic([]string{args[2], strings.ReplaceAll(args[1], " and ", ", ")})
	if p.told.refused == nil {
		got = "ok"
	}
	return got, err
}

// overrides lists the configs that a topic has of its own.
func (p *player) overrides(args []string) (string, error) {
	if p.partition(args[1]) == nil {
		return args[0] + " has no " + args[1], nil
	}
	var pairs []string
	for _, s := range metadata.InForce(p.cluster().Image().Topics[p.topicIndex(args[1])].Settings) {
		pairs = append(pairs, s.Key+"="+s.Value)
	}
	slices.Sort(pairs)
	return fmt.Sprintf("%s overrides of %s: {%s}", args[0], args[1], strings.Join(pairs, ", ")), nil
}

// commitOffset takes the cluster, the group, the offset and its leader epoch.
func (p *player) commitOffset(args []string) (string, error) {
	topic, err := p.first()
	if err != nil {
		return "", err
	}
	var at world.Reading
	if _, err := fmt.Sscan(args[2]+" "+args[3], &at.Next, &at.Epoch); err != nil {
		return "", err
	}
	who := "consumer-" + args[1]
	if err := p.command(world.Command{Verb: world.Consume, Who: who, Topic: topic, Group: args[1],
		On: p.at + 1}); err != nil {
		return "", err
	}
	p.world().Consumer(who).Reading = at // commitSync with an explicit offset
	return "", p.command(world.Command{Verb: world.CommitOffset, Who: who})
}

// groupOffsets is Admin.listConsumerGroupOffsets.
func (p *player) groupOffsets(args []string) (string, error) {
	var offsets []string
	if r := p.cluster().LeaderReplica(p.topicIndex(metadata.ConsumerOffsets), 0); r != nil {
		for _, c := range group.All(r.Log) {
			if c.Group == args[1] {
				offsets = append(offsets, fmt.Sprintf(
					"%s-%d=OffsetAndMetadata{offset=%d, leaderEpoch=%d, metadata=''}",
					c.Topic, c.Partition, c.Offset.Offset, c.Epoch))
			}
		}
	}
	return fmt.Sprintf("%s: group %s has {%s}", args[0], args[1], strings.Join(offsets, ", ")), nil
}

// awaitTopic waits until a cluster has a topic, and the rest of that refresh is done.
func (p *player) awaitTopic(args []string) (string, error) {
	err := p.until(func() bool { return p.partition(args[1]) != nil })
	if p.partition(args[1]) == nil {
		return args[0] + " has no " + args[1], err
	}
	return args[0] + " has " + args[1] + " (~0 ms)", errors.Join(err, p.pass(settles))
}

// allBrokers pauses or resumes the brokers of the cluster that is looked at.
func (p *player) allBrokers(verb world.Verb) error {
	for _, b := range p.cluster().Brokers {
		if err := p.command(world.Command{Verb: verb, Node: b.ID}); err != nil {
			return err
		}
	}
	return nil
}

func (p *player) pauseCluster(args []string) (string, error) {
	if err := errors.Join(p.pass(settles), p.allBrokers(world.PauseBroker)); err != nil {
		return "", err
	}
	return p.wait(args[1:])
}

func (p *player) resumeCluster([]string) (string, error) {
	return "", p.allBrokers(world.ResumeBroker)
}

// swapPaused pauses one cluster and resumes the other.
func (p *player) swapPaused(args []string) (string, error) {
	if err := p.allBrokers(world.PauseBroker); err != nil {
		return "", err
	}
	return inCluster(1, (*player).resumeCluster)(p, args)
}
