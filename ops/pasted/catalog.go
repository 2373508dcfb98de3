package pasted

import (
	"embed"
	"slices"
	"strings"
)

// catalogFiles define kinds that have no scene, and add patterns and a remedy to any kind.
// The lines are:
//
//	kind KEY [weight=W look=NAME causes=A,B remedy=KEY producer=KEY]
//	                   starts a kind's rules; producer names more advice, for producers only
//	special PATTERN    a special case of another kind's message
//	ending PATTERN     a special case whose last part, plain text, ends the line
//	message PATTERN    a specific log message
//	error PATTERN      the name, exception class or standard text of an error
//	code NUMBER NAME   a protocol error
//	symptom PATTERN    a low-level error: a wrapper that wins over other wrappers in its line
//	wrapper PATTERN    a message that only reports that something failed
//	operation KEY PATTERN   what was being done, whatever the line's kind
//
// "A & B" matches a line that has both patterns, in either order: log layouts put the logger's
// name before or after the message. Values are taken from A.
//
//go:embed catalog/*.txt
var catalogFiles embed.FS

// rank orders the patterns that match one line: the lowest wins.
type rank uint8

const (
	rankSpecial rank = iota
	rankMessage
	rankRedacted // a message whose values are missing or in another format
	rankError
	rankSymptom
	rankWrapper
)

var ranks = map[string]rank{"message": rankMessage, "error": rankError, "code": rankError,
	"special": rankSpecial, "ending": rankSpecial, "symptom": rankSymptom, "wrapper": rankWrapper}

var weights = map[string]Weight{"usual": Usual, "passing": Passing, "stuck": Stuck, "loss": Loss}

const describeTopic = "kafka-topics.sh --bootstrap-server HOST:9092 --describe --topic "

var nextCommands = map[string]string{
	"topic": lookTopic, "settings": lookSettings, "producers": lookProducers,
	"transaction": lookTransaction, "group": lookGroup, "quorum": lookQuorum,
	"brokers": lookBrokers, "dirs": lookDirs, "files": lookFiles, "cleaner": lookCleaner,
	"replica":   lookReplica,
	"acls":      "kafka-acls.sh --bootstrap-server HOST:9092 --list",
	"meta":      "cat DIR/meta.properties",
	"space":     lookSpace,
	"serverlog": "highwater explain server.log",
	"clientlog": "highwater explain APPLICATION.log",
	"workerlog": "highwater explain WORKER.log",
	"listeners": "grep -e listener -e process.roles server.properties",
	"logdirs":   "grep log.dir server.properties",
	"broker":    lookBrokerSettings,
	"txnlog":    describeTopic + "__transaction_state,__consumer_offsets",
	"offsetlog": lookOffsetsTopic,
	"remotelog": describeTopic + "__remote_log_metadata",
}

// conjunction separates the parts of a pattern that may match in any order.
const conjunction = " & "

// rule says that lines matching a pattern are of a kind.
type rule struct {
	key, pattern string
	rank         rank
	derived      bool // another spelling of an error name
	ending       bool // nothing may follow the last part of the pattern
}

type catalog struct {
	kinds      []Kind
	rules      []rule // in order of precedence
	operations []rule
	errorNames map[string]string // by decimal error code
}

func loadCatalog() *catalog {
	c := &catalog{kinds: slices.Concat(producers, replicas, storage, groups, consumers),
		errorNames: map[string]string{}}
	for _, k := range c.kinds {
		for _, pattern := range k.Patterns {
			c.rules = append(c.rules, rule{key: k.Key, pattern: pattern, rank: rankMessage})
		}
	}
	builtIn := len(c.rules)
	files, err := catalogFiles.ReadDir("catalog")
	if err != nil {
		panic(err)
	}
	for _, file := range files {
		text, err := catalogFiles.ReadFile("catalog/" + file.Name())
		if err != nil {
			panic(err)
		}
		c.parse(string(text))
	}
	for i := range c.kinds {
		c.kinds[i].linkAs(c.kinds[i].Key)
	}
	// Within a rank the longer, more specific pattern wins, whichever file it is in.
	slices.SortStableFunc(c.rules[builtIn:], func(a, b rule) int {
		return len(b.pattern) - len(a.pattern)
	})
	for _, r := range c.rules {
		if strings.Contains(r.pattern, "{") {
			c.rules = append(c.rules, rule{key: r.key, pattern: withoutValues(r.pattern),
				rank: max(r.rank, rankRedacted)})
		}
	}
	c.addSpellings()
	slices.SortStableFunc(c.rules, func(a, b rule) int { return int(a.rank) - int(b.rank) })
	return c
}

// withoutValues replaces each {name} with a wildcard.
func withoutValues(pattern string) string {
	before, rest, found := strings.Cut(pattern, "{")
	if !found {
		return pattern
	}
	_, after, _ := strings.Cut(rest, "}")
	return before + "*" + withoutValues(after)
}

func (c *catalog) parse(text string) {
	var kind *Kind
	for line := range strings.Lines(text) {
		keyword, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
		switch keyword {
		case "", "#":
			continue
		case "kind":
			fields := strings.Fields(rest)
			kind = c.kind(fields[0])
			kind.setAttributes(fields[1:])
			continue
		case "operation":
			key, pattern, _ := strings.Cut(rest, " ")
			c.operations = append(c.operations, rule{key: key, pattern: pattern})
			continue
		case "code":
			number, name, _ := strings.Cut(rest, " ")
			c.errorNames[number], rest = name, name
		}
		kind.Patterns = append(slices.Clip(kind.Patterns), rest)
		c.rules = append(c.rules, rule{key: kind.Key, pattern: rest, rank: lookUp(ranks, keyword),
			ending: keyword == "ending"})
	}
}

// kind returns the kind with a key, adding it on first use.
func (c *catalog) kind(key string) *Kind {
	for i := range c.kinds {
		if c.kinds[i].Key == key {
			return &c.kinds[i]
		}
	}
	c.kinds = append(c.kinds, Kind{Key: key})
	return &c.kinds[len(c.kinds)-1]
}

func (k *Kind) setAttributes(fields []string) {
	for _, field := range fields {
		switch name, value, _ := strings.Cut(field, "="); name {
		case "weight":
			k.Weight = lookUp(weights, value)
		case "look":
			k.Look = lookUp(nextCommands, value)
		case "causes":
			k.Causes = strings.Split(value, ",")
		case "remedy":
			k.remedy = value
		case "producer":
			k.producerRemedy = value
		default:
			panic("unknown attribute in the message catalog: " + field)
		}
	}
}

func lookUp[V any](table map[string]V, word string) V {
	value, ok := table[word]
	if !ok {
		panic("unknown word in the message catalog: " + word)
	}
	return value
}
