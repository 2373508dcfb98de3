package stage

import (
	"fmt"

	"highwater/explain/subject"
	"highwater/viz/theme"
)

// Mark is one of the shapes in this file. A layer needs no other, so every layer combines with
// every other.
type Mark fmt.Stringer

// Tag is how terms, menus, tests and screen readers find a mark.
type Tag struct {
	// ID is the same in every frame. Names and Say are as in a draw.Group.
	ID, Names, Say string
	// Tip is shown under the pointer.
	Tip string
}

// Symbol is an entry of the legend, which the stage only passes on. Zero stands for none.
type Symbol int

// Line stands before an offset, under a flag: a watermark, a limit or a truncation. In a row of the
// partition, it runs through all logs.
type Line struct {
	Tag
	At Place
	// Labels are the flag's words, the fullest first.
	Labels   []string
	Tone     Tone
	IsHollow bool
	// IsBare writes the label under the log, without a flag.
	IsBare bool
	// Through names a row under the records down to which it goes.
	Through string

	// Before begins a sentence that the flag ends. After follows the flag, if that has no room.
	Before, After string
	// Band, if it has labels, continues the flag to the end of the logs.
	Band []string
	// Untold has the IDs of the hosts that do not know of it yet. There it is dashed.
	Untold []string
}

// Span covers some offsets: an epoch, a transaction, a segment, or how far a log is compacted.
type Span struct {
	Tag
	Look     SpanLook
	From, To Place
	Labels   []string
	Tone     Tone
	// Shade tells Bands apart.
	Shade            int
	IsSolid, IsFaint bool
	// Holes are offsets inside it that do not belong to it. Each piece has its first offset in its
	// ID.
	Holes []int64

	// Spills writes a label that it has no room for after it. Legend then explains it.
	Spills bool
	Legend Symbol
	// Points begins that label with an arrow, which leads back to it.
	Points bool
	// Sweeper, if set, names a cleaner that has come the share Swept of its length.
	Sweeper string
	Swept   float32
	// Base is the first offset of a File. It is Deleted for the place of those that are gone.
	Base int64
	// Meaning explains it: after it if there is room, or else inside.
	Meaning string
	After   Text
	// Handle is the range in which the reader can drag its end, if that is not empty.
	Handle Column
}

// Deleted is the Base of segments that retention has removed.
const Deleted = -1

// SpanLook is how a span is drawn.
type SpanLook uint8

// The looks of spans.
const (
	Bar    SpanLook = iota // apart from its neighbours
	Rail                   // exactly from one offset to the other
	Band                   // flat, and named on both sides of a line that crosses it
	Cap                    // over a pile
	Status                 // it stands for no offsets
	File                   // the ground of some records, with its label under them
)

// Chip is a short label on a column or a host.
type Chip struct {
	Tag
	Offset int64
	// Labels are its words, the fullest first. It is left out if none fits.
	Labels []string
	Tone   Tone
	// IsBare leaves out the pill around the words, and IsSolid fills it.
	IsBare, IsSolid bool
	// Overhangs lets it be a little wider than its record. One that IsLarge also rings that.
	Overhangs, IsLarge bool
}

// Pointer stands under a log: a consumer's position, a committed offset, or a place to wait.
type Pointer struct {
	Tag
	At           Place
	Label, Short string
	// Group is that of its consumer. Pointers in one place share a label, group by group.
	Group       string
	IsCommitted bool
	// IsPending marks a commit that does not count yet.
	IsPending bool
	// Tone tells groups apart. Plain stands for Traffic.
	Tone Tone
	// IsAlone is set for a committed offset that is the subject, and IsRinged if it may get a halo.
	IsAlone, IsRinged bool
	// IsLeft prefers that side for its label. One that IsAlone takes the side with more room.
	IsLeft bool
	// IsMinor leaves its label out beside that of its group's committed offset.
	IsMinor bool
	// Select is the command that a click gives, and Target the name of that click.
	Select, Target string
	Tip            string // for a label that does not name its owner
}

// Home is the offset of a cleaner that rests at the start of its row.
const Home = -1

// Cleaner is the log cleaner, on its way along a log.
type Cleaner struct {
	Say, Label string
	Way        Place
	// First is the first record that a Visit removes.
	First int64
	// Limit is the offset that it cannot pass, if it HasLimit.
	Limit    int64
	HasLimit bool
	// IsStopped says that it has run into that limit.
	IsStopped bool
	// IsLock draws a padlock over the record at Way instead. Without a label, it has only its
	// words.
	IsLock bool
	// HitsLine continues a line of the log up to it.
	HitsLine bool
	// Beyond says what it has had to leave. Verdict says that in large words, if there is room.
	Beyond  Text
	Verdict subject.Outcome
}

// Table is what a consumer gets from a log.
type Table struct {
	Name string
	// Key heads the first column, and Headings the others.
	Key      string
	Headings []string
	// Entries are in the order in which they should get room. They are drawn by their keys.
	Entries []Entry
	// More counts what is left out, by the number of entries that are drawn and by the heading.
	More [][][]string
	// Prefix is what all keys begin with.
	Prefix string
	// Instead takes the place of a table that cannot be read.
	Instead Text
}

// Entry is a key with a value for each heading of its table.
type Entry struct {
	Key    string
	Values []string
	Tint   theme.Pair
	// IsMarked gives it a frame. Tone is Bad for a wrong one, and Muted for one that is not served.
	IsMarked bool
	Tone     Tone
}

// Tone is what a colour means. The painter chooses the colour, which differs on a dark broker.
type Tone uint8

// The tones.
const (
	Plain   Tone = iota
	Muted        // what matters little, or has not happened
	Traffic      // a message, or what it has brought
	Good
	Bad
	Waiting
	State // a limit or a state that Kafka keeps
	Accent
	Neutral
)

// Pair is the tone's fill and ink.
func (tone Tone) Pair(t *theme.Theme) theme.Pair {
	switch tone {
	case Muted:
		return theme.Pair{Fill: t.Card, Edge: t.Mute}
	case Traffic:
		return t.Flight
	case Good:
		return t.Live
	case Bad:
		return t.Gone
	case Waiting:
		return t.Wait
	case State:
		return t.State
	case Accent:
		return theme.Pair{Fill: t.Card, Edge: t.Focus}
	case Neutral:
		return t.Plain
	}
	return t.Active()
}

// Shade is the fill and the ink of a band, such as a leader epoch. The first few differ most: a
// higher one is stronger.
func Shade(t *theme.Theme, n int) theme.Pair {
	shades := [...]theme.Pair{
		t.Wait,
		{Fill: t.Wait.Fill.Mix(t.Wait.Edge, 0.33), Edge: t.Ink},
		{Fill: t.Wait.Edge, Edge: t.Pale},
		{Fill: t.Wait.Edge.Mix(t.Ink, 0.6), Edge: t.Pale},
	}
	return shades[min(max(n, 0), len(shades)-1)]
}
