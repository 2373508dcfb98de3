package app

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// eachMachineAge runs a benchmark on each machine when it is new, and after many random moves.
func eachMachineAge(b *testing.B, run func(*testing.B, *Session)) {
	for _, name := range machineNames(b) {
		for _, moves := range []int{1, 500} {
			b.Run(fmt.Sprintf("%s/after-%d-moves", name, moves), func(b *testing.B) {
				s := openMachine(b, name)
				newRestlessReader(b, s, 1).play(moves, 0)
				perform(b, s, "1s")
				b.ReportAllocs()
				run(b, s)
			})
		}
	}
}

// BenchmarkMachinePress makes a move, always at the same moment, and draws the frame after it.
func BenchmarkMachinePress(b *testing.B) {
	eachMachineAge(b, func(b *testing.B, s *Session) {
		move := usefulMoves(s, offeredMoves(s, phoneFigure))[0].Line
		playhead, progress := s.playhead, s.progress
		for b.Loop() {
			s.playhead, s.progress = playhead, progress
			require.NoError(b, s.Do(move))
			offeredMoves(s, phoneFigure)
		}
	})
}

// BenchmarkMachineFrame runs the clock for one frame of an animation, and reports it to a page.
func BenchmarkMachineFrame(b *testing.B) {
	eachMachineAge(b, func(b *testing.B, s *Session) {
		for b.Loop() {
			s.Tick(16 * time.Millisecond)
			offeredMoves(s, phoneFigure)
		}
	})
}
