package main

import (
	"io/fs"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/app"
)

// BenchmarkMachineMemory leaves the largest machine running in both worlds, under the collector of
// a page's figures. It reports the WebAssembly memory, which never shrinks. Run it in Node:
//
//	GOOS=js GOARCH=wasm go test -tags svgonly -run '^$' -bench Memory -benchtime 1x \
//		-exec "$(go env GOROOT)/lib/wasm/go_js_wasm_exec" ./cmd/wasm
func BenchmarkMachineMemory(b *testing.B) {
	const name, tick, ticksPerMinute = "machine-two-sites", 100 * time.Millisecond, 75
	paceCollector()
	text, err := fs.ReadFile(assets.Lessons(), name+".lesson")
	require.NoError(b, err)
	s, err := app.New(app.Options{Lessons: []app.Source{{Name: name, Text: string(text)}},
		Texts: assets.Texts, Chrome: app.Canvas, UI: "bare"})
	require.NoError(b, err)
	for _, command := range []string{"machine world=2", "speed 8"} {
		require.NoError(b, s.Do(command))
	}
	play := func(minutes int, unit string) {
		for range minutes {
			require.False(b, s.Idle(), s.FigureReport().Caption)
			for range ticksPerMinute {
				s.Tick(tick)
				runtime.Gosched() // as between two calls from the page
			}
			s.Frame(720, 600)
		}
		var stats runtime.MemStats
		runtime.ReadMemStats(&stats)
		b.ReportMetric(float64(stats.Sys>>20), unit)
	}
	play(30, "MiB/30min")
	play(90, "MiB/2h")
}
