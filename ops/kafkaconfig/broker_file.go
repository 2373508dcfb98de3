package kafkaconfig

import (
	"slices"
	"strings"
)

// brokerIdentity are settings that only a broker's own file has.
var brokerIdentity = []string{"broker.id", "node.id", "process.roles", "log.dir", "log.dirs",
	"listeners", "advertised.listeners", "zookeeper.connect", "controller.quorum.voters"}

// markBrokerFile gives the properties of a broker's own file their level. A broker ignores the
// names of topic settings there.
func (f *File) markBrokerFile() {
	unscoped := func(e entry) bool { return e.scope == scope{} }
	identifies := func(e entry) bool {
		return unscoped(e) && slices.Contains(brokerIdentity, e.key)
	}
	if !strings.HasSuffix(f.name, "server.properties") &&
		!slices.ContainsFunc(f.entries, identifies) {
		return
	}
	for i, e := range f.entries {
		if unscoped(e) {
			f.entries[i].level = levelStaticBroker
		}
	}
}

// brokerOnly are settings that show a list to be a broker's, although they identify none.
var brokerOnly = []string{"num.partitions", "num.io.threads", "num.network.threads",
	"default.replication.factor", "offsets.topic.replication.factor", "auto.create.topics.enable"}

// markBrokerSections is markBrokerFile for each unbroken list of an excerpt. A topic's settings may
// follow a broker's, after a blank line or some words.
func (f *Fragment) markBrokerSections() {
	start := 0
	for i, e := range f.entries {
		if i+1 < len(f.entries) && f.entries[i+1].line == e.line+1 {
			continue
		}
		section := f.entries[start : i+1]
		start = i + 1
		ofBroker := isBrokersList(section)
		for n, e := range section {
			if ofBroker && e.topic == "" && e.level == levelUnknown {
				section[n].level = levelStaticBroker
			}
		}
	}
}

// isBrokersList reports whether a list has a name that only a broker has, and more of a broker's
// names than of a topic's.
func isBrokersList(section []entry) bool {
	found, majority := false, 0
	for _, e := range section {
		own := slices.Contains(brokerOnly, e.key)
		found = found || own
		if own || isBrokerKey(e.key) {
			majority++
		} else if canonical(e.key) != "" {
			majority--
		}
	}
	return found && majority > 0
}
