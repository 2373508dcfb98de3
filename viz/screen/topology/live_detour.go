package topology

import (
	"slices"
	"strings"

	"highwater/sim/network"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
)

// A machine can be paused at any moment, so its messages must cover nothing. They follow the
// producer's arrow at the left of the brokers, or the followers' arrows at their right.

// The size of a message there, in points.
const detourWidth, detourHeight = 26, 20

// takesDetours reports whether a straight way to a log may cross another log, a name or a button.
func (f *flow) takesDetours() bool {
	isPressed := (&cast{stops: f.in.Stops()}).pressesMessages() // in a lane of their own
	return len(f.hosts) > 1 || f.byBroker() && f.hosts[0].NameInLine && !isPressed
}

// detour takes a place beside the brokers at a share of a way, behind the messages that are there
// already. It is empty if their queue reaches back beyond the start.
func (f *flow) detour(side draw.Side, fromY, toY, share float32) draw.Box {
	const half = detourWidth / 2
	x := max(f.hosts[0].Box.X-half, half)
	if side == draw.Right {
		x = min(f.hosts[0].Box.Right()+half, f.W-half)
	}
	behind := float32(detourHeight + 1)
	if fromY < toY {
		behind = -behind
	}
	at := around(draw.P(x, draw.Lerp(fromY, toY, share)), detourWidth, detourHeight)
	isInTheWay := func(other draw.Box) bool { return !other.Meet(at).Empty() }
	for slices.ContainsFunc(f.detours, isInTheWay) {
		at.Y = f.detours[slices.IndexFunc(f.detours, isInTheWay)].Y + behind
	}
	if at.Bottom() < min(fromY, toY) || at.Y > max(fromY, toY) {
		return draw.Box{}
	}
	f.detours = append(f.detours, at)
	return at
}

// drawDetour draws a record on its way from a height to a log, and returns its place. Once it is
// level with the log, it fades there, and appears in its cell if that is vacant.
func (f *flow) drawDetour(m *network.Message, cell logview.Cell, fromY float32, l *shownLog,
	offset int64) draw.Box {
	const arrives = 0.9
	side, progress := draw.Left, f.progressOf(m)
	if m.Answer {
		side = draw.Right
	}
	entered := theme.Phase(progress, arrives, 1)
	if slot := l.boxOf(offset); entered > 0 && !slot.Empty() && offset >= l.log.EndOffset {
		landing := cell
		landing.ID += "-landing"
		f.Faded(entered, func() { landing.Draw(f.Kit, slot) })
	}
	at := f.detour(side, fromY, l.row.box.Mid().Y, theme.Phase(progress, 0, arrives))
	if at.Empty() {
		return at
	}
	cell.Say = cell.Words()
	if cell.Value != "" { // its colour tells the key
		cell.Relabel(cell.Value)
		cell.Value = ""
	}
	if !logview.Holds(f.T, at, cell.Key) {
		cell.Key = strings.TrimPrefix(cell.Key, "#")
	}
	nodeview.InFlight(f.Kit, func() { f.Faded(1-entered, func() { cell.Draw(f.Kit, at) }) })
	return at
}
