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
var rules = byName(map[string]rule{
	// Commands and nodes.
	"command":                {essential, acts | upsets | always},
	"command-routine":        {supporting, acts},
	"down up":                {essential, acts | upsets | visible | perNode},
	"shutting-down":          {essential, perNode | early},
	"fenced":                 {supporting, controller | perNode | early},
	"lost":                   {essential, 0},
	"rejected quorum-missed": {supporting, 0},

	// A write.
	"produce produce-numbered ok ok-leader": {supporting, 0},
	"produce-again ok-again ok-duplicate":   {essential, 0},
	"append":                                {supporting, visible | perOffset},
	"append-tombstone append-marker":        {essential, visible | perOffset},
	"append-again":                          {essential, visible | whole | perOffset},
	"duplicate refuse":                      {essential, whole},
	"p-retry p-rewrite p-blocked p-split":   {supporting, 0},
	"p-timeout p-fail p-bump-wanted":        {essential, 0},
	"producer-expired":                      {companion, 0},
	"append-txn":                            {essential, visible},
	"p-epoch p-full":                        {detail, 0},

	// The log and the cleaner.
	"roll-due":                     {supporting, early | whole | anyRecord},
	"roll":                         {detail, visible},
	"remove-segment":               {essential, visible | perOffset},
	"file-settled clean-failed":    {essential, visible},
	"clean-skipped lookup":         {essential, perOffset},
	"clean":                        {supporting, early},
	"map":                          {detail, early},
	"drop":                         {essential, early | visible | perOffset},
	"keep":                         {essential, early | perOffset},
	"empty":                        {detail, early},
	"cleaned":                      {essential, visible | perOffset},
	"remote-copied remote-removed": {essential, acts | visible},
	"remote-failed remote-read remote-unread remote-state": {essential, acts},

	// Replication.
	"fetch-next":                  {companion, 0},
	"fetched":                     {detail, 0},
	"fetch":                       {detail, visible},
	"hw":                          {detail, whole},
	"hw-waits":                    {detail, whole | needsPeer},
	"hw-held":                     {essential, 0},
	"fetch-behind":                {essential, anyRecord},
	"caught-up lagging":           {essential, whole | needsPeer},
	"fetched-behind fetched-gap":  {essential, whole | anyRecord},
	"fetched-diverging":           {essential, whole},
	"reassigned":                  {supporting, 0},
	"truncate":                    {essential, visible | perOffset | anyRecord},
	"alter-partition isr-refused": {supporting, 0},
	"isr-joined":                  {essential, controller | visible},
	"isr":                         {essential, controller | visible | perNode},

	"leader": {essential, controller | visible | perNode | upsets | anyBroker},

	// Transactions.
	"end-txn txn-decided":                    {supporting, anyBroker | perOffset},
	"write-txn-markers txn-offset-commit":    {supporting, anyBroker},
	"init-producer-id add-partitions-to-txn": {detail, anyBroker},
	"end-txn-response":                       {detail, anyBroker},
	"lso":                                    {supporting, 0},

	// Coordinated compaction.
	"announce-late":                  {essential, 0},
	"clean-below":                    {supporting, perNode | perOffset},
	"collect-clean-offsets":          {detail, 0},
	"collect-clean-offsets-response": {supporting, 0},
	"announce-removable-offsets":     {supporting, anySender},
	"limits limit-held last-report":  {essential, early | perOffset},

	// Mirrors.
	"fetch-mirror":                      {supporting, anyRecord},
	"fetched-mirror":                    {essential, whole},
	"mirror":                            {detail, perOffset},
	"bump-leader-epochs mirror-ends":    {supporting, 0},
	"describe-cluster-mirrors":          {supporting, 0},
	"describe-cluster-mirrors-response": {supporting, 0},
	"offset-for-leader-epoch offset-for-leader-epoch-response": {supporting, 0},
	"epoch-raised":                   {essential, controller},
	"producers-forgotten":            {supporting, 0},
	"mirror-failed metadata-refused": {essential, 0},
	"copied synced":                  {supporting, acts | visible},
	"translated group-offset":        {essential, acts | visible | perOffset},

	// Consumers.
	"read": {essential, acts | visible | always | anyRecord},

	"member-fetched":                             {essential, acts | visible | perNode | perOffset},
	"commit":                                     {supporting, acts | perNode},
	"member-joined rebalance-started":            {detail, acts | perNode},
	"partition-assigned partition-revoked":       {supporting, acts | visible | perNode},
	"member-left position-reset poll-failed":     {essential, acts | visible | perNode},
	"group-blocked member-behind offset-expired": {essential, acts},
})

func byName(groups map[string]rule) map[string]rule {
	all := map[string]rule{}
	for names, r := range groups {
		for name := range strings.FieldsSeq(names) {
			all[name] = r
		}
	}
	return all
}
