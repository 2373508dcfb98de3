package history

import (
	"strings"

	"highwater/sim/world"
)

// sentence is a form of what was done, with {} where it varies, and how to do it. What comes back
// at once is the answer, if the recording tells one.
type sentence struct {
	form string
	do   func(p *player, args []string) (answer string, err error)
}

// sentences are all that the player knows.
var sentences = []sentence{
	{"create topic {}, one partition, replicas [{}], configs [{}]", (*player).createTopic},
	{"{}: produce one batch to {}: {}", (*player).produce},
	{"{}: start to produce to {}, one batch each, not waiting: {}", (*player).startToProduce},
	{"raw Produce to {}: pid {} epoch {} seq {}, one record {}", (*player).raw},
	{"produce {} records k<i>=<i>, ts=+<i>, in batches of {}", (*player).produceMany},
	{"commit at the source: group {}, {}-0, offset {}", between((*player).commitGroup)},
	{"start connect-mirror-maker {} -> {}, topics {}, further settings [{}]",
		between((*player).startMirror)},
	{"start connect-mirror-maker again with the same settings", ofMirror(world.RestartClient)},
	{"kill -9 connect-mirror-maker", ofMirror(world.CrashClient)},
	{"stop connect-mirror-maker (SIGTERM)", ofMirror(world.CloseClient)},
	{"wait for the periodic flush ({} s)", (*player).waitSeconds},
	{"dynamic configs of the target topic", between((*player).targetSettings)},
	{"stop {} (SIGTERM, controlled shutdown)", (*player).stop},
	{"kill -9 {}", (*player).kill},
	{startSentence, (*player).start},
	{"pause [{}] (SIGSTOP), then wait {} ms so that pending fetches have been answered empty",
		(*player).pause},
	{"resume [{}] (SIGCONT)", (*player).resume},
	{"delete {}'s directory of the partition", (*player).wipe},
	{"assignment reordered to start with {}, preferred leader election", (*player).lead},
	{"assignment of {} changed to [{}], no election requested", (*player).reassign},
	{"wait {} ms", (*player).wait},
	{"one cleaner pass on [{}], at {}", (*player).clean},
	{"one cleaner pass on {} while {} is behind but in the isr", (*player).clean},
	{"a consumer without rack reads everything", (*player).readAll},
	{"a slow consumer reads", (*player).readOne},
	{"the slow consumer goes on ({})", (*player).readOn},
	{"a producer nobody knows", (*player).remark},
	{"produce {}, then a second pass that removes nothing more from what was mirrored",
		(*player).remark},
	{"{}: initTransactions", txnCall("init")},
	{"{}: beginTransaction", txnCall("begin")},
	{"{}: commitTransaction", txnCall("commit")},
	{"{}: abortTransaction", txnCall("abort")},
	{"wait for the coordinator to abort the transaction", (*player).remark},
	{"preferred leader election: {} to b{}", (*player).leadTopic},
	{"producer.id.expiration.ms={} on all brokers (dynamic), wait {} s: {}", (*player).expire},
	{"Admin.describeProducers at the leader and Admin.abortTransaction of what it shows " +
		"(kafka-transactions.sh abort)", (*player).abortOpen},
	{"restart {}", (*player).remark}, // how is told by the next steps
	{"alter topic {}: {}", (*player).alterTopic},
	{"try to create topic {} with [{}]", (*player).tryTopic},
	{"delete records of {} before {}", (*player).deleteRecords},
	{"raw Fetch from {} of {} at {}", (*player).fetchAt},
	{"look up the time +{} in {}", (*player).lookUp},
	{"the object store fails", setStore("fails")},
	{"the object store works again", setStore("works")},
	{createMirrorSentence, inCluster(0, (*player).createMirror)},
	{"{}: mirror {} {} {}", inCluster(0, (*player).controlMirror)},
	{"{}: set {} on {}", inCluster(0, (*player).setConfigs)},
	{"{}: group {} commits offset {} with leader epoch {}", inCluster(0, (*player).commitOffset)},
	{"a consumer reads {} in {}", inCluster(1, (*player).readAll)},
	{"pause {}'s broker (SIGSTOP), then wait {} ms so that its pending fetch has been answered " +
		"empty", inCluster(0, (*player).pauseCluster)},
	{"pause {}'s brokers (SIGSTOP) and resume {}'s (SIGCONT)", inCluster(0, (*player).swapPaused)},
	{"resume {}'s brokers (SIGCONT)", inCluster(0, (*player).resumeCluster)},
	{"compare the .log files of broker 1 in A and B, concatenated, and the topic ids",
		linked((*player).compareLogs)},
	{"describe the topic's configs", (*player).remark},
	{"wait for the metadata refresh", (*player).remark},
}

// Match takes a sentence apart by its form: each {} stands for the least that lets the rest fit.
func Match(form, text string) (args []string, ok bool) {
	parts := strings.Split(form, "{}")
	rest, ok := strings.CutPrefix(text, parts[0])
	if !ok {
		return nil, false
	}
	for i, part := range parts[1:] {
		at := strings.Index(rest, part)
		if i == len(parts)-2 && strings.HasSuffix(rest, part) {
			at = len(rest) - len(part) // the last part ends the sentence
		}
		if at < 0 {
			return nil, false
		}
		args, rest = append(args, rest[:at]), rest[at+len(part):]
	}
	return args, rest == ""
}
