package pasted

import (
	"slices"
	"strings"
)

// kafkaTerms tell Kafka's error names from those that any program may have, like InvalidRequest.
var kafkaTerms = []string{"kafka", "sarama", "broker", "topic", "partition", "produce", "replica",
	"coordinator", "epoch", "txn", "transactional", "rebalance", "consumer", "member",
	"fenced", "offset"}

func mentionsKafka(line string) bool {
	line = strings.ToLower(line)
	return slices.ContainsFunc(kafkaTerms, func(term string) bool {
		return strings.Contains(line, term)
	})
}

// otherSpellings returns the forms that non-Java clients give to a constant such as
// NOT_COORDINATOR or to an exception class. Any other pattern has none.
func otherSpellings(name string) []string {
	if strings.ContainsAny(name, " *") || name[0] == '_' {
		return nil
	}
	if class, ok := strings.CutSuffix(name, "Exception"); ok {
		return []string{strings.TrimPrefix(class, "errors.") + "Error"}
	}
	if name != strings.ToUpper(name) {
		return nil
	}
	parts := strings.Split(name, "_")
	for i, part := range parts {
		parts[i] = part[:1] + strings.ToLower(part[1:])
	}
	camel := strings.Join(parts, "")
	return []string{camel, camel + "Error", "Err" + camel, strings.Join(parts, " "),
		strings.ToLower(name)}
}

// addSpellings adds the other spellings of every error name. Longer ones take precedence, because
// "Not Enough Replicas" is also the start of another name.
func (c *catalog) addSpellings() {
	var derived []rule
	for _, r := range c.rules {
		if r.rank != rankError {
			continue
		}
		for _, name := range otherSpellings(r.pattern) {
			derived = append(derived,
				rule{key: r.key, pattern: name, rank: rankError, derived: true})
		}
	}
	slices.SortStableFunc(derived, func(a, b rule) int { return len(b.pattern) - len(a.pattern) })
	c.rules = append(c.rules, derived...)
	for _, r := range derived {
		kind := c.kind(r.key)
		kind.Patterns = append(slices.Clip(kind.Patterns), r.pattern)
	}
}
