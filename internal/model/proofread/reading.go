package proofread

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/group"
	"highwater/core/line"
	"highwater/core/metadata"
	"highwater/core/world"
)

// Reader follows the commands of a history in their order, because what surprises depends on the
// lines before. Its zero value has read none.
type Reader struct {
	keys      []string // that have got a value, each after its topic and a space
	capped    []string // the topics of readMinISR
	producers []words  // the commands that have configured them
	newcomers []string // members that start at the log's end, and have had no time to find it
}

// reading is one command with what is to be said of it. Its offer is the command, unless a rule has
// changed that.
type reading struct {
	*Reader
	world *world.World
	line  line.Line
	text  Text
	offer words
	// before and after are the offer's further commands.
	before, after []string
}

// Read says how a command will be read in a world, or returns nil if nothing there may surprise.
func (r *Reader) Read(w *world.World, l line.Line, command string) *Remark {
	g := reading{Reader: r, world: w, line: l, text: Ignored(w, l), offer: split(command)}
	typed := g.offer.String()
	switch l.Verb {
	case "produce", "send":
		g.readRecords()
		g.readEarlyWrite()
		g.readMinISR()
	case "consume":
		g.readConsume()
	case "show":
		g.readShow()
	case "consumer":
		g.readConsumer()
	case "producer", "restart":
		g.readProducer()
	case "topic", "alter", "configure":
		if plain := withPlainNumbers(g.offer); !slices.Equal(plain, g.offer) {
			g.text, g.offer = g.text.And(needsPlainNumber), plain
		}
	case "wait", "jump":
		r.newcomers = nil
	}
	if g.text == (Text{}) {
		return nil
	}
	offer := slices.Concat(g.before, []string{g.offer.String()}, g.after)
	if len(offer) == 1 && offer[0] == typed {
		offer = nil
	}
	return &Remark{Text: g.text, Offer: offer}
}

// ReadLast returns nil unless a history's last command only begins something.
func ReadLast(l line.Line, command string) *Remark {
	if !slices.Contains([]string{"send", "consumer", "traffic", "mirror", "mirrormaker", "kill"},
		l.Verb) {
		return nil
	}
	return &Remark{Offer: []string{command, "wait 15s"}, Text: say(
		"The history ends here, so no time passes after this command.",
		"Здесь история заканчивается, поэтому после этой команды время не идёт.")}
}

// TooEarly is for a read right after a transaction's end. It is nil if its marker is in effect.
func TooEarly(w *world.World, l line.Line, command string) *Remark {
	leader := w.LeaderReplica(w.TopicIndex(l.Value("topic")), int32(l.Number("partition", 0)))
	if leader == nil || leader.Log.LastStableOffset() == leader.Log.EndOffset {
		return nil
	}
	return &Remark{Offer: []string{"wait 1s", command}, Text: say(
		"No time has passed, so a transaction's end has not taken effect in this partition yet.",
		"Время не шло, поэтому в этой партиции транзакция ещё не завершилась.")}
}

func (g *reading) note(en, ru string, args ...any) { g.text = g.text.And(say(en, ru, args...)) }

func (g *reading) readConsume() {
	name, group := g.line.Value("client"), g.line.Value("group")
	before, cluster := g.world.Consumer(name), int(g.line.Number("on", 1))-1
	if before != nil && !has(g.line, "on") {
		cluster = before.Cluster
	}
	if cluster >= len(g.world.Clusters) {
		return
	}
	image := g.world.Clusters[cluster].Image()
	topic := image.TopicIndex(g.line.Value("topic"))
	if topic < 0 {
		return
	}
	if parts := len(image.Topics[topic].Parts); parts > 1 && !has(g.line, "partition") {
		g.note("It reads only partition 0 of %d.", "Команда читает только партицию 0 из %d.", parts)
		for part := 1; part < parts; part++ {
			g.after = append(g.after, g.offer.set("partition", strconv.Itoa(part)).String())
		}
		g.offer = g.offer.set("partition", "0")
	}
	isAgain := before != nil && before.Cluster == cluster && before.Topic == topic &&
		int64(before.Part) == g.line.Number("partition", 0) && before.Reading.Records > 0
	switch {
	case isAgain && group == "":
		g.note("%s has no group here, so it reads from the beginning again.",
			"Здесь у %s нет группы, поэтому он снова читает с начала.", quoted(name))
	case isAgain && group == before.Group && g.line.Value("auto.offset.reset") != "latest" &&
		g.committed(cluster, before.Part) < before.Reading.Next:
		g.note("`consume` commits nothing, so %s reads the same records again.",
			"`consume` ничего не коммитит, поэтому %s прочитает те же записи снова.", quoted(name))
		g.before = []string{"commit " + name}
	case group != "" && slices.ContainsFunc(g.world.Consumers, func(other world.Consumer) bool {
		return other.Name != name && other.Group == group && other.Topic == topic &&
			int64(other.Part) == g.line.Number("partition", 0) &&
			g.committed(cluster, other.Part) < other.Reading.Next
	}):
		g.note("`consume` joins no group, like `assign` in Kafka. Its readers do not share out "+
			"partitions, and each starts from the last commit.", "`consume` не вступает в группу, "+
			"как `assign` в Kafka. Такие консьюмеры не делят партиции, и каждый начинает с "+
			"последнего коммита.")
	}
}

// committed is the offset of the command's group in a partition of its topic, or -1.
func (g *reading) committed(cluster int, partition int32) int64 {
	offset, c := int64(-1), &g.world.Clusters[cluster]
	for _, b := range c.Brokers {
		for _, replica := range b.Replicas {
			if replica.Topic == c.Image().TopicIndex(metadata.ConsumerOffsets) {
				last, _, _ := group.Latest(replica.Log, g.line.Value("group"),
					g.line.Value("topic"), partition)
				offset = max(offset, last.Offset)
			}
		}
	}
	return offset
}

// readConsumer is about a new group that keeps Kafka's default for auto.offset.reset.
func (g *reading) readConsumer() {
	name, topic := g.line.Value("client"), g.line.Value("topic")
	if has(g.line, "auto.offset.reset") || len(g.world.Clusters) != 1 ||
		g.world.HasMembers(0, g.line.Value("group")) || g.committed(0, 0) >= 0 {
		return
	}
	g.newcomers = append(g.newcomers, name)
	for b := range g.world.AllBrokers() {
		for _, replica := range b.Replicas {
			if replica.Topic == g.world.TopicIndex(topic) &&
				replica.Log.EndOffset > replica.Log.LogStart && g.committed(0, replica.Part) < 0 {
				g.note("As in Kafka, a new group starts at the end, so %s skips the records above.",
					"Как и в Kafka, новая группа начинает с конца, поэтому %s пропустит записи из "+
						"строк выше.", quoted(name))
				g.offer = g.offer.set("auto.offset.reset", "earliest")
			}
		}
	}
}

func (g *reading) readEarlyWrite() {
	for _, name := range g.newcomers {
		if m := g.world.Member(name); m != nil && len(m.Owned) == 0 &&
			m.Topic == g.world.TopicIndex(g.line.Value("topic")) {
			g.note("%s has not joined its group yet. It will start at the end, so it may skip "+
				"these records.", "%s ещё не вступил в группу. Он начнёт с конца, поэтому может "+
				"пропустить эти записи.", quoted(name))
			g.before = []string{"wait " + joinTime}
		}
	}
	g.newcomers = nil
}

// readMinISR says once for each topic that its replicas are fewer than its minimum.
func (g *reading) readMinISR() {
	p, name := g.world.Producer(g.line.Value("client")), g.line.Value("topic")
	if p == nil || p.Client.Config.Acks >= 0 || slices.Contains(g.capped, name) {
		return
	}
	image := g.world.Clusters[p.Cluster].Image()
	if i := image.TopicIndex(name); i >= 0 {
		topic := &image.Topics[i]
		least := topic.Parts[0].MinISR(topic.Config)
		if int64(least) < topic.Config.MinInSyncReplicas {
			g.note("Since 3.7, Kafka asks for no more replicas than a topic has, so "+
				"`min.insync.replicas` counts as %d here. `version=2.6` on the cluster's line "+
				"shows the older rule.", "С версии 3.7 Kafka не требует больше реплик, чем есть у "+
				"топика, поэтому здесь `min.insync.replicas` считается равным %d. Прежнее правило "+
				"покажет `version=2.6` в строке кластера.", least)
			g.capped = append(g.capped, name)
		}
	}
}

// readProducer notices that the settings of a restart replace all earlier ones.
func (g *reading) readProducer() {
	typed := g.offer
	if g.line.Verb == "restart" && len(g.line.Extra()) == 0 {
		return
	}
	for _, before := range slices.Backward(g.producers) {
		if before.at(1) != g.line.Value("client") {
			continue
		}
		l, _ := line.Parse(before.String()) // it has been read before
		for _, a := range l.Extra() {
			if !has(g.line, a.Key) {
				g.offer = g.offer.plus(before.at(before.index(a.Key)))
			}
		}
		break
	}
	if len(g.offer) > len(typed) {
		g.note("A producer restarts with only the settings of this line, so %s no longer applies.",
			"Продюсер перезапускается только с настройками этой строки, поэтому %s больше не "+
				"действует.", quoted(strings.Join(g.offer[len(typed):], " ")))
	}
	if g.line.Verb == "producer" || g.world.Producer(g.line.Value("client")) != nil {
		g.producers = append(g.producers, typed)
	}
}
