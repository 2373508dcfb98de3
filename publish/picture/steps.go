package picture

import (
	"fmt"
	"io"
	"time"

	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/paint/soft"
)

// writeStepsGIF presses "Next step" to the end, and rests on each step while its headline is read.
func writeStepsGIF(w io.Writer, s *app.Session, o Options) error {
	const hundredth = 10 * time.Millisecond
	if err := s.Do("steps to=0"); err != nil {
		return err
	}
	return soft.Animation(w, coloursOf(s), o.Scale, func(n int) (*draw.Frame, int, error) {
		if n >= o.frameLimit() {
			return nil, 0, fmt.Errorf("the GIF needs more than %d frames, the limit at this "+
				"size; choose fewer steps or a smaller size", n)
		}
		if n > 0 && s.Idle() {
			if turn := s.Status().Turn; turn.At == turn.Last {
				return nil, 0, nil
			}
			if err := s.Do("steps next"); err != nil {
				return nil, 0, err
			}
		}
		s.Tick(coarseFrameDelay * hundredth)
		turn, delay := s.Status().Turn, coarseFrameDelay
		if s.Idle() {
			delay = hold(0, turn.Rows[len(turn.Rows)-1].Label).delay
		}
		return o.frame(s), delay, o.report(turn.At, turn.Last+1)
	})
}
