package layers_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// twoStops is a scene with some parts. Its commands lead to the stops "one" and "two".
func twoStops(parts, first, second string) string {
	lines := strings.NewReplacer("; ", "\n")
	return fmt.Sprintf("lesson id=pair screen=replicas\nen: T\n\nscene both\nen: S\n\n%s\n\n"+
		"say at=one subject=all show=(%s) why=none\nen: One.\n\n%s\n\n"+
		"say at=two why=none\nen: Two.\n",
		lines.Replace(first), parts, lines.Replace(second))
}

func written(f *draw.Frame) string {
	var texts []string
	for _, op := range f.Ops {
		texts = append(texts, strings.Fields(op.Text)...)
	}
	return strings.Join(texts, " ")
}

func TestThePictureIsTrueOfEachLog(t *testing.T) {
	const write = "; producer shop; produce shop orders partition=0 key=a value=1"
	for _, c := range []struct{ name, parts, first, second, at, has, lacks string }{
		{name: "a topic that is deleted later", parts: "partition-names", at: "one",
			first:  "cluster; topic orders; topic pay" + write,
			second: "delete-topic orders; wait 1s", has: "orders-0 a 1"},
		{name: "a replica between two stops only", parts: "partition-names, fetches", at: "two",
			first: "cluster brokers=3; topic orders assignment=(b1:b2, b2:b3)" + write,
			second: "reassign orders partition=0 replicas=(b3); wait 2s; " +
				"produce shop orders partition=0 key=b value=1; " +
				"reassign orders partition=0 replicas=(b1, b2); wait 2s", has: "b 1"},
		{name: "a follower outside one ISR", parts: "partition-names", at: "two",
			first:  "cluster brokers=3; topic orders assignment=(b1:b2, b3:b2)" + write,
			second: "cut b2 b1; produce shop orders partition=0 key=b value=1; wait 1m",
			has:    "not in ISR orders-0", lacks: "not in ISR orders-1"},
		{name: "each topic has its own configs", parts: "partition-names, configs", at: "one",
			first:  "cluster; topic orders; topic pay cleanup.policy=compact" + write,
			second: "wait 1s", has: "Topic orders Topic pay cleanup.policy=compact"},
		{name: "partitions that are left out", parts: "partition-names", at: "one",
			first:  "cluster; topic orders partitions=14" + write,
			second: "wait 1s", has: "2 more partitions are not shown."},
		{name: "brokers that have rolled otherwise", parts: "segments", at: "two",
			first: "cluster brokers=3; topic orders replicas=3" + write,
			second: "configure b3 log.roll.ms=10000; wait 11s; " +
				"produce shop orders key=c value=1; wait 1s",
			has: "Brokers 1, 2", lacks: "Brokers 1, 2, 3"},
	} {
		t.Run(c.name, func(t *testing.T) {
			const width = 400
			s := open(t, twoStops(c.parts, c.first, c.second), "lang=en")
			require.NoError(t, s.Do("seek stop=two"))
			height, end := s.FigureHeight(width), s.Beat()
			for i := range 60 { // nothing on the way panics
				require.NoError(t, s.Do(fmt.Sprint("seek beat=", end*float64(i)/60)))
				s.Frame(width, height)
			}
			require.NoError(t, s.Do("seek stop="+c.at))
			f := s.Frame(width, height)
			assert.Empty(t, draw.Check(f))
			assert.Contains(t, written(f), c.has)
			if c.lacks != "" {
				assert.NotContains(t, written(f), c.lacks)
			}
		})
	}
}
