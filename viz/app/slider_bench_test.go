package app

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// BenchmarkDrag takes the handle of each scene through 20 values, as a page does.
func BenchmarkDrag(b *testing.B) {
	const moves, width = 20, 720
	for _, l := range allLessons(b, open(b, Options{})) {
		s := open(b, Options{Chrome: Canvas, Lang: "en", Start: l.ID})
		for _, scene := range s.run().SceneNames() {
			require.NoError(b, s.OpenLink("#ui=bare&lesson="+l.ID+"&scene="+scene))
			if p := s.figure.Controlled(s.run().Lesson); p == nil || p.Range.Unit == "" {
				continue
			}
			offeredMoves(s, width)
			if s.output.handle == nil || s.output.handle.Form != "" {
				continue
			}
			b.Run(l.ID+"/"+scene, func(b *testing.B) {
				for b.Loop() {
					for i := range moves {
						perform(b, s, fmt.Sprintf("slide share=%.3f; end", (float64(i)+0.5)/moves))
						offeredMoves(s, width)
					}
				}
				b.ReportMetric(b.Elapsed().Seconds()*1e3/float64(b.N*moves), "ms/value")
			})
		}
	}
}
