package kafkaconfig

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"highwater/explain/delivery"
	"highwater/explain/forecast"
)

// place is where a setting stands. The later ones win.
type place uint8

const (
	elsewhere  place = iota // it is another program's setting
	named                   // it has no value, or one that may be another program's
	picked                  // it stands in prose, or in a section of no known meaning
	common                  // it holds for all clients
	inProducer              // producer.acks
	overriding              // producer.properties.acks, producer.override.acks
)

// Selection is what a text says of some settings. The values are unchecked.
type Selection struct {
	Entries []forecast.Entry
	// Unread are named without a value, and Picked stand in prose. Fallbacks have the default of a
	// ${VARIABLE:default}, and Conflicts have several values.
	Unread, Picked, Fallbacks, Conflicts []string
}

// candidates has the mention that counts for each setting.
type candidates map[string]candidate

type candidate struct {
	mention
	place     place
	conflicts bool
}

// offer keeps the mention in the highest place, and the last among equals.
func (c candidates) offer(name string, m mention, p place) {
	switch {
	case m.form == formNamed || m.value == "":
		p = min(p, named)
	case m.form == formProse:
		p = min(p, picked)
	}
	old, offered := c[name], candidate{mention: m, place: p}
	lower := min(old.place, p)
	areRivals := lower > named && (old.place == p || lower == picked)
	conflicts := old.conflicts || areRivals && !strings.EqualFold(old.value, m.value)
	if old.place > p {
		offered = old
	}
	offered.conflicts = conflicts
	c[name] = offered
}

func (c candidates) selection() (s Selection) {
	for _, name := range slices.Sorted(maps.Keys(c)) {
		best := c[name]
		if best.place == named {
			s.Unread = append(s.Unread, name)
			continue
		}
		s.Entries = append(s.Entries, forecast.Entry{Name: name, Text: best.value})
		if best.place == picked {
			s.Picked = append(s.Picked, name)
		}
		if best.isFallback {
			s.Fallbacks = append(s.Fallbacks, name)
		}
		if best.conflicts {
			s.Conflicts = append(s.Conflicts, name)
		}
	}
	return s
}

// Select finds some settings in any client's spelling.
func (t *Text) Select(wanted []string) Selection {
	names, found := spellingsOf(wanted), candidates{}
	for _, m := range t.mentions {
		if name, p := names.find(m); p != elsewhere {
			m.value = kafkaWord(m.value)
			found.offer(name, m, p)
		}
	}
	return found.selection()
}

// otherNames are what other clients and brokers call a setting, as fold leaves them.
var otherNames = map[string]string{
	"requiredacks": delivery.Acks, "idempotent": delivery.Idempotence,
	"messagesendmaxretries": delivery.Retries, "producerretrymax": delivery.Retries,
	"maxsendretries": delivery.Retries, "producerretrybackoff": delivery.Backoff,
	"maxinflight": delivery.InFlight, "maxinflightrequests": delivery.InFlight,
	"maxopenrequests": delivery.InFlight, "messagetimeoutms": delivery.DeliveryTimeout,
	"queuebufferingmaxms": delivery.Linger, "requestrequiredacks": delivery.Acks,
	"offsetsinitial": "auto.offset.reset", "autocommit": "enable.auto.commit",
	"autocommitenable": "enable.auto.commit", "defaultreplicationfactor": delivery.Replicas,
	"messagemaxbytes": "max.message.bytes", "requireacks": delivery.Acks,
	"listenerackmode": "ack-mode", "rf": delivery.Replicas, "topicspecreplicas": delivery.Replicas,
	"minisr": delivery.MinISR, "uncleanleaderelection": delivery.Unclean,
}

// otherValues are their constants and older spellings, in lower case.
var otherValues = map[string]string{
	"waitforall": "all", "requireall": "all", "acks.all": "all", ":all": "all",
	"waitforlocal": "1", "requireone": "1", "acks.leader": "1",
	"noresponse": "0", "requirenone": "0", "acks.none": "0",
	"smallest": "earliest", "beginning": "earliest", "offsetoldest": "earliest",
	"largest": "latest", "end": "latest", "offsetnewest": "latest", "error": "none",
	"readcommitted": "read_committed", "readuncommitted": "read_uncommitted",
}

var (
	// qualifier is the package or the type before a constant.
	qualifier = regexp.MustCompile(
		`^(sarama|(confluent\.)?kafka|autooffsetreset|isolationlevel|[\w.]*ackmode)\.`)
	// holder is the last word of a path that leads to a client's or a broker's settings.
	holder = regexp.MustCompile(
		`(?i)(^\w|conf|config\w*|cfg|properties|overrides|producer|consumer|net|kafka|rdkafka)$`)
	// namesake matches Kafka's own settings whose names only end like another one's.
	namesake = regexp.MustCompile(`(^|\.)((sasl|oauthbearer)\..*backoff.*|` +
		`commit\.required\.acks|append\.linger\.ms|` +
		`(state\.log|storage|center|(\w+s|state|metadata|license|balancer|\w+queue)\.topic)\.` +
		`(replication\.factor|min\.isr)|metadata\.(log|max)\.\w+\.\w+)$|healthcheck`)
)

// kafkaWord translates another client's constant.
func kafkaWord(value string) string {
	if strings.ContainsAny(value, "0123456789") {
		return value
	}
	value = qualifier.ReplaceAllString(strings.ToLower(value), "")
	return cmp.Or(otherValues[value], value)
}

// spellings maps folded names to Kafka's.
type spellings map[string]string

func spellingsOf(wanted []string) spellings {
	names := spellings{}
	for _, name := range wanted {
		names[fold(name)] = name
	}
	for other, name := range otherNames {
		if slices.Contains(wanted, name) {
			names[other] = name
		}
	}
	return names
}

// find returns the setting with which a mention's path ends. Behind an unknown prefix, the setting
// counts as only named.
func (names spellings) find(m mention) (name string, p place) {
	path := m.path()
	if len(path) > longestName {
		path = m.name
	}
	nameStart := len(path) - len(m.name)
	wordStart := 0
	for start := range len(path) {
		if start > 0 && path[start-1] != '.' && path[start-1] != '_' {
			continue
		}
		prefixWord := path[wordStart:max(start-1, 0)]
		wordStart = start
		switch found := names[fold(path[start:])]; {
		case found == "":
		case start == 0, holder.MatchString(prefixWord):
			return found, common
		case namesake.MatchString(strings.ToLower(path)) && !namesake.MatchString(found):
			return name, p
		case start == nameStart:
			return found, common
		case name == "":
			name, p = found, named
		}
	}
	return name, p
}
