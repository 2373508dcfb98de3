package proofread

import (
	"slices"
	"strconv"
	"strings"

	"highwater/sim/line"
)

// joinTime is long enough for a new member to join its group, and to poll.
const joinTime = "10s"

// guessFromWorld proposes what a well-formed command lacks: a topic, a client, a setting or time.
func (g *guesser) guessFromWorld() {
	w, got := g.words, g.err.Got
	switch g.err.Key {
	case line.ErrFirst:
		g.after("cluster", "brokers=3")
	case line.ErrNoTopic:
		g.guessTopic()
	case "no-copy-yet":
		g.after("wait", "10s")   // MirrorMaker 2 has only just started,
		g.after("wait", "11min") // or is between two refreshes
	case line.ErrNoClient:
		g.takeHint()
		if slices.Contains([]string{"produce", "send", "traffic", "txn"}, w[0]) {
			if g.World.Producer(w.at(2)) != nil {
				g.instead(words{w[0], w[2], w[1]}.plus(w[3:]...))
			}
			g.after("producer", got)
		}
	case line.ErrExists, line.ErrEnded:
		g.guessRepeated()
	case line.ErrNotTransactional:
		g.amend(g.earlier("producer", got), "transactional.id", got)
	case line.ErrNoGroup:
		g.amend(g.earlier("consume", got), "group", got)
	case line.ErrNoMirrors:
		g.amendClusters("mirror.version", "1")
	case line.ErrNoStore:
		g.amendClusters("remote.log.storage.system.enable", "true")
	case line.ErrManyReplicas:
		g.amend(g.ownCluster(), "brokers", got)
	case line.ErrNoBroker:
		g.amend(g.ownCluster(), "brokers", strings.TrimPrefix(got, "b"))
	case line.ErrNoCluster:
		g.after("cluster", "brokers=1")
	case line.ErrNoPartition:
		if n, err := strconv.Atoi(w.value("partition")); err == nil {
			topic := got[:max(strings.LastIndex(got, "-"), 0)]
			g.amend(g.earlier("topic", topic), "partitions", strconv.Itoa(n+1))
		}
	case line.ErrLeaderless:
		g.after("wait", "15s")
	case line.ErrNoMirror, line.ErrMissing:
		if w[0] == "mirror" && w.index("from") < 0 || w[0] == "mirrormaker" && w.index("on") < 0 {
			g.instead(w.set("from", "1").set("on", "2"))
		} else if got == "from, on" && len(g.World.Clusters) < 2 {
			g.after("cluster", "brokers=1")
		} else if got == "from, on" {
			g.instead(w.set("on", "2"))
		}
	case line.ErrTogether:
		if strings.HasPrefix(got, "from=") && w.index("on") < 0 {
			g.instead(w.set("on", "2"))
		}
	}
}

// clusterOf returns the number of the cluster in which a command runs. A command that sends records
// runs in the cluster of its producer.
func (g *guesser) clusterOf(w words) int {
	if made := g.earlier("producer", w.at(1)); sends(w[0]) && len(made) > 0 {
		w = split(g.Commands[made[0]])
	}
	on, _ := strconv.Atoi(w.value("on"))
	return max(on, 1)
}

// ownCluster returns indexes of commands, for amend. The last is that of the command that created
// the cluster in which the refused command runs.
func (g *guesser) ownCluster() []int {
	clusters := g.earlier("cluster")
	return clusters[:min(g.clusterOf(g.words), len(clusters))]
}

// ownTopic returns indexes of commands, for amend. The last is that of the command that created the
// refused command's topic. That is the topic which the command names, or else the first one that
// its client goes on to use, or else the cluster's only topic.
func (g *guesser) ownTopic() []int {
	topics := slices.DeleteFunc(g.earlier("topic"), func(i int) bool {
		return g.clusterOf(split(g.Commands[i])) != g.clusterOf(g.words)
	})
	for _, command := range g.Commands[g.At:] {
		if use := split(command); use.at(1) == g.words.at(1) && use.places() > 2 {
			isOther := func(i int) bool { return split(g.Commands[i]).at(1) != use[2] }
			if own := slices.DeleteFunc(slices.Clone(topics), isOther); len(own) > 0 {
				return own
			}
		}
	}
	if len(topics) > 1 {
		return nil
	}
	return topics
}

func (g *guesser) amendClusters(key, value string) {
	var changes []Change
	for _, i := range g.earlier("cluster") {
		changes = append(changes, change(i, split(g.Commands[i]).set(key, value)))
	}
	g.propose(changes...)
}

// takeHint proposes the command with the error's hint in place of the text that was refused.
func (g *guesser) takeHint() {
	if g.err.Hint == "" || g.err.Got == "" {
		return
	}
	for i := 1; i < len(g.words); i++ {
		key, value, _ := strings.Cut(g.words[i], "=")
		if key == g.err.Got {
			g.instead(g.words.replace(i, g.err.Hint+g.words[i][len(key):]))
		} else if strings.Contains(value, g.err.Got) {
			g.instead(g.words.replace(i, key+"="+strings.Replace(value, g.err.Got, g.err.Hint, 1)))
		}
	}
}

func (g *guesser) guessTopic() {
	w, name := g.words, g.err.Got
	g.takeHint()
	for i := range g.World.Clusters {
		if g.World.Clusters[i].Image().TopicIndex(name) >= 0 && w.index("on") < 0 {
			g.instead(w.set("on", strconv.Itoa(i+1)))
		}
	}
	if len(g.earlier("mirrormaker"))+len(g.earlier("mirror")) > 0 && len(g.earlier("wait")) == 0 {
		g.after("wait", "10s") // the copy may not have been made yet
	}
	topic := words{"topic", name}
	if on := w.value("on"); on != "" && w[0] != "mirror" {
		topic = topic.set("on", on)
	}
	g.after(topic...)
}

// guessRepeated proposes corrections for a command whose name for a topic or a client is already
// taken.
func (g *guesser) guessRepeated() {
	w, name := g.words, g.err.Got
	member := g.World.Member(name)
	switch {
	case g.err.Key == line.ErrEnded:
		g.after("restart", name)
	case w[0] == "consume" && member != nil:
		text := say("%s is a member of a group, so it polls by itself while time passes.",
			"%s состоит в группе и сам опрашивает брокер, пока идёт время.", quoted(name))
		wait := (words{"wait", joinTime})
		if member.Running {
			g.instead(wait).Text = text
		} else {
			g.instead(words{"restart", name}, wait).Text = text
		}
	case w[0] == "topic" && len(w) > 2:
		g.instead(w.replace(0, "alter"))
	case w[0] == "producer" && g.World.Producer(name) != nil:
		g.instead(w.replace(0, "restart"))
	case w[0] == "consumer" && member != nil && w.value("group") == member.Group:
		g.instead(words{"restart", name}.plus(w[w.places():]...).without("group"))
	case w[0] == "consumer" || w[0] == "consume" || w[0] == "producer":
		g.instead(w.replace(1, name+"2"))
	}
}

// sizeKeys are the arguments and settings that a smaller scale divides.
var sizeKeys = []string{"size", "segment.bytes", "retention.bytes", "log.segment.bytes",
	"log.retention.bytes", "max.message.bytes", "message.max.bytes", "max.request.size"}

// guessScale makes a write that is too large for the simulator smaller, and with it every size and
// limit of the history, so that what was too large for Kafka stays so.
func (g *guesser) guessScale() {
	const recordMax = 1_000_000 // with its headers, it stays within Kafka's max.request.size
	size, _ := strconv.ParseInt(g.words.value("size"), 10, 64)
	for factor := int64(10); factor <= size; factor *= 10 {
		if size/factor > recordMax {
			continue
		}
		var changes []Change
		for at, command := range g.Commands {
			w := split(command)
			if w[0] == "topic" && w.at(1) == g.words.at(2) && g.takesLargeRecords() &&
				w.index("max.message.bytes") < 0 {
				w = g.withMessageLimit(w, size)
			}
			if smaller := w.dividedBy(factor); !slices.Equal(smaller, split(command)) {
				changes = append(changes, change(at, smaller))
			}
		}
		g.propose(changes...).Text = say(
			"That is more than the simulator holds, so divide the sizes and their limits by %d.",
			"Симулятор столько не вместит, поэтому разделите размеры и их лимиты на %d.", factor)
	}
}

// takesLargeRecords reports whether the sender accepts the largest record that can be simulated.
func (g *guesser) takesLargeRecords() bool {
	p := g.World.Producer(g.words.at(1))
	return p != nil && p.Client.Config.MaxRequestSize > line.ValueBytesMax
}

// withMessageLimit spells out a topic's default limit, if a record of a size exceeds it.
func (g *guesser) withMessageLimit(topic words, size int64) words {
	if i := g.World.TopicIndex(topic.at(1)); i >= 0 {
		if limit := int64(g.World.Topics()[i].Config.MaxMessageBytes); limit < size {
			return topic.set("max.message.bytes", strconv.FormatInt(limit, 10))
		}
	}
	return topic
}

// dividedBy also knows the keys behind MirrorMaker's prefixes.
func (w words) dividedBy(factor int64) words {
	for i, word := range w {
		key, value, _ := strings.Cut(word, "=")
		isSize := slices.Contains(sizeKeys, key) || strings.HasSuffix(key, ".max.request.size")
		if n, err := strconv.ParseInt(value, 10, 64); isSize && err == nil && n > 0 {
			w = w.replace(i, key+"="+strconv.FormatInt(max(n/factor, 1), 10))
		}
	}
	return w
}
