package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// sceneInMotion passes on the frames of a scene's way into a stop, in a laptop's or a phone's
// width.
func sceneInMotion(t *testing.T, lesson, scene, stop string, width float32,
	look func(*draw.Frame)) {
	s := open(t, Options{Start: lesson, Lang: "en", Motion: "full"})
	require.NoError(t, s.OpenLink("#lesson="+lesson+"&ui=bare&lang=en&scene="+scene))
	r := s.run()
	i := r.FindStop(stop)
	for beat := r.StopBeat(i - 1); beat < r.StopBeat(i); beat += 0.04 {
		s.rest(beat)
		look(s.Frame(width, s.FigureHeight(width)))
	}
}

func textsIn(f *draw.Frame, text string) (boxes []draw.Box) {
	for _, op := range f.Ops {
		if op.Kind == draw.KindText && strings.HasPrefix(op.Text, text) {
			boxes = append(boxes, op.Box())
		}
	}
	return boxes
}

func TestAFollowerAsksBeforeItGetsARecordAndAgainBeforeTheHighWatermarkMoves(t *testing.T) {
	for _, width := range []float32{720, 360} {
		var seen []string
		var flag float32
		sceneInMotion(t, "high-watermark", "slow-follower", "released", width, func(f *draw.Frame) {
			x := textsIn(f, "high watermark")[0].X
			now := []struct {
				name   string
				isSeen bool
			}{{"Fetch from 1", textsIn(f, "offset 1") != nil},
				{"copy", len(textsIn(f, "bob")) > 2},
				{"Fetch from 2", textsIn(f, "offset 2") != nil}, {"moved", flag > 0 && x > flag}}
			for _, event := range now {
				if event.isSeen && !slices.Contains(seen, event.name) {
					seen = append(seen, event.name)
				}
			}
			flag = x
		})
		assert.Equal(t, []string{"Fetch from 1", "copy", "Fetch from 2", "moved"}, seen, width)
	}
}

func TestARecordTriesTheRoomThatIsLeftBeforeItOpensASegment(t *testing.T) {
	for _, width := range []float32{720, 360} {
		tries := 0
		sceneInMotion(t, "segments", "full-file", "new-file", width, func(f *draw.Frame) {
			if textsIn(f, "Does not fit") == nil ||
				textsIn(f, "carol")[0].Bottom() > textsIn(f, "bob")[0].Bottom()+1 {
				return
			}
			tries++
			assert.Empty(t, textsIn(f, "rolled segment"))
		})
		assert.Greater(t, tries, 20, "its words can be read")
	}
}

// movingCovers names a text of the picture over which a moving shape lies, or nothing.
func movingCovers(f *draw.Frame) string {
	for _, shape := range f.Ops {
		role := f.Groups[shape.Group].Role
		moves := shape.Layer == draw.UI && (role == draw.RoleRecord || role == draw.RoleMessage)
		if !moves || shape.Kind != draw.KindRect || shape.Fill.A < 128 {
			continue
		}
		for _, label := range f.Ops {
			isStill := label.Kind == draw.KindText && label.Layer != draw.UI && label.Fill.A >= 128
			if isStill && !shape.Box().Inset(2).Meet(label.Box()).Empty() {
				return label.Text
			}
		}
	}
	return ""
}

func TestNothingThatMovesCoversALabelOrGoesBackInTime(t *testing.T) {
	for _, way := range [][3]string{{"basics-replicas", "takeover", "back"},
		{"high-watermark", "slow-follower", "released"}, {"segments", "full-file", "new-file"},
		{"lost-response", "duplicate", "retry"}, {"reorder", "late-retry", "final-order"},
		{"idempotence", "order", "resent"}} {
		for _, width := range []float32{720, 360} {
			sceneInMotion(t, way[0], way[1], way[2], width, func(f *draw.Frame) {
				require.Empty(t, movingCovers(f), "%v at %v", way, width)
				require.False(t, leadsBack(f), "%v at %v", way, width)
			})
		}
	}
}

// leadsBack reports whether a request's arrow runs down and to the left, against the time.
func leadsBack(f *draw.Frame) bool {
	const crossHeight, pointerStroke = 14, 1.2
	return slices.ContainsFunc(f.Ops, func(op draw.Op) bool {
		group := f.Path(int(op.Group))
		isRequest := strings.Contains(group, "request ") || strings.Contains(group, "verdict ")
		if op.Kind != draw.KindLine || !isRequest || op.Stroke <= pointerStroke {
			return false
		}
		points := f.Points(&op)
		from, to := points[0], points[len(points)-1]
		return to.Y > from.Y+crossHeight && to.X < from.X-1
	})
}
