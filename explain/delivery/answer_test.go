package delivery

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/forecast"
	"highwater/text/amount"
)

func settingsOf(t *testing.T, text string) Settings {
	var entries []forecast.Entry
	for pair := range strings.FieldsSeq(strings.ReplaceAll(text, "flight", InFlight)) {
		name, value, _ := strings.Cut(pair, "=")
		entries = append(entries, forecast.Entry{Name: name, Text: value})
	}
	s, err := Settings{}.With(entries)
	require.NoError(t, err)
	return s
}

func TestVerdictsFollowTheClientsRules(t *testing.T) {
	for _, c := range []struct {
		settings                 string
		loss, duplicate, reorder Risk
		survives                 int64
		says                     string
	}{
		{"", Cannot, Cannot, Cannot, 116_000, "on only by default"},
		{"acks=1", Can, Can, Can, 116_000, "`acks=1` turns idempotence off"},
		{"acks=0", Can, Cannot, Rare, 0, "without any error"},
		{"retries=0", Cannot, Cannot, Rare, 0, "`retries=0` turns idempotence off"},
		{"retries=3", Cannot, Cannot, Cannot, 80 + 160 + 320, "use up the retries"},
		{"enable.idempotence=false flight=1", Cannot, Can, Rare, 116_000, "*duplicate* records"},
		{"request.timeout.ms=400s", Cannot, Cannot, Cannot, 397_000, "without loss"},
		{"transactional=true", Cannot, Cannot, Cannot, 56_000, "Idempotence is on:"},
		{"client=Java-3.7-3.9 flight=6", Cannot, Can, Can, 117_000, "connection=6` turns"},
		{"client=Java-3.0-3.6 retries=3 retry.backoff.ms=5s", Cannot, Cannot, Cannot, 15_000, "15"},
		{"client=Java-2.1-2.8", Can, Can, Can, 117_000, "off by default"},
		{"client=Java-2.1-2.8 enable.idempotence=true", Cannot, Cannot, Cannot, 117_000,
			"without loss"},
		{"min.insync.replicas=1", Can, Cannot, Cannot, 116_000, "can shrink to the leader"},
		{"replication.factor=1 min.insync.replicas=2", Can, Cannot, Cannot, 116_000, "one copy"},
		{"unclean.leader.election.enable=true", Can, Cannot, Cannot, 116_000, "lagging replica"},
		{"replication.factor=2 min.insync.replicas=2", Cannot, Cannot, Cannot, 116_000, "without"},
		{"client=Java-1.0-2.0", Can, Cannot, Rare, 0, "*lose* records"},
	} {
		a := settingsOf(t, c.settings).Answer()
		require.Len(t, a.Verdicts, 5, c.settings)
		assert.Equal(t, []Risk{c.loss, c.duplicate, c.reorder},
			[]Risk{a.Verdicts[0].Risk, a.Verdicts[1].Risk, a.Verdicts[2].Risk}, c.settings)
		assert.Equal(t, c.survives, a.Survives, c.settings)
		assert.Contains(t, a.Headline.EN+a.Explanation.EN, c.says, c.settings)
	}
}

func TestAProducerThatCannotWorkOrIsNotJavasHasNoVerdicts(t *testing.T) {
	for settings, says := range map[string]string{
		"enable.idempotence=true acks=1":               "Must set acks to all",
		"enable.idempotence=true retries=0":            "Must set retries to non-zero",
		"acks=1 flight=6":                              "at most 5",
		"delivery.timeout.ms=30000":                    "linger.ms + request.timeout.ms",
		"transactional=true acks=1":                    "without also enabling idempotence",
		"buffer.memory=1024":                           "Not even one batch",
		"transactional=true transaction.timeout.ms=1h": "refuses `initTransactions()`",
		"client=librdkafka":                            "differ in their defaults",
	} {
		a := settingsOf(t, settings).Answer()
		assert.Empty(t, a.Verdicts, settings)
		assert.Contains(t, a.Explanation.EN, says)
	}
}

// A real 4.2.0 producer with retries=3 delivered all after its only broker was away for 45 s.
func TestFewRetriesLimitOnlyRejectedWrites(t *testing.T) {
	for settings, survives := range map[string]int64{
		"retries=3": 56_000,
		"retries=3 metadata.recovery.strategy=none":    116_000,
		"retries=3 max.block.ms=1h transactional=true": 56_000,
		"retries=0": 0,
	} {
		a := settingsOf(t, settings).Answer()
		assert.Equal(t, survives, a.SurvivesUnreachable, settings)
		assert.Equal(t, "Survives rejected writes", a.Main.Title().In(amount.EN), settings)
	}
	assert.Equal(t, settingsOf(t, "").Answer().Buffer, settingsOf(t, "retries=3").Answer().Buffer)
}

func TestAnUnreachableClusterLeavesOnlyMaxBlockToAClientThatRebootstraps(t *testing.T) {
	for settings, survives := range map[string]int64{
		"":                                56_000,
		"delivery.timeout.ms=10min":       56_000,
		"max.block.ms=5s":                 1900,
		"max.block.ms=0":                  0,
		"max.block.ms=1h":                 116_000,
		"metadata.recovery.strategy=none": 116_000,
		"client=Java-3.7-3.9":             117_000,
		"client=Java-3.7-3.9 metadata.recovery.strategy=rebootstrap": 57_000,
	} {
		assert.Equal(t, survives, settingsOf(t, settings).Answer().SurvivesUnreachable, settings)
	}
}

func TestAFieldReadsItsOwnWordsAndQuotesNoRefusedText(t *testing.T) {
	s := settingsOf(t, "max.block.ms=9223372036854775807 delivery.timeout.ms=2147483647")
	for _, f := range Fields() {
		for _, lang := range []amount.Lang{amount.EN, amount.RU} {
			again, err := s.With([]forecast.Entry{{Name: f.Name, Text: s.Words(f, lang)}})
			require.NoError(t, err)
			assert.Equal(t, s.Answer().Verdicts, again.Answer().Verdicts, f.Name)
		}
		_, err := s.With([]forecast.Entry{{Name: f.Name, Text: "secret"}})
		require.ErrorContains(t, err, f.Title().EN)
		assert.NotContains(t, err.Error(), "secret")
	}
}
