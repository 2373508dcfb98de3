package completion

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/sim/kafkacli"
	"highwater/sim/line"
	"highwater/text/literal"
)

// usualVerbs are offered first, in the order in which a history tends to need them.
var usualVerbs = []string{"cluster", "topic", "producer", "produce", "consumer", "consume", "wait",
	"txn", "kill", "stop", "start", "alter", "send", "drop-response", "drop-request"}

func historyVerbs() []string {
	names := slices.Clone(usualVerbs)
	for _, v := range line.Verbs() {
		isAccepted := v.Group == line.OnWorld || v.Group == line.OnLook && v.Name != "help"
		if isAccepted && !slices.Contains(usualVerbs, v.Name) {
			names = append(names, v.Name)
		}
	}
	return append(names, kafkacli.Tools()...)
}

// InHistory completes a history at its caret, between two parts of its text. The text need not be
// one that runs. verb is that of the caret's command, or empty if a history has no such verb.
func InHistory(before, after string) (verb string, c Choices) {
	commands := strings.Split(strings.ReplaceAll(before, "\\\n", " "), "\n")
	command, verbs := commands[len(commands)-1], historyVerbs()
	rest, _, _ := strings.Cut(after, "\n")
	if words, _ := literal.Fields(command + rest); slices.Contains(verbs, words[0]) {
		verb = words[0]
	}
	words, _ := literal.Fields(command)
	isInWord := rest != "" && rest[0] != ' '
	if isInWord || slices.ContainsFunc(words, isComment) {
		return verb, Choices{}
	}
	return verb, complete(command, verbs, madeBy(commands[:len(commands)-1]))
}

func isComment(word string) bool { return strings.HasPrefix(word, "#") }

// madeBy returns the names that commands give to things. A mistake in a command does not hide them.
func madeBy(commands []string) (n Names) {
	var brokers []int // of each cluster
	named := map[string]*[]string{"topic": &n.Topics, "producer": &n.Producers,
		"consume": &n.Readers, "consumer": &n.Members, "mirror": &n.Mirrors,
		"mirrormaker": &n.Makers}
	for _, command := range commands {
		words, _ := literal.Fields(command + " ")
		if comment := slices.IndexFunc(words, isComment); comment >= 0 {
			words = append(words[:comment], "")
		}
		if list := named[words[0]]; list != nil {
			addName(list, words[1])
		}
		switch words[0] {
		case "consume", "consumer":
			addName(&n.Groups, cmp.Or(valueOf(words, "group="), valueOf(words, "group.id=")))
		case "kafka-topics", "kafka-topics.sh":
			if i := slices.Index(words, "--topic"); i > 0 && i+1 < len(words) {
				addName(&n.Topics, words[i+1])
			}
		case "cluster":
			racks := strings.Count(valueOf(words, "racks="), ",") + 1
			brokers = append(brokers, numberOf(words, "brokers=", racks))
		case "add-broker":
			if on := numberOf(words, "on=", 1); on <= len(brokers) {
				brokers[on-1]++
			}
		}
	}
	for cluster, count := range brokers[:min(len(brokers), line.ClustersMax)] {
		for i := range min(count, line.BrokersMax) {
			n.Brokers = append(n.Brokers, api.Broker(cluster, int32(i+1)).String())
		}
	}
	return n
}

func addName(list *[]string, word string) {
	if word != "" && !strings.Contains(word, "=") {
		*list = append(*list, word)
	}
}

func valueOf(words []string, key string) string {
	for _, word := range words {
		if value, found := strings.CutPrefix(word, key); found {
			return value
		}
	}
	return ""
}

func numberOf(words []string, key string, otherwise int) int {
	if n, err := strconv.Atoi(valueOf(words, key)); err == nil && n > 0 {
		return n
	}
	return otherwise
}
