package history

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/sim/world"
)

// tiered are the settings of the cluster on which the histories of tiered storage were recorded.
var tiered = []metadata.Setting{
	{Key: "remote.log.storage.system.enable", Value: "true"},
	{Key: "remote.log.manager.task.interval.ms", Value: "1000"},
	{Key: "log.retention.check.interval.ms", Value: "1000"},
	{Key: "log.initial.task.delay.ms", Value: "1000"},
}

// alterTopic changes settings of a topic: name=value, or a name alone to take it back.
func (p *player) alterTopic(args []string) (string, error) {
	c := world.Command{Verb: world.Alter, Topic: args[0]}
	if p.link != nil {
		c.On = p.at + 1
	}
	for word := range strings.SplitSeq(args[1], ", ") {
		key, value, given := strings.Cut(word, "=")
		c.Settings = append(c.Settings, metadata.Setting{Key: key, Value: value, Gone: !given})
	}
	p.told.refused = nil
	if err := p.command(c); err != nil {
		return "", err
	}
	return verdict(p.told.refused), nil
}

// tryTopic asks whether a topic could be made, as CreateTopics with validateOnly does.
func (p *player) tryTopic(args []string) (string, error) {
	_, _, err := metadata.Give(p.cluster().ConfigOf(0).Log, settings(args[1]))
	return verdict(err), nil
}

func verdict(refused error) string {
	if refused == nil {
		return "accepted"
	}
	return "refused " + errcode.InvalidConfig.String() + ": " + refused.Error()
}

// deleteRecords moves the log start of a topic and tells the low watermark.
func (p *player) deleteRecords(args []string) (string, error) {
	before, err := strconv.ParseInt(args[1], 10, 64)
	if err != nil {
		return "", err
	}
	c := world.Command{Verb: world.DeleteRecords, Topic: args[0], Offset: before}
	if err := p.command(c); err != nil {
		return "", err
	}
	if err := p.pass(settles); err != nil {
		return "", err
	}
	_, l, err := p.leading()
	return fmt.Sprintf("low watermark %d", l.LogStart), err
}

// setStore makes the object store fail, or work again.
func setStore(how string) func(*player, []string) (string, error) {
	return func(p *player, _ []string) (string, error) {
		return "", p.command(world.Command{Verb: world.SetStore, How: how})
	}
}

// fetchAt is what a broker answers a consumer that asks for one offset.
func (p *player) fetchAt(args []string) (string, error) {
	id, err := p.broker(args[0])
	if err != nil {
		return "", err
	}
	at, err := strconv.ParseInt(args[2], 10, 64)
	if err != nil {
		return "", err
	}
	l := p.log(id, args[1])
	r := l.Fetch(at, log.ReadCommitted, fetchBytes)
	if r.Remote && p.world().Broker(id).Store.Down {
		r = log.FetchResult{Code: errcode.UnknownServerError}
	}
	if r.Code != errcode.None {
		return r.Code.String() + " hw=-1 start=-1 batches", nil
	}
	out := fmt.Sprintf("%s hw=%d start=%d batches", r.Code, l.HW, l.LogStart)
	for i := range r.Batches {
		out += fmt.Sprintf(" %d..%d", r.Batches[i].BaseOffset, r.Batches[i].LastOffset())
	}
	return out, nil
}

// lookUp finds the first record that is not older than a time.
func (p *player) lookUp(args []string) (string, error) {
	since, err := strconv.ParseInt(args[0], 10, 64)
	if err != nil {
		return "", err
	}
	_, l, err := p.leading()
	if err != nil {
		return "", err
	}
	offset, found, ok := l.OffsetForTime(api.Start.MS() + since)
	if !ok {
		return "offset -1 ts=-1", nil
	}
	return fmt.Sprintf("offset %d ts=%s", offset, p.time(found)), nil
}

// copiedBelow waits until the leader knows of copies up to an offset.
func (p *player) copiedBelow(args []string) (string, error) {
	return p.waitForOffset(args, "copied below {}", func(l *log.Log) int64 {
		return l.LatestTiered() + 1
	})
}

// logBegins waits until the log of the leader begins at an offset.
func (p *player) logBegins(args []string) (string, error) {
	return p.waitForOffset(args, "log begins at {}", func(l *log.Log) int64 { return l.LogStart })
}

// copiesInStore waits until the store has so many segments of the topic.
func (p *player) copiesInStore(args []string) (string, error) {
	return p.waitForOffset(args, "{} copies in the store", func(l *log.Log) int64 {
		return int64(len(l.Remote))
	})
}

func (p *player) waitForOffset(args []string, form string, of func(*log.Log) int64) (string,
	error) {
	if _, _, err := p.leading(); err != nil {
		return "", err
	}
	return p.waitFor(args, form, func() string {
		_, l, _ := p.leading()
		return strconv.FormatInt(of(l), 10)
	})
}

// diskBegins waits until the files of a broker begin at an offset.
func (p *player) diskBegins(args []string) (string, error) {
	id, err := p.broker(args[0])
	if err != nil {
		return "", err
	}
	topic, err := p.first()
	if err != nil {
		return "", err
	}
	return p.waitFor(args[1:], "disk of "+args[0]+" begins at {}", func() string {
		return strconv.FormatInt(p.log(id, topic).Segments[0].BaseOffset, 10)
	})
}

// tiersHead is the first line of a dump of what the object store has, copiesHead that of a dump of
// what brokers told each other of it.
const (
	tiersHead = "# tiers of {}-0: offsets as the leader answers, and the copies in the object store"
	copyHead  = "# records of __remote_log_metadata about {}-0, an attempt that was made again " +
		"only once"
)

// tiersDump prints what ListOffsets says of a log in two tiers, and the copies.
func (p *player) tiersDump(topic string) ([]string, error) {
	_, l, err := p.leading()
	if err != nil {
		return nil, err
	}
	out := []string{fillIn(tiersHead, topic), fmt.Sprintf(
		"offsets earliest=%d local=%d tiered=%d pending=%d latest=%d", l.LogStart,
		l.LocalStart(), l.LatestTiered(), l.PendingUpload(), l.HW)}
	copies := slices.Clone(l.Remote)
	slices.SortStableFunc(copies, func(a, b log.RemoteSegment) int {
		return int(a.BaseOffset - b.BaseOffset)
	})
	for i := range copies {
		c := &copies[i]
		out = append(out, fmt.Sprintf("copy %d..%d bytes=%d max=%s epochs=%s", c.BaseOffset,
			c.Next-1, c.Size, p.time(c.LargestTimestamp()), epochsIn(c)))
	}
	return out, nil
}

// epochsIn are the leader epochs in a copy, each with its first offset there.
func epochsIn(c *log.RemoteSegment) string {
	var out []string
	for i, e := range c.Epochs {
		if i+1 < len(c.Epochs) && c.Epochs[i+1].StartOffset <= c.BaseOffset {
			continue
		}
		out = append(out, fmt.Sprintf("%d@%d", e.Epoch, max(e.StartOffset, c.BaseOffset)))
	}
	return strings.Join(out, ",")
}

// copiesDump prints the records of __remote_log_metadata: two for each copy that is made or
// deleted.
func (p *player) copiesDump(topic string) []string {
	out := []string{fillIn(copyHead, topic)}
	for _, e := range p.told.copies {
		tell := func(state string) {
			out = append(out, fmt.Sprintf("remote %s %d..%d by=%d", state, e.From, e.To,
				e.Node.Local()))
		}
		if e.Kind != event.RemoteRemoved {
			tell("COPY_SEGMENT_STARTED")
		}
		if e.Kind == event.RemoteCopied {
			tell("COPY_SEGMENT_FINISHED")
			continue
		}
		tell("DELETE_SEGMENT_STARTED")
		tell("DELETE_SEGMENT_FINISHED")
	}
	return out
}
