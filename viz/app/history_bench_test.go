package app

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

const replicatedTopic = "cluster brokers=3\ntopic t replicas=3"

func longHistory(setUp string, records int) string {
	return fmt.Sprintf("%s\nproducer p\nproduce p t count=%d every=1s", setUp, records)
}

// BenchmarkLongHistory measures from the text to the table of fates and its picture.
func BenchmarkLongHistory(b *testing.B) {
	for _, c := range []struct{ name, setUp, ending string }{
		{"plain", replicatedTopic, ""},
		{"consumer", replicatedTopic + "\nconsumer c t group=g auto.offset.reset=earliest", ""},
		{"compacted", replicatedTopic + " cleanup.policy=compact segment.ms=60000", " key=k"},
		{"mirrored", replicatedTopic + "\ncluster\nmirrormaker mm from=1 on=2 topics=(t)", ""},
	} {
		for _, records := range []int{1000, 10000} {
			b.Run(fmt.Sprint(c.name, "/", records), func(b *testing.B) {
				for b.Loop() {
					s := open(b, Options{Lang: "en", Chrome: Canvas})
					require.NoError(b, s.OpenLesson(Source{Name: "history",
						Text: longHistory(c.setUp, records) + c.ending}))
					s.steps.Finish()
					s.Frame(1000, 500)
					s.Status()
				}
			})
		}
	}
}
