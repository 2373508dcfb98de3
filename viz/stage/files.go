package stage

import (
	"cmp"
	"fmt"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/theme"
)

// Body is how a log uses its room. It lets the stops of one scene draw the same log on its offsets,
// to the scale of its bytes, or not at all.
type Body uint8

// The bodies of logs.
const (
	OneLine  Body = iota // in the columns that all logs of its partition share
	InLines              // its columns flow in lines, segment by segment
	OnShelf              // each file has a row, and is as long as its bytes
	Replaced             // a diagram takes its room
)

// Room is what a diagram asks for, in points. With a Width, it stands beside the log where that
// keeps enough.
type Room struct{ Height, Least, Width float32 }

func (r Room) join(other Room) Room {
	return Room{Height: max(r.Height, other.Height), Least: max(r.Least, other.Least),
		Width: max(r.Width, other.Width)}
}

// SegmentRow stands above a log, and has its Segments with their labels.
var SegmentRow = Row{Name: "segments", Shape: Labels, Rank: -90, Keep: fit.Essential}

// Segment is the ground of a file's records, under its label.
type Segment struct {
	Tag
	// Column is the offsets that it covers. Its label may go on up to the offset Reach.
	Column
	Reach int64
	Base  int64
	State FileState
	// Label has what is dropped first at its end. Inside stands in the place of its records.
	Label, Inside []Text
	// Select is the command that a click gives.
	Select     string
	IsSelected bool
	// Fade is 0 while it is there, and 1 while it is not.
	Fade float32
	// Cells are its own, if it stands in a row beside the log.
	Cells []Cell
}

// FileState is what a file is to its log.
type FileState uint8

// The states of files.
const (
	Rolled  FileState = iota
	Active            // it takes records
	Staged            // the cleaner has written it, beside the files that it is to replace
	Renamed           // it waits for its deletion
	Gone              // only its outline is left
)

// Shelf is a log to the scale of its bytes.
type Shelf struct {
	Files []Tape
	// Before and After are the files around the step that plays. Shift is how far they have moved
	// to their new rows, and Done how far the step has come.
	Before, After Stock
	Shift, Done   float32
	// IsRewritten is set while the cleaner writes files beside the old ones.
	IsRewritten bool

	// Limit names the line at the size that no file may pass. Without forms, there is no line.
	Limit Text
	// Overhang is the bytes by which a batch may stick out past that line.
	Overhang int64
	// HasCells is set if the batches are long enough for words.
	HasCells bool
	// IsExact keeps the smallest batches to scale too. With IsHollow, a diagram draws them all.
	IsExact, IsHollow bool
	// Foot is the height that a diagram needs under each file, and Growth that inside it.
	Foot, Growth float32
	// Spare is the room that it needs under the last file, in place of SpareFiles files.
	Spare      Room
	SpareFiles int

	Rolls []Roll
	// Tested, if it has a cell, is the batch that the steps test against the limit.
	Tested Roll
	// Vacated, if set, has a last file that is yet to come. The host ends above its row.
	Vacated *Stock
}

// Stock is the files of a directory, as far as their rows go.
type Stock struct {
	Keys []FileKey // in the order of their rows
	// Limit is segment.bytes, and Longest the bytes that fill a row.
	Limit, Longest int64
}

// FileKey finds a file's row. A Staged or a Renamed one may lie beside a Rolled one of its base.
type FileKey struct {
	Base  int64
	State FileState
}

// Tape is a file on a shelf.
type Tape struct {
	Segment
	// Was and Is are its keys before and after the step.
	Was, Is FileKey
	// Size is the bytes that are written, and Whole those that it has after the step.
	Size, Whole int64
	// IsOld is set while the cleaner reads it, and IsFresh while the cleaner writes it.
	IsOld, IsFresh bool
	// Blocks cover it from its start to its end.
	Blocks []Block
	// Positions, if set, are those of batches that are too short to be told apart. They are drawn
	// as one bar with a Tint, and only the blocks that have cells stand on that.
	Positions []int32
	Tint      theme.Pair
}

// Block is some batches in a row, as long as their bytes.
type Block struct {
	Column
	Position, Size int64
	// Cells share its length. Without them or without room for them, it has only its Tint.
	Cells []Cell
	Tint  theme.Pair
	// Fade is as in a Segment. One that Falls comes from above, and any other from the old file.
	Fade              float32
	Falls, IsSelected bool
}

// Roll is the batch that begins a file, because the one before has no room for it.
type Roll struct {
	Block
	// From and To are the bases of the two files.
	From, To int64
	// Offered is how far it has come into view, Tried how far into the old file, and Landed how far
	// into the new one.
	Offered, Tried, Landed float32
	// Excess says how much room there was. Overflows is set if it is seen not to fit.
	Excess    Text
	Overflows bool
}

// Cursor is a line that moves along the records: a read, or a pass of the cleaner.
type Cursor struct {
	At   Place
	Tone Tone
	// Says is what the cleaner does there.
	Says string
}

// Arc leads under a log from one record to another.
type Arc struct {
	From, To int64
	Ink      draw.RGBA
	// IsAhead keeps only its lane.
	IsAhead bool
}

// Badge is the cleaner at rest under a record. Without a label, it keeps the room for a note.
type Badge struct {
	Offset int64
	Label  string
}

// Map is the keys that the cleaner has read, in a row.
type Map struct {
	Tag
	Title, Instead Text
	Entries        []Entry
}

// Bridge joins some columns of a host's log to the host above it, through a label.
type Bridge struct {
	Tag
	Label   Text
	Columns []Column
	Fade    float32
	// Select is the command that a click gives.
	Select string
}

// Places is where the painter has put a log, for a diagram that stands in it or over it.
type Places struct {
	Host      string
	Partition int
	// Inner is the host without its padding, and Body the room of the log itself.
	Inner, Body draw.Box
	// Insets has the box of each diagram that has found room, by the name of its row.
	Insets map[string]draw.Box
	// Px is the size of the log's labels.
	Px float32

	// The rest is for a shelf.

	// Tapes are the files by their bases, at Scale points a byte.
	Tapes map[int64]TapePlace
	Scale float32
	// Spare is the room under the last file, and Vacated the row of the file that is yet to come.
	Spare, Vacated draw.Box
}

// TapePlace is the row of a file's bytes. Those take its first Length points.
type TapePlace struct {
	draw.Box
	Length float32
	// Label is what the file's label leaves of its line. HasFoot says that the Foot has found room.
	Label   draw.Box
	HasFoot bool
}

func (s Segment) String() string {
	items := []string{"segment", fmt.Sprint(s.Base), Words{Texts: s.Label}.String(),
		Words{Texts: s.Inside}.String()}
	for i := range s.Cells {
		items = append(items, s.Cells[i].String())
	}
	return join(items...)
}

func (t *Tape) String() string {
	items := []string{t.Segment.String(), fmt.Sprint(t.Size, " B")}
	for _, block := range t.Blocks {
		for i := range block.Cells {
			items = append(items, block.Cells[i].String())
		}
	}
	return join(items...)
}

func (a Arc) String() string {
	if a.IsAhead {
		return ""
	}
	return fmt.Sprint("arc ", a.From, " → ", a.To)
}

func (b Badge) String() string {
	return labelled(fmt.Sprint("badge ", b.Offset), quoted([]string{b.Label}))
}

func (m Map) String() string {
	var keys []string
	for _, e := range m.Entries {
		keys = append(keys, e.Key)
	}
	return join("map", cmp.Or(strings.Join(keys, ", "), m.Instead.String()))
}

func (g Gauge) String() string { return join("gauge", quoted(g.Labels), quoted(g.LimitLabels)) }
