package forecast

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/text/amount"
)

var plain = strings.NewReplacer(amount.NBSP, " ", amount.Thin, " ").Replace

func TestValuesAsPeopleWriteThem(t *testing.T) {
	for _, c := range []struct{ name, typed, shown string }{
		{Rate, "5 MB/s", "5 MB/s"},
		{Rate, "10 GB/day", "10 GB/day"},
		{Rate, "1 KiB per hour", "1 KiB/h"},
		{Rate, "20 МБ/ч", "20 MB/h"},
		{Rate, "1 ГБ в сутки", "1 GB/day"},
		{Rate, "1 kB every 10 min", "6 kB/h"},
		{Rate, "0", "0"},
		{Rate, "100 Mbit/s", "12.5 MB/s"},
		{Messages, "200", "200 msg/s"},
		{Messages, "0,5", "30 msg/min"},
		{Messages, "1.5k msg/s", "1500 msg/s"},
		{Messages, "7 сообщений в час", "7 msg/h"},
		{RetentionMs, "86400000 # 1 day", "24 h"},
		{RetentionBytes, "_2_000_000", "2 MB"},
		{CleanupPolicy, "CLEANUP_POLICY_COMPACT", "compact"},
		{RetentionMs, "345600000", "4 d"},
		{RetentionMs, "-1", "unlimited"},
		{MaxLag, "9223372036854775807", "unlimited"},
		{SegmentBytes, "512 MiB", "512 MiB"},
		{DirtyRatio, "0,25", "0.25"},
		{DirtyRatio, "1 %", "0.01"},
		{CleanupPolicy, "[delete, compact]", "compact,delete"},
		{OffsetsRetention, "1440", "24 h"},
		{OffsetsRetention, "30 days", "30 d"},
	} {
		var topic Topic
		require.NoError(t, topic.Set(c.name, c.typed))
		require.Equal(t, c.shown, plain(topic.Words(c.name, amount.EN)), c.typed)
	}
}

func TestBadValuesNameTheRange(t *testing.T) {
	for _, c := range []struct{ name, typed, en, ru string }{
		{Rate, "5 MB", "such as 5 MB/s, from 0 to 10 GB/s", "до 10 ГБ/с"},
		{Rate, "5 MB/0s", "such as", "например"},
		{Rate, "-5 MB/s", "such as", "например"},
		{Rate, "9000 PB/ms", "such as", "например"},
		{Messages, "5 MB/s", "such as 200", "например 200"},
		{DeleteRetention, "none", "from 0", "от 0"},
		{RetentionMs, "-2", "from 0 to 36 500 d, or -1", "или -1"},
		{SegmentBytes, "2 GiB", "to 2 147 483 647 B", "от 14 Б"},
		{DirtyRatio, "1.5", "from 0 to 1", "от 0 до 1"},
		{CleanupPolicy, "", "delete, compact or", "или compact,delete"},
		{"retention", "1", "unknown setting", "неизвестная настройка"},
	} {
		var topic Topic
		var refused *Error
		require.ErrorAs(t, topic.Set(c.name, c.typed), &refused, c.typed)
		require.Contains(t, plain(refused.Text.EN), c.en)
		require.Contains(t, plain(refused.Text.RU), c.ru)
		require.Zero(t, topic)
	}
}

func TestAnAmbiguousValueKeepsItsMeaningAndOffersTheOther(t *testing.T) {
	for _, c := range []struct{ name, typed, taken, other string }{
		{Rate, "1/s", "1 B/s", "1 msg/s"},
		{Rate, "10k/s", "10 KiB/s", "10 000 msg/s"},
		{Rate, "100 Mb/s", "100 MB/s", "12.5 MB/s"},
		{RetentionMs, "60.000", "60 ms", "1 min"},
		{RetentionMs, "6M", "6 min", "180 d"},
		{RetentionMs, "6m", "6 min", ""},
		{DirtyRatio, "1.000", "1", ""},
	} {
		var topic Topic
		require.NoError(t, topic.Set(c.name, c.typed))
		require.Equal(t, c.taken, plain(topic.Words(c.name, amount.EN)))
		ambiguity, _ := Entry{Name: c.name, Text: c.typed}.Ambiguity()
		require.Equal(t, c.other, plain(ambiguity.Readings[1].EN), c.typed)
		_, again := Entries(topic.String())[0].Ambiguity()
		require.False(t, again, topic.String())
	}
}

// Published links depend on this spelling and on these defaults.
func TestLinksKeepTheirMeaning(t *testing.T) {
	const link = "cleanup.policy:compact_delete,rate:5000000/s,retention.ms:4d," +
		"min.cleanable.dirty.ratio:0.1"
	topic, err := Parse(link)
	require.NoError(t, err)
	require.Equal(t, link, topic.String())

	defaults, err := Parse("cleanup.policy:delete,retention.ms:7d,retention.bytes:-1," +
		"segment.ms:7d,segment.bytes:1073741824,delete.retention.ms:1d,live:100000000," +
		"min.cleanable.dirty.ratio:0.5,min.compaction.lag.ms:0,max.compaction.lag.ms:-1," +
		"record:1000,file.delete.delay.ms:1m,log.retention.check.interval.ms:5m," +
		"log.cleaner.backoff.ms:15s,offsets.retention.minutes:10080")
	require.NoError(t, err)
	require.Zero(t, defaults)
}
