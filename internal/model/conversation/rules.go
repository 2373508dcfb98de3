package conversation

import "strings"

// rule says when the turns of one name are told. A message without a rule is housekeeping, and an
// event without one only accompanies another turn.
type rule struct {
	rank   rank
	traits trait
}

// rank says how long a turn survives when a conversation has to be shortened.
type rank int

const (
	housekeeping rank = iota
	companion         // told only for the sake of another turn, or where a scene stresses it
	detail
	supporting
	essential
)

type trait uint

const (
	visible    trait = 1 << iota // it changes the picture, so even its fold takes a press
	early                        // it comes before the effects of its happening
	whole                        // it is told with the rest of its happening
	perOffset                    // it is news again at another offset, a few times
	perNode                      // it is news again at another node
	perTopic                     // it is news again in another topic
	once                         // it is never news again
	always                       // it is news even if its pattern is not
	upsets                       // after it, what has been told is news again
	acts                         // it is an Action
	controller                   // the controller decides it
	anyBroker                    // it matters even at a broker that is not drawn
	anySender                    // it matters if its receiver is drawn
	needsPeer                    // it matters only if the event's peer is drawn
	anyRecord                    // it matters even for records outside the subject
)

func (r rule) has(t trait) bool { return r.traits&t != 0 }

// rules is indexed by a turn's name: a kind of event, an API, or a special case of either.
var rules = byName([]ruleGroup{
	// Commands and nodes.
	{"command", rule{essential, acts | upsets | always}},
	{"command-routine", rule{supporting, acts}},
	{"down up", rule{essential, acts | upsets | visible | perNode}},
	{"shutting-down", rule{essential, perNode | early}},
	{"fenced", rule{supporting, controller | perNode | early}},
	{"lost", rule{essential, 0}},
	{"rejected quorum-missed", rule{supporting, 0}},

	// A write.
	{"produce produce-numbered ok ok-leader", rule{supporting, 0}},
	{"produce-again ok-again ok-duplicate", rule{essential, 0}},
	{"ok-alone", rule{essential, anyRecord | once}},
	{"append", rule{supporting, visible | perOffset}},
	{"append-tombstone append-marker", rule{essential, visible | perOffset}},
	{"append-again", rule{essential, visible | whole | perOffset}},
	{"duplicate refuse refuse-call", rule{essential, whole}},
	{"p-retry p-rewrite p-blocked p-split", rule{supporting, 0}},
	{"p-timeout p-fail p-bump-wanted", rule{essential, 0}},
	{"producer-expired", rule{companion, 0}},
	{"append-txn", rule{essential, visible | perOffset}},
	{"p-epoch", rule{detail, 0}},
	{"p-full", rule{companion, 0}},

	// The log and the cleaner.
	{"roll-due", rule{supporting, early | whole | anyRecord}},
	{"roll", rule{detail, visible}},
	{"remove-segment", rule{essential, visible | perOffset | perTopic | anyRecord}},
	{"file-settled clean-failed", rule{essential, visible}},
	{"clean-skipped lookup", rule{essential, perOffset}},
	{"lookup-segment lookup-index", rule{supporting, early}},
	{"clean", rule{supporting, early}},
	{"map", rule{detail, early}},
	{"drop", rule{essential, early | visible | perOffset | perTopic}},
	{"keep", rule{essential, early | perOffset}},
	{"empty", rule{companion, early}},
	{"cleaned", rule{essential, visible | perOffset}},
	{"remote-copied remote-removed", rule{essential, acts | visible}},
	{"remote-failed remote-read remote-unread remote-state", rule{essential, acts}},

	// Replication.
	{"fetch-next", rule{companion, 0}},
	{"fetched", rule{detail, 0}},
	{"fetch", rule{detail, visible}},
	{"hw", rule{detail, whole}},
	{"hw-waits", rule{detail, whole | needsPeer}},
	{"hw-held takes-over", rule{essential, 0}},
	{"fetch-behind", rule{essential, anyRecord}},
	{"caught-up lagging", rule{essential, whole | needsPeer}},
	{"fetched-behind fetched-gap", rule{essential, whole | anyRecord}},
	{"fetched-diverging", rule{essential, whole}},
	{"copy-marker", rule{essential, visible | anyRecord}},
	{"truncate", rule{essential, visible | perOffset | anyRecord}},
	{"alter-partition isr-refused", rule{supporting, 0}},
	{"isr-joined", rule{essential, controller | visible}},
	{"isr", rule{essential, controller | visible | perNode}},

	{"leader", rule{essential, controller | visible | perNode | upsets | anyBroker}},

	// Transactions.
	{"end-txn", rule{essential, anyBroker | perOffset}},
	{"txn-decided", rule{supporting, anyBroker | perOffset}},
	{"write-txn-markers txn-offset-commit", rule{supporting, anyBroker}},
	{"init-producer-id add-partitions-to-txn", rule{detail, anyBroker}},
	{"end-txn-response", rule{detail, anyBroker}},
	{"lso", rule{supporting, 0}},

	// Coordinated compaction.
	{"announce-late", rule{essential, 0}},
	{"clean-below", rule{supporting, perNode | perOffset}},
	{"collect-clean-offsets", rule{detail, 0}},
	{"collect-clean-offsets-response", rule{supporting, perNode}},
	{"announce-removable-offsets", rule{supporting, anySender}},
	{"limits limit-held last-report", rule{essential, early | perOffset}},

	// Mirrors.
	{"fetch-mirror", rule{supporting, anyRecord | once}},
	{"mirror-throttled", rule{supporting, once}},
	{"fetched-mirror", rule{essential, whole}},
	{"mirror", rule{detail, perOffset}},
	{"bump-leader-epochs mirror-ends", rule{supporting, 0}},
	{"describe-cluster-mirrors", rule{supporting, 0}},
	{"describe-cluster-mirrors-response", rule{supporting, 0}},
	{"offset-for-leader-epoch offset-for-leader-epoch-response", rule{supporting, 0}},
	{"epoch-raised", rule{essential, controller}},
	{"producers-forgotten", rule{companion, 0}},
	{"mirror-failed metadata-refused metadata-accepted maker-rewound", rule{essential, 0}},
	{"copied", rule{companion, acts}},
	{"synced", rule{supporting, acts | perOffset}},
	{"translated group-offset", rule{essential, acts | visible | perOffset}},

	{"synced-setting", rule{essential, acts | always}},

	// Consumers.
	{"read", rule{essential, acts | visible | always | anyRecord}},

	{"member-fetched", rule{essential, acts | visible | perNode | perOffset}},
	{"commit", rule{supporting, acts | visible | perNode}},
	{"member-joined", rule{companion, acts | early | perNode}},
	{"rebalance-started", rule{supporting, acts | early | once}},
	{"partition-assigned partition-revoked", rule{supporting, acts | visible | perNode}},
	{"member-left position-reset poll-failed", rule{essential, acts | visible | perNode}},
	{"group-blocked member-behind offset-expired", rule{essential, acts}},
})

// ruleGroup gives one rule to some names, with spaces between.
type ruleGroup struct {
	names string
	rule  rule
}

func byName(groups []ruleGroup) map[string]rule {
	all := map[string]rule{}
	for _, group := range groups {
		for name := range strings.FieldsSeq(group.names) {
			all[name] = group.rule
		}
	}
	return all
}
