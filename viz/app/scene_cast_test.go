package app

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/assets"
)

// growingStory has a stop after each command, so that most stops lack a part of the scene's cast.
func growingStory(screen, picture string) string {
	text := "lesson id=x screen=" + screen + "\nen: X\n\n" +
		"param n is=1 values=(1, 2)\nen: Partitions\n\nscene all control=n\n"
	for i, command := range []string{
		"cluster brokers=3",
		"topic orders partitions=$n replicas=$n",
		"producer shop",
		"produce shop orders records=(alice=1, bob=2, carol=3, dave=4)",
		"topic bills replicas=3 cleanup.policy=compact",
		"produce shop bills records=(alice=5)",
		"consumer stats orders group=g auto.offset.reset=earliest\nwait 10s",
		"delete-topic orders\nwait 1s",
		"kill b1\nkill b2\nkill b3\nwait 20s",
	} {
		text += fmt.Sprintf("%s\n\nsay at=s%d %s\nen: Text.\n\n", command, i, picture)
	}
	return text
}

func TestEveryScreenDrawsASceneWhoseCastComesAndGoes(t *testing.T) {
	const frames = 20
	for _, screen := range []string{"stage", "calendar", "checklist", "index", "producer",
		"replicas", "mirror", "settings", "start", "cluster"} {
		for _, picture := range []string{"", "subject=(key:alice)"} {
			t.Run(screen+" "+picture, func(t *testing.T) {
				s, err := New(Options{Texts: assets.Texts, Chrome: Canvas, Motion: "full",
					Lessons: []Source{{Name: "x", Text: growingStory(screen, picture)}}})
				require.NoError(t, err)
				for _, partitions := range []string{"1", "2"} {
					do(t, s, "set n="+partitions)
					end := s.run().StopBeat(len(s.run().Stops) - 1)
					for i := range frames + 1 {
						s.rest(end * float32(i) / frames)
						size := stageSizes[i%len(stageSizes)]
						require.NotPanics(t, func() { stageFrame(s, size) }, "frame %d", i)
					}
				}
			})
		}
	}
}
