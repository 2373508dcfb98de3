package proofread

import (
	"slices"
	"strconv"
	"strings"

	"highwater/sim/line"
	"highwater/sim/quantity"
	"highwater/text/literal"
	"highwater/text/secret"
)

// otherKeys are names that people try for an argument. The verb decides which of them works.
var otherKeys = []struct{ name, words string }{
	{"replicas", "rf replication replication_factor replicationFactor factor"},
	{"brokers", "nodes size count"},
	{"every", "interval rate"},
	{"count", "n messages records"},
	{"records", "messages values data"},
	{"value", "message msg"},
	{"group", "group_id groupId"},
	{"on", "cluster to target"},
	{"from", "source"},
	{"processing", "processing.time processing_time processing-time processing.ms work"},
}

// guessArgument proposes other spellings, places and owners for the arguments.
func (g *guesser) guessArgument() {
	g.guessClosing()
	g.guessPunctuation()
	i := g.faulty()
	switch g.err.Key {
	case line.ErrMissing:
		g.guessMissing()
	case line.ErrUnclosed:
		g.instead(words{g.words.String() + ")"})
	case line.ErrSetting, "": // Kafka's own refusals name no single argument
		g.guessSettings()
	case line.ErrSpan:
		g.guessDuration(i)
	case line.ErrNode:
		g.guessBroker(i)
	case line.ErrManyBytes:
		g.guessScale()
	case line.ErrRange:
		// One large record is meant to be too large, and for most producers the largest one is.
		isMany := g.words.index("count") > 0 && g.words.value("count") != "1"
		if key, _, ok := strings.Cut(g.words.at(i), "="); key == "size" && sends(g.words[0]) &&
			(isMany || g.takesLargeRecords()) {
			g.guessScale()
		} else if ok && g.err.Form == line.FormNumber {
			n, _ := strconv.ParseInt(g.err.Got, 10, 64)
			g.instead(g.words.set(key, strconv.FormatInt(min(max(n, g.err.Low), g.err.High), 10)))
		}
	case line.ErrChoice, line.ErrNumber:
		g.takeHint()
		g.guessValue(i)
	case line.ErrExtra:
		g.takeHint()
		g.guessWord(i)
	case line.ErrUnknownArg, line.ErrTogether, line.ErrTwice:
		g.guessKey(i)
	case "librdkafka-setting":
		g.instead(g.words.without(g.err.Got).set(g.err.Want, g.words.value(g.err.Got)))
	case "broker-setting", "topic-setting", "producer-setting", "consumer-setting",
		"client-setting", "mirrormaker-setting":
		g.guessKey(i)
	}
}

// faulty is the index of the argument that the error is about, or -1.
func (g *guesser) faulty() int {
	if g.err.Col > 0 && len(g.words) > 1 {
		return max(wordAt(g.Commands[g.At], g.err.Col), 1)
	}
	return g.words.index(g.err.Got)
}

// guessMissing proposes a value for a missing argument: a name that the history already has, or
// else a usual one.
func (g *guesser) guessMissing() {
	w, at := g.words, g.words.places()
	insert := func(at int, name string) { g.instead(w[:at].plus(name).plus(w[at:]...)) }
	switch got := g.err.Got; {
	case got == "TIME":
		g.instead(w.plus("10s"))
	case got == "BROKER":
		insert(1, "b1")
	case got == "group=NAME":
		g.instead(w.set("group", w.at(1)))
	case got == "TOPIC" && slices.Contains(g.named("topic"), w.at(1)), got == "CLIENT":
		if w[0] != "consume" && w[0] != "consumer" && w[0] != "producer" {
			for _, name := range g.named("producer") {
				insert(1, name)
			}
		}
		if strings.HasPrefix(w[0], "consume") {
			insert(1, "reader")
		} else {
			insert(1, "app")
		}
	case got == "TOPIC":
		for _, later := range g.Commands[g.At+1:] {
			if use := split(later); use.at(1) == w.at(1) && use.places() > 2 &&
				slices.Contains(g.named("topic"), use[2]) {
				insert(at, use[2])
				break
			}
		}
		for _, name := range g.named("topic") {
			insert(at, name)
		}
		insert(at, "orders")
	}
}

// guessWord proposes corrections for a command that has a surplus word without a key, at index i.
func (g *guesser) guessWord(i int) {
	w := g.words
	_, isNumber := quantity.Count.Parse(w[i])
	key, value, _ := strings.Cut(w[i-1], "=")
	withUnit, hasUnit := quantity.OfConfig(key).Parse(value + " " + w[i])
	switch {
	case isDigits(value) && strings.Contains(key, ".") && isDigits(w[i][:1]):
		g.guessThousands(i)
		return // without the word, the setting would have another value
	case strings.TrimLeft(w[i], "-") == "from-beginning":
		g.instead(w.replace(i).set("auto.offset.reset", "earliest"))
	case hasUnit && !isNumber: // as in `retention.ms=7 days`
		g.instead(w.replace(i).set(key, strconv.FormatInt(withUnit, 10))).Text = needsPlainNumber
	case isNumber && w[0] == "cluster":
		g.instead(w.replace(i, "brokers="+w[i]).without("broker"))
	case slices.Contains([]string{"to", "from", "topic", "with"}, w.at(i-1)) && i > 1:
		g.instead(w.replace(i - 1)) // as in `produce app to orders`
	case sends(w[0]) && strings.HasPrefix(w[i], "("):
		g.instead(w.replace(i, "records="+w[i]))
	case sends(w[0]) && isNumber:
		g.instead(w.replace(i, "count="+w[i]))
	case sends(w[0]) && i == w.places()-1 && i == 3, sends(w[0]) && literal.Is(w[i]):
		g.instead(w.replace(i, "value="+w[i]))
	case sends(w[0]) && strings.HasPrefix(w[i-1], "value="):
		g.instead(w.replace(i).set("value", "("+strings.Trim(w.value("value"), "()")+" "+w[i]+")"))
	case i+1 < len(w) && !strings.Contains(w[i+1], "="):
		g.instead(w.replace(i+1).replace(i, w[i]+"="+w[i+1]))
	}
	g.leaveOut(i)
}

// guessThousands joins the groups of a number, as in `retention.ms=86 400 000`. The word at index i
// is the second.
func (g *guesser) guessThousands(i int) {
	const groupLength = 3
	joined, w := g.words[i-1], g.words
	for len(w.at(i)) == groupLength && isDigits(w[i]) {
		joined, w = joined+w[i], w.replace(i)
	}
	if len(w) < len(g.words) {
		g.instead(w.replace(i-1, joined)).Text = needsPlainNumber
	}
}

func isDigits(text string) bool { return text != "" && strings.Trim(text, "0123456789") == "" }

func isDuration(text string) bool {
	_, isTime := quantity.Time.Parse(text)
	_, isNumber := quantity.Count.Parse(text)
	return isTime && !isNumber
}

func sends(verb string) bool { return verb == "produce" || verb == "send" }

// guessKey proposes corrections for the argument at index i, which the verb does not take at all,
// or not together with the other arguments.
func (g *guesser) guessKey(i int) {
	if i < 0 {
		return
	}
	w := g.words
	key, value, _ := strings.Cut(w[i], "=")
	for _, other := range otherKeys {
		if slices.Contains(strings.Fields(other.words), key) {
			g.instead(w.replace(i, other.name+"="+value))
		}
	}
	g.takeHint()
	moved := change(g.At, w.replace(i))
	switch isSetting := strings.Contains(key, ".") || key == "acks" || key == "retries"; {
	case key == "from" && (value == "beginning" || value == "earliest"):
		g.instead(w.replace(i).set("auto.offset.reset", "earliest"))
	case isSetting && g.err.Key == "topic-setting":
		g.amend(g.ownTopic(), key, value, moved)
	case isSetting && strings.Contains(g.Err.Error(), "is a broker setting"):
		g.amend(g.ownCluster(), key, value, moved)
	case key == "assign" && w[0] == "consumer":
		g.leaveOut(i)
		g.found[len(g.found)-1].Text = say("`consumer` always subscribes. `consume` reads a "+
			"partition without joining the group, like `assign`.", "`consumer` всегда "+
			"подписывается. Читать партицию вне группы, как `assign`, умеет `consume`.")
		return
	case strings.ContainsAny(key, "_-") && !strings.Contains(key, "."):
		g.instead(w.replace(i, strings.NewReplacer("_", ".", "-", ".").Replace(key)+"="+value))
	case !isSetting && !sends(w[0]) && isDuration(value):
		g.instead(w.replace(i, key+".ms="+value))
	case key == "topic" || key == "name":
		g.instead(w[:w.places()].plus(value).plus(w.replace(i)[w.places():]...))
	case w[0] == "consume" && isSetting:
		g.instead(w.replace(0, "consumer"), words{"wait", joinTime}).Text = say(
			"The suggested line starts a member of a group, which polls while time passes.",
			"В предложенном варианте это член группы. Он опрашивает брокер, пока идёт время.")
		g.amend(g.ownTopic(), key, value, moved)
	case sends(w[0]) && isSetting:
		g.amend(g.earlier("producer", w.at(1)), key, value, moved)
		g.amend(g.ownTopic(), key, value, moved)
	case sends(w[0]) && key[0] == '(':
		g.instead(w.replace(i, "records="+w[i]))
	case sends(w[0]) && g.err.Key == line.ErrUnknownArg && w.index("records") < 0:
		g.instead(withRecords(w))
	}
	g.leaveOut(i)
}

// withRecords moves the key=value arguments that the verb does not know into records=, as records.
func withRecords(w words) words {
	verb, _ := line.Find(w[0])
	kept, records := w[:w.places()], []string(nil)
	for _, word := range w[w.places():] {
		key, _, _ := strings.Cut(word, "=")
		if slices.ContainsFunc(verb.Args, func(s line.Spec) bool { return s.Name == key }) {
			kept = kept.plus(word)
		} else {
			records = append(records, strings.TrimSuffix(word, ","))
		}
	}
	return kept.set("records", list(records))
}

func (g *guesser) leaveOut(i int) {
	p := g.instead(g.words.replace(i))
	p.Cost = lastResort
	p.Text = say("The suggested line leaves out %s.", "В предложенном варианте нет %s.",
		quoted(secret.Quote(g.words[i])))
}
