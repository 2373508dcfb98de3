package lesson

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim/proofread"
)

func errorsOfHistory(text string) (list []*Error) {
	l, err := LoadHistory("h", []byte(text))
	if err == nil {
		_, err = l.Play("", nil)
	}
	first, ok := errors.AsType[*Error](err)
	if !ok {
		return nil
	}
	joined, ok := first.Err.(interface{ Unwrap() []error })
	if !ok {
		return []*Error{first}
	}
	list = []*Error{{Line: first.Line, Err: joined.Unwrap()[0]}}
	for _, err := range joined.Unwrap()[1:] {
		list = append(list, err.(*Error))
	}
	return list
}

func TestPastedPropertiesAreOfferedAsALineForTheirOwner(t *testing.T) {
	const start = "cluster brokers=3\ntopic payments\n"
	for name, c := range map[string]struct{ typed, want string }{
		"a new producer": {
			typed: start + "bootstrap.servers=kafka:9092\n\n# Durability\nacks = 1\n" +
				"sasl.jaas.config=Plain required \\\n  password=\"hunter2\";\n" +
				"linger.ms: 5\nwait 1s",
			want: start + "producer app acks=1 linger.ms=5\nwait 1s"},
		"a new consumer": {typed: start + "group.id=billing\nauto.offset.reset=earliest",
			want: start + "consumer reader payments group=billing auto.offset.reset=earliest"},
		"the producer above": {
			typed: start + "producer shop acks=0\nacks=1\nmagic=1\nsession.timeout.ms=45000",
			want:  start + "producer shop acks=1\n# acks"},
		"the topic and the cluster below": {
			typed: "cleanup.policy=compact,delete\nsegment.ms=1000\nlog.retention.hours=2\n" + start,
			want: "# cleanup.policy, segment.ms, log.retention.hours\n" +
				"cluster brokers=3 log.retention.hours=2\n" +
				"topic payments cleanup.policy=(compact,delete) segment.ms=1000\n"},
		"nothing to move": {typed: start + "security.protocol=SSL",
			want: start + "# security.protocol …"},
		"nothing else": {typed: "acks=1\nretries=3",
			want: "cluster brokers=3\nproducer app acks=1 retries=3"},
	} {
		lines := strings.Split(c.typed, "\n")
		for _, e := range slices.Backward(errorsOfHistory(c.typed)) {
			remark, ok := e.Err.(*proofread.Remark)
			require.True(t, ok, name)
			require.NotEmpty(t, remark.Offer, "%s: %v", name, e)
			lines = slices.Replace(lines, e.Line-1, e.Line+remark.More, remark.Offer...)
		}
		assert.Equal(t, c.want, strings.Join(lines, "\n"), name)
		assert.Empty(t, errorsOfHistory(c.want), name)
	}
}

func TestAnErrorDoesNotQuoteALineThatMayBeASecret(t *testing.T) {
	for _, line := range []string{"hunter2", "magic=hunter2", "wait 1s hunter2"} {
		list := errorsOfHistory("cluster brokers=1\n" + line)
		require.Len(t, list, 1)
		assert.Equal(t, 2, list[0].Line)
		assert.NotContains(t, list[0].Error(), "hunter2")
	}
}
