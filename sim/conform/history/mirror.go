package history

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/metadata"
	"highwater/core/mirrormaker"
	"highwater/sim/world"
)

// mirror is what a history of MirrorMaker has besides its first cluster, which is the source: a
// second one, and a process between the two.
type mirror struct {
	// name is that of the process that runs or ran last, config what it was set to.
	name   string
	config mirrormaker.Config
	// rested tells that the clusters were left alone since the last step.
	rested bool
}

// The places of the two clusters in the world.
const (
	source = iota
	target
)

// mirrored is what every MirrorMaker of a recording was set to.
var mirrored = []metadata.Setting{
	{Key: "groups", Value: "g.*"}, {Key: "emit.checkpoints.interval.seconds", Value: "1"},
	{Key: "refresh.groups.interval.seconds", Value: "2"},
	{Key: "sync.group.offsets.enabled", Value: "true"},
	{Key: "sync.group.offsets.interval.seconds", Value: "1"},
}

// copied is how long MirrorMaker was left alone before a dump: checkpoints have been written, and
// an offset flush that comes every few seconds has come.
const copied = 9 * api.Second

// between is a sentence or a result about two clusters.
func between(do func(*player, []string) (string, error)) func(*player, []string) (string, error) {
	return func(p *player, args []string) (string, error) {
		if p.mirror == nil {
			return "", errors.New("there is only one cluster")
		}
		return do(p, args)
	}
}

// startMirror begins a MirrorMaker process: A -> B, topics, further settings.
func (p *player) startMirror(args []string) (string, error) {
	c := world.Command{Verb: world.MakeMaker, Who: "mm-" + args[0], Count: source + 1,
		On: target + 1}
	list := append(slices.Clone(mirrored), metadata.Setting{Key: "topics", Value: args[2]})
	list = append(list, settings(args[3])...)
	var lines []mirrormaker.Property
	for _, s := range list {
		lines = append(lines, mirrormaker.Property{Key: s.Key, Value: s.Value})
	}
	// Some settings are about the process itself.
	ignored, _ := mirrormaker.Ignored(args[0], args[1], lines)
	c.Settings = slices.DeleteFunc(list, func(s metadata.Setting) bool {
		return slices.Contains(ignored, s.Key)
	})
	c.Settings = append(c.Settings,
		metadata.Setting{Key: "clusters", Value: args[0] + "," + args[1]})
	if err := p.command(c); err != nil {
		return "", err
	}
	p.mirror.name = c.Who
	p.mirror.config = p.world().Maker(c.Who).Worker.Config
	return "", nil
}

// ofMirror is a sentence about the MirrorMaker that was started last.
func ofMirror(verb world.Verb) func(*player, []string) (string, error) {
	return between(func(p *player, _ []string) (string, error) {
		if p.mirror.name == "" {
			return "", errors.New("no MirrorMaker runs")
		}
		return "", p.command(world.Command{Verb: verb, Who: p.mirror.name})
	})
}

// commitGroup commits an offset for a group at the source.
func (p *player) commitGroup(args []string) (string, error) {
	offset, err := strconv.ParseInt(args[2], 10, 64)
	if err != nil {
		return "", err
	}
	return "", p.command(world.Command{Verb: world.ResetOffsets, Group: args[0], Topic: args[1],
		Offset: offset})
}

// produceMany sends numbered records, one a millisecond, in batches of so many.
func (p *player) produceMany(args []string) (string, error) {
	topic, err := p.first()
	if err != nil {
		return "", err
	}
	var count, each int
	if _, err := fmt.Sscan(args[0]+" "+args[1], &count, &each); err != nil || each < 1 {
		return "", fmt.Errorf("%v: %w", args, err)
	}
	for first := 0; first < count; first += each {
		var records []string
		for i := first; i < min(first+each, count); i++ {
			records = append(records, fmt.Sprintf("k%d=%d ts=+%d", i, i, i))
		}
		if _, err := p.produce([]string{"plain", topic, strings.Join(records, ", ")}); err != nil {
			return "", err
		}
	}
	return "", nil
}

func (p *player) waitSeconds(args []string) (string, error) {
	return p.wait([]string{args[0] + "000"})
}

// copiedTo is how many offsets a topic has at the target, -1 if it is not there.
func (p *player) copiedTo(topic string) int64 {
	defer p.turnTo(target)()
	if p.partition(topic) == nil {
		return -1
	}
	return p.log(p.partition(topic).Leader, topic).HW
}

// reached waits until a topic at the target has so many records.
func (p *player) reached(args []string) (string, error) {
	offset, err := strconv.ParseInt(args[1], 10, 64)
	if err != nil {
		return "", err
	}
	err = p.until(func() bool { return p.copiedTo(args[0]) >= offset })
	if at := p.copiedTo(args[0]); at < offset {
		return fmt.Sprintf("%s has reached offset %d", args[0], at), err
	}
	return fmt.Sprintf("%s has reached offset %d (~0 ms)", args[0], offset), err
}

// targetEnd tells how many records the mirrored topic has when offsets have been flushed again.
func (p *player) targetEnd([]string) (string, error) {
	topic, err := p.first()
	if err != nil {
		return "", err
	}
	err = p.pass(p.mirror.config.FlushEvery)
	end := p.copiedTo(p.mirror.config.Remote(topic))
	return fmt.Sprintf("target end offset ~%d", end), err
}

// topicSettings is the size of the hash table in whose order Kafka tells a topic's settings.
const topicSettings = 64

// targetSettings are the settings that the mirrored topic was given.
func (p *player) targetSettings([]string) (string, error) {
	topic, err := p.first()
	if err != nil {
		return "", err
	}
	out := ""
	image := p.world().Clusters[target].Image()
	if i := image.TopicIndex(p.mirror.config.Remote(topic)); i >= 0 {
		place := func(s metadata.Setting) int { return mirrormaker.Bucket(s.Key, topicSettings) }
		list := slices.SortedFunc(slices.Values(image.Topics[i].Settings),
			func(a, b metadata.Setting) int { return place(a) - place(b) })
		for _, s := range list {
			out += " " + s.Key + "=" + s.Value
		}
	}
	return out, nil
}
