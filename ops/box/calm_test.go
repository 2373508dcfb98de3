package box

import (
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/text/amount"
	"highwater/viz/form"
)

type choices struct {
	name   string
	values []string
}

// setupChoices has the settings of each kind. Every setup has the first, which shows its kind.
var setupChoices = map[Kind][]choices{
	Producer: {
		{"acks", []string{"all", "all", "-1", "1", "0", "ALL"}},
		{"enable.idempotence", []string{"true", "false"}},
		{"retries", []string{"0", "3", "2147483647"}},
		{"max.in.flight.requests.per.connection", []string{"1", "5", "9"}},
		{"delivery.timeout.ms", []string{"40000", "600000"}},
		{"request.timeout.ms", []string{"5000", "50000"}},
		{"max.block.ms", []string{"0", "5000", "300000"}},
		{"linger.ms", []string{"0", "9000"}},
		{"compression.type", []string{"lz4", "GZIP"}},
		{"metadata.recovery.strategy", []string{"none", "rebootstrap"}},
		{"transactional.id", []string{"pay"}},
		{"transaction.timeout.ms", []string{"10000", "3600000"}},
		{"replication.factor", []string{"1", "3"}},
		{"min.insync.replicas", []string{"1", "2"}},
		{"unclean.leader.election.enable", []string{"true", "false"}},
	},
	Topic: {
		{"cleanup.policy", []string{"delete", "compact", "compact,delete"}},
		{"retention.ms", []string{"60000", "-1", "2592000000"}},
		{"retention.bytes", []string{"1048576", "-1"}},
		{"segment.ms", []string{"600000"}},
		{"delete.retention.ms", []string{"0", "3600000"}},
		{"min.compaction.lag.ms", []string{"7200000"}},
		{"max.compaction.lag.ms", []string{"3600000", "86400000"}},
		{"remote.storage.enable", []string{"true", "false"}},
	},
	Replication: {
		{"min.insync.replicas", []string{"1", "2", "3"}},
		{"replication.factor", []string{"1", "2", "3"}},
		{"offsets.topic.replication.factor", []string{"1", "3"}},
	},
	Consumer: {
		{"auto.offset.reset", []string{"earliest", "latest"}},
		{"enable.auto.commit", []string{"true", "false"}},
		{"isolation.level", []string{"read_committed"}},
	},
	Mirror: {
		{"sync.group.offsets.enabled", []string{"true", "false"}},
		{"emit.checkpoints.enabled", []string{"true", "false"}},
		{"east->west.enabled", []string{"true"}},
		{"west->east.enabled", []string{"true", "false"}},
		{"replication.policy.class", []string{
			"org.apache.kafka.connect.mirror.IdentityReplicationPolicy",
			"org.apache.kafka.connect.mirror.DefaultReplicationPolicy"}},
	},
}

// unreadable spellings name a setting, but hide its value.
var unreadable = []spelling{
	{line: "{name}=${SETTING}"},
	{line: "{name}: {{ .Values.setting }}"},
	{line: "{name}=<as in the wiki>"},
	{line: `props.put("{name}", settings.get());`},
	{line: `props.put("{name}", isProduction ? strict : "1");`},
	{line: `conf["{name}"] = "true" if strict else lax`},
	{line: `props.put("{name}", 2 + extra);`},
	{line: "The value of `{name}` comes from our vault."},
	{line: "Значение «{name}» задаёт другая команда."},
	{head: "env:\n", line: "  - name: {name}\n    valueFrom: {configMapKeyRef: {key: a}}"},
}

func pick[T any](r *rand.Rand, list []T) T { return list[r.IntN(len(list))] }

func randomSetup(r *rand.Rand, kind Kind) (settings []setting) {
	for i, c := range setupChoices[kind] {
		if i == 0 || r.IntN(len(setupChoices[kind])) < 3 {
			settings = append(settings, setting{name: c.name, value: pick(r, c.values)})
		}
	}
	r.Shuffle(len(settings), func(i, j int) { settings[i], settings[j] = settings[j], settings[i] })
	return settings
}

// scrambled writes runs of settings in different spellings, and reports whether it hid a value.
func scrambled(r *rand.Rand, settings []setting) (text string, hides bool) {
	for len(settings) > 0 {
		s, length := pick(r, spellings), 1+r.IntN(len(settings))
		if r.IntN(6) == 0 {
			s, length, hides = pick(r, unreadable), 1, true
		}
		run := settings[:length]
		isFlow := func(one setting) bool { return strings.Contains(one.name, "->") }
		if strings.Contains(s.line, "{NAME}") && slices.ContainsFunc(run, isFlow) {
			s = cleanFile // no constant or variable has an arrow
		}
		around := surroundings[pick(r, []string{"alone", "alone", "question", "fence"})]
		text += strings.Replace(around, "%s", s.write(run...), 1) + "\n"
		settings = settings[length:]
	}
	if r.IntN(4) == 0 {
		text = "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n")
	}
	return text, hides || strings.Contains(text, ":-1}") // a shell reads that default as 1
}

// verdict is a headline and the calm statements under it. It is empty if the reader is offered no
// answer of the kind.
type verdict struct {
	headline string
	calm     []string
	// asks is set if the answer names a setting as unread.
	asks bool
}

func verdictOf(t *testing.T, kind Kind, text string) verdict {
	var b Box
	if b.Paste(text) != nil {
		return verdict{}
	}
	if _, found := b.found[kind]; !found {
		return verdict{}
	}
	b.kind = kind
	if kind == Topic { // guarantees hold at any rate, and this one is the quickest to simulate
		require.NoError(t, b.Set("messages", "0"))
	}
	require.NoError(t, b.TakeAs(kind), text)
	a := b.setup.Answer(amount.EN)
	v := verdict{headline: a.Headline, asks: len(b.setup.Unread()) > 0}
	for _, p := range a.Parts {
		if p.Tone != form.Bad && kind != Mirror { // a mirror's parts all tell of some harm
			v.calm = append(v.calm, p.Title+": "+p.Value)
		}
	}
	return v
}

// warnings are the headlines that promise nothing, or that say the worst of their kind.
var warnings = []string{"The answer needs", "does not start", "rejects these", "back and forth",
	"lose, duplicate and reorder", "enough replicas in sync"}

// isNoSafer reports whether a headline says at least the harm of the true one.
func isNoSafer(headline, truth string) bool {
	has := func(words string) bool { return strings.Contains(headline, words) }
	if strings.Contains(truth, "does not start") && has("This producer can") {
		return true // one that does not start harms no record
	}
	return headline == truth || headline == "" || slices.ContainsFunc(warnings, has)
}

// RAPID_SEED chooses other setups.
func TestNoSpellingGetsASaferVerdictThanACleanFile(t *testing.T) {
	const setups = 500
	seed, _ := strconv.ParseUint(os.Getenv("RAPID_SEED"), 10, 64)
	r := rand.New(rand.NewPCG(seed, 1))
	same := 0
	for range setups {
		kind := pick(r, []Kind{Producer, Producer, Producer, Producer, Mirror, Mirror, Topic,
			Replication, Consumer})
		settings := randomSetup(r, kind)
		text, hides := scrambled(r, settings)
		truth, got := verdictOf(t, kind, cleanFile.write(settings...)), verdictOf(t, kind, text)
		require.NotEmpty(t, truth.headline, settings)
		if !hides && !got.asks {
			require.Equal(t, truth, got, text)
		}
		require.True(t, isNoSafer(got.headline, truth.headline), "%q in place of %q:\n%s",
			got.headline, truth.headline, text)
		require.Subset(t, truth.calm, got.calm, text)
		if got.headline == truth.headline {
			same++
		}
	}
	t.Log("the same headline:", same)
	require.Greater(t, same, setups/2, "withholding everything is no answer")
}
