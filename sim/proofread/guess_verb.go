package proofread

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/producer"
	"highwater/sim/line"
)

// synonyms has the words that people try for a verb, in lower case.
var synonyms = []struct{ verb, words string }{
	{"cluster", "broker brokers kafka"},
	{"topic", "create-topic createtopic"},
	{"produce", "write publish put append"},
	{"consume", "read fetch receive poll"},
	{"consumer", "subscribe join"},
	{"wait", "sleep advance skip pause delay"},
	{"stop", "shutdown down"},
	{"kill", "fail"},
	{"start", "up recover"},
	{"alter", "set config update alter-topic"},
	{"clean", "compact"},
	{"drop-request", "lose-request"},
	{"drop-response", "lose-response lose-ack drop-ack"},
	{"mirrormaker", "mm2 mirrormaker2 mirror-maker"},
}

// guessVerb proposes another verb, where the typed one is unknown or does not fit its subject.
func (g *guesser) guessVerb() {
	w, typed := g.words, strings.ToLower(strings.TrimRight(g.words[0], ":()"))
	if rest, ok := strings.CutPrefix(w.String(), "//"); ok {
		g.instead(words{"#", strings.TrimSpace(rest)})
		return
	}
	if _, err := strconv.Atoi(w.at(2)); err == nil && w.at(1) == "broker" {
		g.instead(words{w[0], "b" + w[2]}.plus(w[3:]...))
	}
	g.guessHyphen(typed)
	g.guessCall(typed)
	g.guessFault(typed)
	switch {
	case isCommand(w[0]) && w[0] != "poll" && (w[0] != "delay" || !isDuration(w.at(1))):
		return
	case isCommand(typed) && typed != w[0]:
		g.instead(w.replace(0, typed))
	case slices.Contains([]string{"create", "new", "add"}, typed) && isCommand(w.at(1)):
		g.instead(w[1:])
	case (typed == "delete" || typed == "tombstone") && len(w) == 4:
		key := strings.TrimPrefix(w[3], "key=")
		g.instead(words{"produce", w[1], w[2], "records=(" + key + ")"})
	case !isCommand(w[0]) && len(w) > 1 && g.isClient(w[0]): // as in `app commit`
		g.instead(words{w[1], w[0]}.plus(w[2:]...))
	}
	for _, s := range synonyms {
		if slices.Contains(strings.Fields(s.words), typed) &&
			(s.verb != "wait" || strings.ContainsAny(w.at(1)+w.at(2), "0123456789")) {
			g.instead(w.replace(0, s.verb))
		}
	}
	if nearest := nearestVerb(typed); nearest != "" {
		g.instead(w.replace(0, nearest))
	}
}

// guessHyphen takes `drop response p` for a verb of two words.
func (g *guesser) guessHyphen(typed string) {
	joined := typed + "-" + strings.ToLower(g.words.at(1))
	for _, s := range synonyms {
		if slices.Contains(strings.Fields(s.words), joined) {
			joined = s.verb
		}
	}
	if isCommand(joined) {
		g.instead(g.words[1:].replace(0, joined))
	}
}

// nearestVerb is the command of a history for which an unknown word may be a typo, or empty.
func nearestVerb(typed string) string {
	if _, isKnown := line.Find(typed); isKnown {
		return ""
	}
	var verbs []string
	for _, v := range line.Verbs() {
		if v.Group == line.OnWorld || v.Name == "show" || v.Name == "expect" {
			verbs = append(verbs, v.Name)
		}
	}
	return line.Nearest(typed, verbs)
}

func (g *guesser) isClient(name string) bool {
	w := g.World
	return w.Producer(name) != nil || w.Member(name) != nil || w.Consumer(name) != nil ||
		w.Maker(name) != nil
}

// guessCall takes `begin p`, `commitTransaction p` and `transaction abort p` for calls of txn.
func (g *guesser) guessCall(typed string) {
	callIn := func(word string) string {
		for _, call := range []string{"init", "begin", "commit", "abort"} {
			rest, ok := strings.CutPrefix(word, call)
			rest = strings.Trim(rest, "-_()")
			if ok &&
				slices.Contains([]string{"", "txn", "tx", "transaction", "transactions"}, rest) {
				return call
			}
		}
		return map[string]string{"rollback": "abort"}[word]
	}
	call, client := callIn(typed), ""
	isTxn := slices.Contains([]string{"txn", "tx", "transaction"}, typed)
	for _, word := range g.words[1:] {
		if g.World.Producer(word) != nil {
			client = word
		} else if isTxn && call == "" {
			call = callIn(strings.ToLower(word))
		}
	}
	if producers := g.named("producer"); client == "" && len(producers) == 1 &&
		!slices.ContainsFunc(g.words[1:], g.isClient) {
		client = producers[0]
	}
	if call == "" || client == "" {
		return
	}
	if call == "begin" && g.World.Producer(client).Client.Txn.State == producer.Uninitialized {
		g.instead(words{"txn", client, "init"}, words{"txn", client, call})
	} else {
		g.instead(words{"txn", client, call})
	}
}

// guessFault proposes the fault verb that suits the kind of node that the command names. For
// example, `kill` of a client becomes `crash`, and `crash` of a broker becomes `kill`.
func (g *guesser) guessFault(typed string) {
	w, name := g.World, g.words.at(1)
	rest := g.words[min(2, len(g.words)):]
	if g.isClient(name) {
		gentle := "crash"
		if w.Member(name) != nil || w.Maker(name) != nil {
			gentle = "close"
		}
		switch typed {
		case "stop", "close", "shutdown":
			g.instead(words{gentle, name})
		case "kill":
			g.instead(words{"crash", name})
		case "drop":
			g.instead(words{"drop-request", name}.plus(rest...)).Text = say(
				"`drop` takes a message. `drop-request` and `drop-response` take a producer.",
				"`drop` принимает сообщение, а `drop-request` и `drop-response` — продюсера.")
		case "start":
			g.instead(words{"restart", name}.plus(rest...))
		case "pause", "resume", "rewind":
			g.instead(words{"poll", name, typed})
		case "suspend", "freeze", "hang":
			g.instead(words{"poll", name, "hang"})
		}
		return
	}
	if _, err := strconv.Atoi(name); !line.IsNode(name) && (err != nil || len(rest) > 0) {
		return
	}
	switch typed {
	case "crash":
		g.instead(words{"kill", name})
	case "restart", "bounce":
		g.instead(words{"stop", name}, words{"start", name})
		g.instead(words{"start", name})
	case "pause", "freeze":
		g.instead(words{"suspend", name})
	case "cut", "isolate", "partition", "disconnect":
		if len(rest) == 0 && typed != "disconnect" {
			g.instead(words{"split", "brokers=(" + name + ")"}).Text = say(
				"`split` cuts no link to a client, unlike `network cut`.",
				"`split`, в отличие от `network cut`, не разрывает связь с клиентами.")
		}
		g.instead(words{"network", "cut", name}.plus(rest...))
	case "heal", "reconnect":
		g.instead(words{"network", "heal", name}.plus(rest...))
	}
}
