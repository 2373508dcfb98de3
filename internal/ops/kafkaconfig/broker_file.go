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
