package proofread

import (
	"slices"
	"strings"

	"highwater/core/event"
	"highwater/sim/line"
	"highwater/sim/world"
)

// Reader follows the commands of a history in their order, because what surprises depends on the
// lines before. Its zero value has read none.
type Reader struct {
	keys      []string // that have got a value, each after its topic and a space
	capped    []string // the topics of readMinISR
	producers []words  // the commands that have configured them

	newcomers []newcomer
	reads     []event.Event // of consume, unless a group's offsets have been set since
}

// reading is one command, with the remark that is being collected for it. offer begins as the
// command itself, and a rule may change it.
type reading struct {
	*Reader
	world *world.World
	line  line.Line
	text  Text
	offer words
	// before and after are further commands that the offer puts around the command.
	before, after []string
}

// Read says how a command will be interpreted in a world, or returns nil if nothing about that may
// surprise. ReadPlayed reports on the command's effects.
func (r *Reader) Read(w *world.World, l line.Line, command string) *Remark {
	g := reading{Reader: r, world: w, line: l, text: Ignored(w, l), offer: split(command)}
	switch l.Verb {
	case "produce", "send":
		g.readRecords()
		g.readMinISR()
	case "show":
		g.readShow()
	case "producer", "restart":
		g.readProducer()
	case "topic", "alter", "configure":
		if plain := withPlainNumbers(g.offer); !slices.Equal(plain, g.offer) {
			g.text, g.offer = g.text.And(needsPlainNumber), plain
		}
	}
	return g.remark(command)
}

// remark is nil if there is nothing to say of a command.
func (g *reading) remark(command string) *Remark {
	if g.text == (Text{}) {
		return nil
	}
	offer := slices.Concat(g.before, []string{g.offer.String()}, g.after)
	if len(offer) == 1 && offer[0] == split(command).String() {
		offer = nil
	}
	return &Remark{Text: g.text, Offer: offer}
}

// ReadLast remarks on a history's last command if that command only starts something that needs
// time to pass. Otherwise it returns nil.
func ReadLast(l line.Line, command string) *Remark {
	if !slices.Contains([]string{"send", "consumer", "traffic", "mirror", "mirrormaker", "kill"},
		l.Verb) {
		return nil
	}
	return &Remark{Offer: []string{command, "wait 15s"}, IsOfEnd: true, Text: say(
		"The history ends here, so no time passes after this command.",
		"Здесь история заканчивается, поэтому после этой команды время не идёт.")}
}

func (g *reading) note(en, ru string, args ...any) { g.text = g.text.And(say(en, ru, args...)) }

// readMinISR notes, once for each topic, that the topic has fewer replicas than its
// min.insync.replicas.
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
