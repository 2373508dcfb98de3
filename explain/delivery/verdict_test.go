package delivery

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/producer"
	"highwater/explain/forecast"
	"highwater/text/amount"
)

const (
	plain = "enable.idempotence=false "
	java2 = "client=Java-2.1-2.8 "
	java1 = "client=Java-1.0-2.0 "
)

func verdictOf(t *testing.T, settings string, kind Kind) Verdict {
	verdicts := settingsOf(t, settings).Answer().Verdicts
	return verdicts[slices.IndexFunc(verdicts, func(v Verdict) bool { return v.Kind == kind })]
}

func TestEachVerdictNamesItsSettingItsCureAndItsScene(t *testing.T) {
	for _, c := range []struct {
		settings             string
		kind                 Kind
		decides, cure, scene string
	}{
		{"acks=0 replication.factor=1", Loss, Acks, "acks", "loss"},
		{"acks=1", Loss, Acks, "acks", "loss"},
		{"replication.factor=1 min.insync.replicas=1", Loss, Replicas, "replicas", ""},
		{"min.insync.replicas=1", Loss, MinISR, "min-isr", ""},
		{"unclean.leader.election.enable=true", Loss, Unclean, "clean", ""},
		{"", Duplicate, Idempotence, "", "duplicate"},
		{"acks=0 retries=0", Duplicate, Acks, "", "duplicate"},
		{"retries=0", Duplicate, Retries, "", "duplicate"},
		{plain, Duplicate, Idempotence, "idempotence", "duplicate"},
		{"retries=0", Reorder, Idempotence, "idempotence", "late"},
		{plain + "flight=1", Reorder, InFlight, "", "late"},
		{plain + "flight=2", Reorder, InFlight, "order", "reorder"},
		{"acks=0", Outage, Acks, "", "outage"},
		{"retries=0", Outage, Retries, "retries", "outage"},
		{"retries=3", Outage, Retries, "retries", "outage"},
		{"transactional=true", Outage, TransactionTimeout, "transaction", "outage"},
		{"", Unreachable, MaxBlock, "block", ""},
		{"max.block.ms=2min", Unreachable, DeliveryTimeout, "", ""},
		{"client=Java-3.0-3.6 metadata.recovery.strategy=rebootstrap", Unreachable, DeliveryTimeout,
			"", ""},
	} {
		v, cure := verdictOf(t, c.settings, c.kind), forecast.Text{}
		if c.cure != "" {
			cure = forecast.Say("delivery.cure." + c.cure)
		}
		assert.Equal(t, []any{c.decides, cure, c.scene}, []any{v.Decides, v.Cure, v.Scene.Stop}, c)
		assert.Equal(t, c.kind == Duplicate && c.settings == "", v.HasExceptions, c)
	}
}

// An outage is the deadline, less linger.ms, both longest pauses and a second for the last attempt.
func TestWhatLimitsAnOutage(t *testing.T) {
	const fixed = "linger.ms=0 retry.backoff.ms=1s request.timeout.ms=1s delivery.timeout.ms="
	for _, c := range []struct {
		settings, decides string
		survives          int64
	}{
		{fixed + "2s", DeliveryTimeout, 0},
		{fixed + "3999", DeliveryTimeout, 999},
		{fixed + "4099", DeliveryTimeout, 1000},
		{fixed + "13999", DeliveryTimeout, 10_000},
		{fixed + "11min", DeliveryTimeout, 10 * minute},
		{fixed + "11h", DeliveryTimeout, 10 * 60 * minute},
		{fixed + "8s retries=5", DeliveryTimeout, 5000},
		{fixed + "8s retries=4", Retries, 4000},
		{fixed + "1min retries=40", Retries, 40_000},
		{java1 + "retries=1000", RequestTimeout, 27_000},
		{"transactional=true transaction.timeout.ms=2min", DeliveryTimeout, 116_000},
		{"transactional=true transaction.timeout.ms=15min", DeliveryTimeout, 116_000},
		{"transaction.timeout.ms=1h transaction.max.timeout.ms=1s", DeliveryTimeout, 116_000},
		{"buffer.memory=16384", DeliveryTimeout, 116_000},
	} {
		assert.Equal(t, c.decides, verdictOf(t, c.settings, Outage).Decides, c)
		assert.Equal(t, c.survives, settingsOf(t, c.settings).Answer().Survives, c)
	}
}

func TestTheHeadlineAndTheFieldsOnWhichItRests(t *testing.T) {
	const own, withTopic, all = 4, 7, 4 + len(fields)
	for _, c := range []struct {
		settings, headline string
		main               Kind
		deciding           int
	}{
		{"max.block.ms=1h", "safe", Outage, all},
		{"", "safe-two-times", Outage, all},
		{"max.block.ms=0", "safe-if-reachable", Outage, all},
		{"retries=3", "few-retries", Outage, all},
		{"retries=3 max.block.ms=0", "few-retries", Outage, all},
		{"retries=0", "fragile", Outage, all},
		{"acks=0", "loss", Loss, own},
		{"acks=1", "loss-duplicate-reorder", Loss, own},
		{plain, "duplicate-reorder", Duplicate, withTopic},
	} {
		s := settingsOf(t, c.settings)
		a := s.Answer()
		assert.Equal(t, forecast.Say("delivery.headline."+c.headline, "time", a.Survives,
			"unreachable", a.SurvivesUnreachable), a.Headline, c)
		assert.Equal(t, c.main, a.Main.Kind, c)
		assert.Len(t, s.Deciding(), c.deciding, c)
	}
	assert.Len(t, settingsOf(t, "client=Sarama").Deciding(), own)
}

func TestWhatAnAnswerSays(t *testing.T) {
	for _, c := range []struct {
		key           string
		with, without string
	}{
		{"idempotence-on", "enable.idempotence=true", ""},
		{"idempotence-off", plain, "acks=1"},
		{"assumes.min-isr", "", "min.insync.replicas=2"},
		{"assumes.known", "", plain},
		{"assumes.committed", "transactional=true", ""},
		{"assumes.old", java1, java2},
		{"no-outage", "retries=0", ""},
		{"unknown-client", "client=other", "client=Sarama"},
		{"no-room", "buffer.memory=0 batch.size=0", "buffer.memory=1 batch.size=0"},
	} {
		text := forecast.Say("delivery." + c.key).EN
		assert.Contains(t, fmt.Sprint(settingsOf(t, c.with).Answer()), text, c)
		assert.NotContains(t, fmt.Sprint(settingsOf(t, c.without).Answer()), text, c)
	}
	for settings, guesses := range map[string]int{"": 3, "min.insync.replicas=2": 2,
		"replication.factor=2": 2, "replication.factor=1": 0} {
		conditions := settingsOf(t, settings).Answer().Conditions
		assert.Equal(t, guesses, strings.Count(conditions.EN, "="), settings)
		assert.Equal(t, guesses == 0, conditions == forecast.Say("delivery.conditions"), settings)
	}
	for block, key := range map[int64]string{365 * 24 * 60 * minute: "buffer",
		1e11: "buffer-blocks"} {
		a := settingsOf(t, fmt.Sprint("buffer.memory=1160000 max.block.ms=", block)).Answer()
		assert.Equal(t, forecast.Say("delivery."+key, "rate", int64(10_000), "block", block,
			"time", int64(116_000)),
			a.Buffer)
	}
}

func TestEachReleaseHasItsFieldsAndDefaults(t *testing.T) {
	for _, c := range []struct{ settings, field, want string }{ // "" if the client lacks it
		{"", Linger, "5"}, {"client=Java-3.7-3.9", Linger, "0"},
		{"client=Java-3.7-3.9", BackoffMax, "1000"}, {"client=Java-3.0-3.6", BackoffMax, ""},
		{"client=Java-3.7-3.9", Recovery, "none"}, {"client=Java-3.0-3.6", Recovery, ""},
		{java2, DeliveryTimeout, "120000"}, {java1, DeliveryTimeout, ""},
		{java2, Acks, "1"}, {java2 + "transactional=true", Acks, "all"}, {"acks=-1", Acks, "all"},
		{"client=Java-3.0-3.6 flight=5", Idempotence, "true"},
		{"", TransactionTimeout, ""}, {"", TransactionMax, ""},
		{"transactional=true", TransactionMax, "900000"},
		{"client=Sarama", Acks, ""}, {"client=Sarama acks=1", Acks, "1"},
		{"acks=1 acks=", Acks, "all"},
	} {
		s, f := settingsOf(t, c.settings), fields[index(c.field)]
		if assert.Equal(t, c.want != "", s.Matters(f), c) && c.want != "" {
			assert.Equal(t, f.Words(c.want, amount.EN), s.Words(f, amount.EN), c)
		}
	}
	for _, refused := range []string{"flight=6",
		"client=Java-3.7-3.9 flight=6 enable.idempotence=true"} {
		assert.Empty(t, settingsOf(t, refused).Answer().Verdicts, refused)
	}
	assert.EqualValues(t, 27_000, settingsOf(t, java1+"retries=1000 delivery.timeout.ms=1h").
		Answer().Survives, "a setting that the client lacks is ignored")
}

func TestASceneStaysWithinItsLesson(t *testing.T) {
	for settings, want := range map[string]string{
		// Three pauses take 700 ms, and 130 take 127.5 s. An attempt adds 10 ms.
		"retries=3":              `{spare 90000} {outage 1000}\] \[\]`,
		"":                       `{outage 121000}\]`,
		"acks=1 retries=3":       `{outage 121000}\]`,
		"delivery.timeout.ms=1h": `{outage 129000}\]`,
		"request.timeout.ms=1":   `{request 200}.*\[request.timeout.ms\]`,
		"retry.backoff.ms=1min " +
			long: `{backoff 30000} {ceiling 30000}.*{outage 600000}\] \[retry`,
		short + "1200":        `{outage 2000}\]`,
		short + "1199":        `{election true}`,
		short + "1199 acks=0": `{outage 2000}\]`,
	} {
		assert.Regexp(t, want, fmt.Sprint(verdictOf(t, settings, Outage).Scene), settings)
	}
}

const (
	long  = "retry.backoff.max.ms=1min delivery.timeout.ms=1h"
	short = "retry.backoff.ms=1s request.timeout.ms=1s delivery.timeout.ms="
)

func TestWhichValuesAreRefused(t *testing.T) {
	for _, e := range []forecast.Entry{{Name: Acks, Text: "2"}, {Name: InFlight, Text: "0"},
		{Name: Retries, Text: "-1"}, {Name: Linger, Text: "60.000"}, {Name: "ack", Text: "1"}} {
		_, err := Settings{}.With([]forecast.Entry{e})
		assert.Error(t, err, e)
	}
	for pair, want := range map[[2]string]bool{{Acks, "ALL"}: true, {Compression, "Zstd"}: true,
		{Acks, "all"}: false, {Acks, "SOME"}: false, {Idempotence, "TRUE"}: false} {
		assert.Equal(t, want, RefusesCase(pair[0], pair[1]), pair)
	}
}

func TestASimulatedProducerIsGivenWhatDiffersFromTheDefaults(t *testing.T) {
	c := producer.DefaultConfig()
	assert.Empty(t, Of(c).Entries())
	c.Retries, c.TransactionalID = 3, "x"
	assert.Equal(t, settingsOf(t, "retries=3 transactional=true"), Of(c))
}
