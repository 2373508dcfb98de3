package line

import (
	"strconv"
	"strings"

	"highwater/text/charset"
)

// Error says what is wrong with a line. Its text in any language is line.<Key> with the
// placeholders col and got; what would be right is the text want.<Form>, or Want as it stands.
type Error struct {
	// Key is the kind of mistake, kebab-case.
	Key string
	// Col is the column, counted in characters from 1; 0 if the line is well formed and only the
	// world cannot do it.
	Col int
	// Got is what stands there, Want what would be right, as it would be typed, and Hint what was
	// probably meant.
	Got, Want, Hint string
	// Form says what would be right where that cannot be typed as it stands: a form of values,
	// whose numbers are Low and High and whose name is in Want, as far as it has them.
	Form      string
	Low, High int64
}

// Keys of errors.
const (
	ErrEmpty            = "empty"
	ErrTooLong          = "too-long"
	ErrManyArgs         = "many-args"
	ErrManyValues       = "many-values"
	ErrEncoding         = "encoding"
	ErrCharacter        = "character"
	ErrUnclosed         = "unclosed"
	ErrNoKey            = "no-key"
	ErrUnknownVerb      = "unknown-verb"
	ErrUnknownArg       = "unknown-arg"
	ErrTwice            = "twice"
	ErrMissing          = "missing"
	ErrExtra            = "extra"
	ErrNoValue          = "no-value"
	ErrOneValue         = "one-value"
	ErrNumber           = "number"
	ErrRange            = "range"
	ErrSpan             = "span"
	ErrChoice           = "choice"
	ErrName             = "name"
	ErrNode             = "node"
	ErrTogether         = "together"
	ErrNotWorld         = "not-world"
	ErrNoTopic          = "no-topic"
	ErrNoClient         = "no-client"
	ErrNoBroker         = "no-broker"
	ErrNoPartition      = "no-partition"
	ErrNoMessage        = "no-message"
	ErrNoConnection     = "no-connection"
	ErrNoSetting        = "no-setting"
	ErrExists           = "exists"
	ErrFirst            = "first"
	ErrUp               = "up"
	ErrDown             = "down"
	ErrPaused           = "paused"
	ErrNotPaused        = "not-paused"
	ErrNotElected       = "not-elected"
	ErrLeaderless       = "leaderless"
	ErrNotFollower      = "not-follower"
	ErrSelf             = "self"
	ErrCut              = "cut"
	ErrNotCut           = "not-cut"
	ErrNotTransactional = "not-transactional"
	ErrNoGroup          = "no-group"
	ErrNotProducer      = "not-producer"
	ErrEnded            = "ended"
	ErrNoTransaction    = "no-transaction"
	ErrCrashed          = "crashed"
	ErrAlready          = "already"
	ErrNoTime           = "no-time"
	ErrNoStore          = "no-store"
	ErrSetting          = "setting"
	ErrOption           = "option"
	ErrShell            = "shell"
	ErrAddress          = "address"
	ErrAllDown          = "all-down"
	ErrUnknownGroup     = "unknown-group"
	ErrActiveGroup      = "active-group"
	ErrNoCommit         = "no-commit"
	ErrNoCluster        = "no-cluster"
	ErrNoMirror         = "no-mirror"
	ErrNoMirrors        = "no-mirrors"
	ErrInternal         = "internal"
	ErrManyClusters     = "many-clusters"
	ErrManyTopics       = "many-topics"
	ErrManyClients      = "many-clients"
	ErrManyReplicas     = "many-replicas"
	ErrManyBytes        = "many-bytes"
	ErrManySent         = "many-sent"
	ErrManySteps        = "many-steps"
	ErrManyChanges      = "many-changes"
	ErrManyLines        = "many-lines"
	ErrManyBrokers      = "many-brokers"
	ErrNotMember        = "not-member"
	ErrNoMembers        = "no-members"
	ErrOtherProtocol    = "other-protocol"
	ErrNoTable          = "no-table"
	ErrInternalTopic    = "internal-topic"
	ErrVariantOnly      = "variant-only"
	ErrNoRack           = "no-rack"
	ErrMaintenance      = "maintenance"
	ErrNoQuorum         = "no-quorum"
	ErrFewBrokers       = "few-brokers"
	ErrLastBroker       = "last-broker"
	ErrBrokerIDs        = "broker-ids"
	ErrEven             = "even"
	ErrPreferred        = "preferred"
)

// sentences are the keys with what they say in English; {got} is what stands there, in quotes.
var sentences = [...]struct{ key, says string }{
	{ErrEmpty, "the command is empty"},
	{ErrTooLong, "the command is too long: {n} bytes"},
	{ErrManyArgs, "too many arguments"},
	{ErrManyValues, "too many values"},
	{ErrEncoding, "the text is not valid UTF-8"},
	{ErrCharacter, "invalid character {got}"},
	{ErrUnclosed, "{got} is not closed"},
	{ErrNoKey, "a name is missing before ="},
	{ErrUnknownVerb, "unknown command {got}"},
	{ErrUnknownArg, "unknown argument {got}"},
	{ErrTwice, "duplicate argument {got}"},
	{ErrMissing, "missing argument {got}"},
	{ErrExtra, "unexpected argument {got}"},
	{ErrNoValue, "{got} has no value"},
	{ErrOneValue, "{got} takes only one value"},
	{ErrNumber, "{got} is not a number"},
	{ErrRange, "{n} is out of range"},
	{ErrSpan, "invalid duration {got}"},
	{ErrChoice, "invalid value {got}"},
	{ErrName, "invalid name {got}"},
	{ErrNode, "{got} is not a broker"},
	{ErrTogether, "{got} conflicts with another argument"},
	{ErrNotWorld, "{got} is not a cluster command"},
	{ErrNoTopic, "there is no topic {got}"},
	{"no-copy-yet", "there is no topic {got} yet: MirrorMaker 2 creates missing copies shortly " +
		"after its start, and then every refresh.topics.interval.seconds"},
	{ErrNoClient, "there is no client {got}"},
	{ErrNoBroker, "there is no broker {got}"},
	{ErrNoPartition, "there is no partition {got}"},
	{ErrNoMessage, "message {n} is not in flight"},
	{"no-client-message", "no message to or from a client is in flight"},
	{ErrNoConnection, "there is no connection to {got}"},
	{ErrNoSetting, "no config was specified"},
	{ErrExists, "{got} already exists"},
	{"topic-collision", "the name collides with existing topic {got}: metric names do not " +
		"distinguish a period from an underscore (INVALID_TOPIC_EXCEPTION)"},
	{ErrFirst, "there are no brokers yet"},
	{ErrUp, "broker {n} is already running"},
	{ErrDown, "broker {n} is down"},
	{ErrPaused, "broker {n} is paused"},
	{ErrNotPaused, "broker {n} is not paused"},
	{ErrNotElected, "partition {n} needs no election or has no eligible replica"},
	{ErrLeaderless, "partition {n} has no leader"},
	{ErrNotFollower, "broker {n} is not a follower of this partition"},
	{ErrSelf, "both ends of the link are {n}"},
	{ErrCut, "the link is already cut"},
	{ErrNotCut, "the link is not cut"},
	{ErrNotTransactional, "this producer has no transactional.id"},
	{ErrNoGroup, "a consumer with a group is needed here"},
	{"not-for-maker", "{got} is a MirrorMaker 2, and this command does not apply to it"},
	{ErrNotProducer, "{got} is a consumer, but this command needs a producer"},
	{ErrEnded, "client {got} has stopped; use restart to start it"},
	{ErrNoTransaction, "no transaction is open in this partition"},
	{ErrCrashed, "client {n} has already crashed"},
	{ErrAlready, "the command would change nothing"},
	{ErrNoStore, "tiered storage is not enabled on this cluster"},
	{ErrNoTime, "the wait must be longer than zero"},
	{ErrSetting, "{n}"},
	{"broker-setting", "{got} is a broker setting"},
	{"topic-setting", "{got} is a topic setting"},
	{"producer-setting", "{got} is a producer setting"},
	{"consumer-setting", "{got} is a consumer setting"},
	{"client-setting", "{got} is a client setting"},
	{"mirrormaker-setting", "{got} is a MirrorMaker 2 setting"},
	{"librdkafka-setting", "{got} is librdkafka's name, and Highwater simulates the Java client"},
	{ErrOption, "option {got} is not supported here"},
	{ErrShell, "{got} needs a shell; give one command, without pipes or variables"},
	{ErrAddress, "address {got} does not say which cluster is meant"},
	{ErrAllDown, "no broker of cluster {n} is running"},
	{ErrUnknownGroup, "there is no consumer group {got}"},
	{ErrActiveGroup, "group {got} has active members; close them before resetting its offsets"},
	{"no-latest-offset", "the request times out: the new leader of {n} responds with " +
		"OFFSET_NOT_AVAILABLE until its high watermark catches up"},
	{ErrNoCommit, "the group has no committed offset for {n}"},
	{ErrNoCluster, "there is no cluster {got}"},
	{ErrNoMirror, "there is no mirror {got}"},
	{ErrNoMirrors, "mirroring is not enabled on this cluster"},
	{ErrInternal, "internal topic {got} cannot be deleted"},
	{ErrManyClusters, "too many clusters"},
	{ErrManyTopics, "too many topics"},
	{ErrManyClients, "too many clients"},
	{ErrManyReplicas, "too many replicas for this cluster: {n}"},
	{ErrManyBytes, "too many bytes for one command: {n}"},
	{ErrManySent, "the scenario would exceed its data limit: {n} bytes"},
	{ErrManySteps, "this takes more than 20000 background records or a million messages and " +
		"timers (shorten it, or let the time pass with jump, which skips background traffic)"},
	{ErrManyChanges, "this scenario changes its partitions' leaders and replicas too often " +
		"(use fewer partitions, or fewer restarts and elections)"},
	{ErrManyLines, "this scenario has too many commands"},
	{ErrManyBrokers, "too many brokers"},
	{ErrNotMember, "{got} is not a group member; start one with consumer"},
	{ErrNoMembers, "group {got} has no consumers that were started with consumer"},
	{ErrOtherProtocol, "{got} uses another group.protocol; restart-group changes all members"},
	{ErrNoTable, "show table prints only what consume has read, and {got} is another client"},
	{ErrInternalTopic, "this command does not work on internal topic {got}"},
	{ErrVariantOnly, "only a variant sets {got}"},
	{ErrNoRack, "no broker has the rack {got}"},
	{ErrMaintenance, "a rolling restart or the removal of a broker is still in progress"},
	{"all-fenced", "the controller refuses the topic with {got}: " +
		"all brokers that could lead a partition are fenced or shutting down"},
	{ErrNoQuorum, "the request times out: the controller quorum has no majority"},
	{ErrFewBrokers, "too few brokers would remain for the replication factor of topic {got} " +
		"(INVALID_REPLICATION_FACTOR)"},
	{ErrLastBroker, "the last broker cannot be removed"},
	{ErrBrokerIDs, "all nine broker ids have been used, counting removed brokers"},
	{ErrEven, "the replicas are already spread evenly"},
	{ErrPreferred, "every preferred replica that is in sync already leads"},
}

// Forms of what would be right.
const (
	FormNumber  = "number"  // a whole number from Low to High
	FormLeast   = "least"   // a number from Low on
	FormMost    = "most"    // at most High
	FormSpan    = "span"    // a time up to Want
	FormBroker  = "broker"  // b1, b2
	FormMessage = "message" // m1, m2, first, last
	FormName    = "name"    // what names consist of
	FormClient  = "client"  // a name that is not a broker's
	FormVerb    = "verb"    // a verb
	FormAction  = "action"  // a verb that acts on the world
	FormSigns   = "signs"   // what can be printed
	FormWithout = "without" // the line without Want
	FormCreated = "created" // a topic that exists, since the client may not create one
)

// Forms returns every form that an Error can have.
func Forms() []string {
	return []string{FormNumber, FormLeast, FormMost, FormSpan, FormBroker, FormMessage, FormName,
		FormClient, FormVerb, FormAction, FormSigns, FormWithout, FormCreated}
}

// Keys returns every key that an Error can have.
func Keys() []string {
	keys := make([]string, 0, len(sentences))
	for i := range sentences {
		keys = append(keys, sentences[i].key)
	}
	return keys
}

// Error is the English sentence.
func (e *Error) Error() string {
	s := e.Key
	for i := range sentences {
		if sentences[i].key == e.Key {
			s = strings.NewReplacer("{got}", strconv.Quote(e.Got), "{n}", e.Got).
				Replace(sentences[i].says)
		}
	}
	if e.Col > 0 {
		s = "column " + strconv.Itoa(e.Col) + ": " + s
	}
	if want := e.want(); want != "" {
		s += "; expected " + want
	}
	if e.Hint != "" && e.Hint != e.Got {
		s += "; did you mean " + e.Hint + "?"
	}
	return s
}

func (e *Error) want() string {
	low, high := strconv.FormatInt(e.Low, 10), strconv.FormatInt(e.High, 10)
	switch e.Form {
	case FormNumber:
		return "a whole number from " + low + " to " + high
	case FormLeast:
		return "a number of at least " + low
	case FormMost:
		return "at most " + high
	case FormSpan:
		return "a duration up to " + e.Want + ", such as 26h, 3s, 40ms"
	case FormBroker:
		return "a broker: b1, b2 …"
	case FormMessage:
		return "an in-flight message: m1, m2 …, first or last"
	case FormName:
		return "up to 100 Latin letters, digits, dots, dashes or underscores"
	case FormClient:
		return "a name that no broker uses"
	case FormVerb:
		return "a command; help lists them"
	case FormAction:
		return "a command that acts on the cluster"
	case FormSigns:
		return "printable characters"
	case FormCreated:
		return "a topic that exists, because automatic creation is off"
	case FormWithout:
		return "the command without " + e.Want
	default:
		return e.Want
	}
}

// clip keeps what a message quotes short.
func clip(s string) string { return charset.Shorten(s, 40) }

// Nearest returns the candidate that differs least from the word, or "" if none is near.
func Nearest(word string, candidates []string) string {
	best, bestDistance := "", 1+min(3, (len(word)+2)/3)
	if len(word) > 80 { // longer than any setting of Kafka
		return ""
	}
	for _, c := range candidates {
		if d := distance(word, c); d < bestDistance {
			best, bestDistance = c, d
		}
	}
	return best
}

// distance is the number of single letters to insert, remove, replace or swap with a neighbour.
func distance(a, b string) int {
	prev2, prev, row := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range prev {
		prev[j] = j
	}
	for i := 1; i <= len(a); i++ {
		row[0] = i
		for j := 1; j <= len(b); j++ {
			cost := 1
			if a[i-1] == b[j-1] {
				cost = 0
			}
			row[j] = min(prev[j]+1, row[j-1]+1, prev[j-1]+cost)
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				row[j] = min(row[j], prev2[j-2]+1)
			}
		}
		prev2, prev, row = prev, row, prev2
	}
	return prev[len(b)]
}
