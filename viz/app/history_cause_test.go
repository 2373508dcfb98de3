package app

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim/trace"
	"highwater/tests/support/suite"
	"highwater/viz/draw"
)

// pictureWords are those of a history's picture, without its verdict and its table.
func pictureWords(t *testing.T, commands string) string {
	s := withHistory(t, strings.ReplaceAll(commands, "; ", "\n"))
	h := s.share()
	require.NotNil(t, h)
	defer h.close()
	words := drawnWords(h.pictured().picture(s.display.colours(), 720))
	return strings.ReplaceAll("|"+strings.Join(words, "|")+"|"+h.PictureTime, "\u00a0", " ")
}

const earliestReader = "consumer c t group=g auto.offset.reset=earliest"

// causesShown has a history for each kind of cause, with words of its picture.
var causesShown = map[string]struct {
	commands string
	shown    []string
}{
	"a record that the new leader lacks": {
		commands: "cluster brokers=2; topic t replicas=2; producer p acks=1; " +
			"produce p t records=(a=1); wait 2s; cut b2 b1; produce p t records=(gone=2); " +
			"kill b1; wait 20s; produce p t records=(c=3); heal b2 b1; start b1; wait 20s",
		shown: []string{"|gone|", "|will be cut here|", "|epoch 1|", "deciding moment"}},
	"a recognised retry": {
		commands: "cluster; topic t; producer p; produce p t records=(a=1); " +
			"drop-response p; produce p t records=(b=2)",
		shown: []string{"|seq 1|", "|seen before|", "|remembers seq 0–1|"}},
	"a request that is overtaken": {
		commands: "cluster; topic t; producer p enable.idempotence=false linger.ms=0; " +
			"produce p t records=(z=0); drop-request p; send p t records=(a=1); wait 10ms; " +
			"send p t records=(b=2); wait 1m",
		shown: []string{"|request lost|", "|retry|", "|b 2 before a 1|"}},
	"a commit behind the position": {
		commands: "cluster; topic t; producer p; " + earliestReader + "; " +
			"produce p t records=(z=0); wait 12s; " +
			"produce p t records=(a=1); wait 100ms; crash c; consumer d t group=g; wait 1m",
		shown: []string{"|commit 1|", "|d · position 2|"}},
	"a commit ahead of the work": {
		commands: "cluster; topic t; producer p; " + earliestReader +
			" processing=2s commit=first; " +
			"produce p t key=k%d count=5; wait 8s; crash c; restart c; wait 2m",
		shown: []string{"fetched to 5 · processed to 2 · committed 5"}},
	"records that expire unread": {
		commands: "cluster; topic t retention.ms=60000; producer p; " + earliestReader + "; " +
			"produce p t records=(a=1); wait 10s; close c; produce p t records=(b=2); " +
			"wait 10m; restart c; wait 20s",
		shown: []string{"|b|", "1 unread|"}},
	"a roll by size": {
		commands: "cluster; topic t segment.bytes=1048576; producer p; " +
			"produce p t key=k%d count=3 size=400000; consume r t",
		shown: []string{"|rolled segment|", "|active segment|", "|segment.bytes = "}},
	"a retry without idempotence": {
		commands: "cluster; topic t; producer p enable.idempotence=false; " +
			"produce p t records=(a=1); drop-response p; produce p t records=(b=2); wait 5s",
		shown: []string{"|b|2|b|2|", "|retry"}},
	"retention in remote storage": {
		commands: "cluster remote.log.storage.system.enable=true; topic t " +
			"remote.storage.enable=true segment.ms=60000 local.retention.ms=120000 " +
			"retention.ms=3600000; producer p; produce p t records=(a=1); wait 50m; " +
			"produce p t records=(b=2); wait 20m",
		shown: []string{"|expired|a|1|", "|Remote storage|"}},
	"old records that share the active segment with a new one": {
		commands: "cluster; topic t retention.ms=3600000; producer p; " +
			"produce p t key=k%d count=4 every=50m",
		shown: []string{"|retention.ms=1 h|", "|active segment|", "first record: 2 h 30 min"}},
	"a duplicate that has expired since": {
		commands: "cluster; topic t retention.ms=60000; producer p enable.idempotence=false; " +
			"produce p t records=(a=1); drop-response p; produce p t records=(b=2); wait 1h",
		shown: []string{"|b|2|b|2|", "|retry", "deciding moment"}},
	"a failed upload": {
		commands: "cluster remote.log.storage.system.enable=true; topic t " +
			"remote.storage.enable=true segment.ms=60000 local.retention.ms=120000; " +
			"producer p; produce p t records=(a=1); store fails; wait 2m; " +
			"produce p t records=(b=2); wait 15m",
		shown: []string{"|Remote storage is unavailable|", "local.retention.ms=2 min"}},
	"a retry that a new leader recognises": {
		commands: "cluster brokers=3; topic t replicas=3; producer p; " +
			"produce p t records=(a=1); drop-response p; send p t records=(b=2); wait 2s; " +
			"kill b1; wait 45s",
		shown: []string{"|Broker 3|", "|seen before|"}},
	"records deleted from a tiered log": {
		commands: "cluster remote.log.storage.system.enable=true; topic t " +
			"remote.storage.enable=true segment.bytes=1048576 local.retention.ms=60000; " +
			"producer p; produce p t count=10 size=300000 key=k%d; wait 10m; " +
			"delete-records t before=4; wait 2m",
		shown: []string{"|deleted|", "|log start offset 4|"}},
	"a remote read": {
		commands: "cluster remote.log.storage.system.enable=true; topic t " +
			"remote.storage.enable=true segment.ms=60000 local.retention.ms=120000; " +
			"producer p; produce p t records=(old=1); wait 1h; consume r t",
		shown: []string{"|old|", "|Remote storage|", "|the broker reads for r|"}},
	"a tombstone that is never copied": {
		commands: "cluster; topic t cleanup.policy=compact segment.ms=60000 " +
			"delete.retention.ms=60000 min.cleanable.dirty.ratio=0.01; producer p; " +
			"produce p t records=(kept=1); cluster; mirrormaker m from=1 on=2 topics=(t); " +
			"wait 2m; close m; produce p t records=(kept); wait 2m; " +
			"produce p t records=(b=2); wait 1h; produce p t records=(c=3); wait 1m; " +
			"restart m; wait 2m",
		shown: []string{"|kept|removed|", "|kept|1|"}},
}

func TestAHistorysPictureShowsTheCauseOfItsAnswer(t *testing.T) {
	for name, c := range causesShown {
		words := pictureWords(t, c.commands)
		for _, word := range c.shown {
			assert.Contains(t, words, word, name)
		}
	}
}

func TestAHistorysPictureBlamesNothingThatCameBeforeOrAfter(t *testing.T) {
	for name, c := range map[string]struct{ commands, hidden string }{
		"a later send": {hidden: "deciding moment",
			commands: "cluster; topic t; producer p enable.idempotence=false; " +
				"produce p t records=(z=0); drop-response p; produce p t records=(a=1); " +
				"wait 5m; send p t records=(b=2); wait 1m"},
		"a later setting": {hidden: "24 h",
			commands: "cluster; topic t segment.ms=60000; producer p; produce p t records=(a=1); " +
				"wait 2m; produce p t records=(b=2); alter t segment.ms=86400000"},
		"an earlier crash": {hidden: "processed to 2",
			commands: "cluster; topic t; producer p; consumer c t group=g processing=2s " +
				"auto.offset.reset=earliest; produce p t key=k%d count=5; wait 8s; crash c; " +
				"restart c; wait 2m; poll c pause; produce p t key=n%d count=9; poll c skip; " +
				"poll c resume; wait 1m"},
	} {
		assert.NotContains(t, pictureWords(t, c.commands), c.hidden, name)
	}
}

func TestAHistoryThatEndsInAnOutageKeepsThePictureOfItsCluster(t *testing.T) {
	assert.Contains(t, pictureWords(t, "cluster; topic t segment.bytes=1048576; producer p; "+
		"produce p t key=k%d count=3 size=400000; kill b1; wait 1m"), "|offline|")
}

// chooser picks one of some texts between bars.
func chooser(seed uint64) func(list string) string {
	random := rand.New(rand.NewPCG(seed, 0))
	return func(list string) string {
		choices := strings.Split(list, "|")
		return choices[random.IntN(len(choices))]
	}
}

// storedAndCopied is a random history about files, remote storage or a second cluster.
func storedAndCopied(seed uint64) string {
	one := chooser(seed)
	commands := []string{"cluster brokers=3 remote.log.storage.system.enable=true mirror.version=1",
		"topic t segment.ms=60000 replicas=" + one("1|3") + one(" segment.bytes=1048576|"+
			" retention.ms=300000| remote.storage.enable=true local.retention.ms=120000|"+
			" cleanup.policy=compact delete.retention.ms=60000"), "producer p"}
	if copier := one("||mirror m start|mirrormaker m"); copier != "" {
		commands = append(commands, "cluster brokers=1 mirror.version=1",
			copier+" from=1 on=2 topics=(t)")
	}
	for i := range 5 {
		commands = append(commands, "produce p t "+one(fmt.Sprintf("records=(a=%d, b=%[1]d)|"+
			"records=(a)|key=c count=2 size=400000", i)),
			one("store fails|delete-records t before=1|consume r t|stop b2|start b2|close m|"+
				"restart m|wait 1s"), "wait "+one("2s|70s|4m"))
	}
	return acceptedOf(commands)
}

// accidents is a random history of faults in one cluster.
func accidents(seed uint64) string {
	one := chooser(seed)
	commands := []string{"cluster brokers=3",
		"topic t replicas=" + one("1|2|3") + " partitions=" + one("1|1|2") +
			one("|| retention.ms=20000 segment.ms=5000| segment.ms=5000| cleanup.policy=compact "+
				"segment.ms=5000 delete.retention.ms=10000"),
		"producer p " + one("acks=all|acks=1|acks=1|enable.idempotence=false"),
		"producer x transactional.id=x", "txn x init",
		"consumer c t group=g auto.offset.reset=earliest" +
			one("| processing=2s commit=first| isolation.level=read_committed")}
	for i := range 8 {
		record := fmt.Sprintf(" t records=(%s%s)", one("a|b|c"),
			one(fmt.Sprint("=", i, "|=", i, "|=", i, "|")))
		fault := one("kill B|stop B|start B|start B|split brokers=(B)|split brokers=()|" +
			"drop-response p|drop-request p|crash c|restart c|poll c rewind|txn x begin|" +
			"elect t unclean")
		commands = append(commands, one("send p|send p|produce p|send x")+record,
			strings.ReplaceAll(fault, "B", one("b1|b2|b3")), "wait "+one("2ms|100ms|3s|15s|70s"))
	}
	return acceptedOf(commands)
}

// acceptedOf keeps those of some commands that a cluster accepts.
func acceptedOf(commands []string) string {
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	var accepted []string
	for _, command := range commands {
		if p.Do(command, trace.StepsMax) == nil {
			accepted = append(accepted, command)
		}
	}
	return strings.Join(accepted, "\n")
}

func TestTheImageOfAnyAccidentIsLegible(t *testing.T) {
	seeds := uint64(10)
	if suite.Full {
		seeds = 300
	}
	for seed := range seeds {
		history := accidents(seed)
		if seed%3 == 2 {
			history = storedAndCopied(seed)
		}
		s := withHistory(t, history)
		do(t, s, "lang "+[]string{"en", "ru"}[seed%2])
		for _, width := range []float32{360, 720} {
			assert.Empty(t, draw.Check(s.HistoryImage(width)), "seed %d at %v:\n%s", seed, width,
				history)
		}
		for _, size := range []draw.Pt{{X: 390, Y: 664}, {X: 1366, Y: 650}} {
			assert.Empty(t, draw.Check(s.Frame(size.X, size.Y)), "seed %d in %v:\n%s", seed, size,
				history)
		}
	}
}

func TestAHistoryWithoutHarmLeadsWithItsAnswer(t *testing.T) {
	h := withHistory(t, "cluster\ntopic t\nproducer p\nproduce p t records=(a=1)\n"+
		"drop-response p\nproduce p t records=(b=2)").share()
	defer h.close()
	require.NotNil(t, h.Verdict)
	assert.Equal(t, "`b=2` was sent again, and written only once.", h.Verdict.Headline)
	assert.Contains(t, h.Verdict.Text, "sequence number")
}
