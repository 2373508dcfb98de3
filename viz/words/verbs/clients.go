package verbs

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/metadata"
	"highwater/core/producer"
	"highwater/core/why"
	"highwater/sim/world"
	"highwater/text/cast"
	"highwater/viz/cluster"
)

// Sentences for commands to producers and consumers.

func startProducer(a *action) string {
	if len(a.command.Settings) > 0 {
		return a.format("acted.producer-with")
	}
	return a.format("acted.producer")
}

func send(a *action) string {
	c := a.command
	count, key, tombstone := c.Count, c.Key, c.Null
	if len(c.Records) > 0 {
		count, key, tombstone = int64(len(c.Records)), c.Records[0].Key, c.Records[0].Null
	}
	target := c.Topic
	if c.Part >= 0 {
		target = a.partitionName(c.Topic, c.Part)
	}
	failures := slices.DeleteFunc(a.ownEvents(event.SendDone), func(e event.Event) bool {
		// For send, a batch that fails this early holds earlier records.
		inBatch := eventview.ClientBatch(&e).ID != 0
		return e.Code == errcode.None || a.verb == "send" && inBatch
	})
	a.hint = a.tell(event.Appended, event.Rolled)
	sentence := "acted.send"
	switch {
	case int64(len(failures)) >= count:
		sentence, a.hint = "acted.send-failed", a.reason(failures[0])
	case len(failures) > 0:
		sentence = "acted.send-partly"
	case count > 1 || key == "" || len(key) > keyShownMax || strings.ContainsAny(key, "%`"):
	case tombstone:
		sentence = "acted.send-tombstone"
	default:
		sentence = "acted.send-key"
	}
	if len(failures) > 0 {
		a.subject.Code, a.subject.Why = failures[0].Code, failures[0].Why
	}
	return a.format(sentence, "n", count, "key", key, "target", target, "failed", len(failures))
}

// keyShownMax is the length in bytes of the longest key that a sentence quotes.
const keyShownMax = 24

func traffic(a *action) string {
	if a.command.How == "stop" {
		return a.format("acted.traffic-stop")
	}
	a.about(event.TrafficSet)
	if a.subject.Why == why.TrafficNeedsTransaction {
		a.hint = a.reason(a.subject)
	}
	if scale := a.before.Link.Real(1); scale > 1 {
		a.hint = cmp.Or(a.hint, a.format("acted.bandwidth-scale", "n", scale))
	}
	switch c := a.command; {
	case c.PeakFor > 0:
		return a.format("acted.traffic-peak", "peak", c.PeakEvery.MS(), "length", c.PeakFor.MS())
	case c.HotPercent > 0:
		if c.Part < 0 {
			a.hint = cmp.Or(a.hint, a.format("acted.traffic-one-key"))
		}
		return a.format("acted.traffic-hot", "n", c.HotPercent, "key", cast.HotKey(c.Customers))
	case c.Count == 0 && c.Part < 0:
		a.hint = cmp.Or(a.hint, a.format("acted.traffic-null"))
	case c.Count > 0 && slices.ContainsFunc(a.before.Traffic, func(t world.Traffic) bool {
		return a.before.Name(t.Producer) == c.Who &&
			cluster.TopicName(a.before, t.Topic) == c.Topic &&
			(t.Keys != c.Count || t.HotPercent > 0)
	}):
		a.hint = cmp.Or(a.hint, a.format("acted.traffic-keys", "n", c.Count))
	}
	return a.format("acted.traffic")
}

var transactionCalls = map[string]string{"init": "initTransactions", "begin": "beginTransaction",
	"offsets": "sendOffsetsToTransaction", "commit": "commitTransaction",
	"abort": "abortTransaction"}

func transaction(a *action) string {
	key := "acted.txn-called"
	if returned := a.ownEvents(event.TxnCallDone); len(returned) > 0 {
		a.subject, key = returned[len(returned)-1], a.choiceKey()
		if a.subject.Code != errcode.None {
			key, a.hint = "event.call-failed", a.reason(a.subject)
		}
	}
	return a.format(key, "call", transactionCalls[a.command.How])
}

// restart names the configs that differ from before, since a producer's command repeats the others.
func restart(a *action) string {
	if maker := a.after.Maker(a.command.Who); maker != nil && maker.IsStarting() {
		return startMirrorMaker(a)
	}
	given := a.command.Settings
	if p := a.after.Producer(a.command.Who); p != nil {
		var implied []metadata.Setting
		given, implied = changedConfigs(a.before.Producer(a.command.Who).Client.Config,
			p.Client.Config, given)
		if len(implied) > 0 {
			a.hint = a.format("acted.restart-implied", "settings", listSettings(implied))
		}
	}
	key, id := "acted.restart", a.subject.Node
	if a.command.Span > 0 {
		key = "acted.restart-later"
	}
	if a.before.ClusterOf(id) != a.after.ClusterOf(id) && a.command.Span == 0 {
		key = "acted.restart-moved"
	}
	if len(given) > 0 {
		key += "-with"
	}
	return a.format(key, "settings", listSettings(given),
		"letter", cluster.Letter(a.after.ClusterOf(id)))
}

// changedConfigs returns the changes that a command names, and those that follow from them.
func changedConfigs(before, after producer.Config,
	named []metadata.Setting) (given, implied []metadata.Setting) {
	for _, key := range producer.SettingNames() {
		was, _ := before.Get(key)
		is, _ := after.Get(key)
		i := slices.IndexFunc(named, func(s metadata.Setting) bool { return s.Key == key })
		switch {
		case was == is:
		case i >= 0:
			given = append(given, named[i])
		case key == "acks" && is == "-1":
			implied = append(implied, metadata.Setting{Key: key, Value: "all"})
		default:
			implied = append(implied, metadata.Setting{Key: key, Value: is})
		}
	}
	return given, implied
}

func consume(a *action) string {
	a.hint = a.tell(event.MetadataRefused, event.RemoteUnread, event.RemoteRead,
		event.PositionReset)
	a.about(event.ConsumerRead)
	return a.format("acted.consume")
}

func commit(a *action) string {
	if len(a.ownEvents(event.NothingCommitted)) > 0 {
		return a.format("event.nothing-committed")
	}
	commits := a.ownEvents(event.OffsetCommitted)
	switch len(commits) {
	case 0:
		return a.format("acted.commit-none")
	case 1:
		a.subject = commits[0]
		return a.format("acted.commit")
	}
	return a.format("acted.commit-many", "n", len(commits))
}

func resetOffsets(a *action) string {
	to := a.command.Offset
	for _, e := range a.events(event.GroupOffset) {
		to = e.To // the tool keeps it within the log
	}
	return a.format("acted.reset-offsets", "to", to)
}
