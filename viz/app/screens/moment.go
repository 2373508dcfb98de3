package screens

import (
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/screen/zoom"
	"highwater/viz/view"
)

// TranscriptReach is how many steps the transcript lists on either side of the current one.
const TranscriptReach = 150

// Moment is all that a screen may read.
type Moment struct {
	Texts *i18n.Texts
	Lang  i18n.Lang
	Run   *player.Run
	Step  int // the last complete one
	World *world.World

	Cluster        int    // the one on screen
	Selected       string // the name of the selected object
	IsQuestionOpen bool   // so damage must not be told
	IsZoomedIn     bool
	Bytes          *zoom.Bytes // nil unless the zoom level shows them
	// Input makes that of the picture at Step, which is too costly to have at hand.
	Input func() *view.Input
}

func (d Moment) say(key string, args ...any) string { return d.Texts.Say(d.Lang, key, args...) }

// Selected is the thing that the learner points at.
type Selected struct {
	Kind  string      `json:"kind"` // "record", "segment", "message", "event", "broker"
	Title string      `json:"title"`
	Facts [][2]string `json:"facts"` // name and value, in reading order
	Line  string      `json:"line"`  // selects it
}

// Table is the state of one replica: its records, its watermarks, its files.
type Table struct {
	Title      string      `json:"title"`
	Watermarks [][2]string `json:"watermarks"` // name and offset
	Columns    []string    `json:"columns"`
	Rows       []Row       `json:"rows"`
	More       string      `json:"more"` // said when rows are left out
	Files      []FileRow   `json:"files"`
}

// Row is one record, or one run of records of the same kind.
type Row struct {
	Cells []string `json:"cells"`
	Line  string   `json:"line"` // selects it
	On    bool     `json:"on"`
}

// FileRow is one file of the partition directory.
type FileRow struct {
	Name  string `json:"name"`
	Size  string `json:"size"`
	State string `json:"state"` // "active", "closed", "deleted", "cleaned", "swap"
	Label string `json:"label"` // the state in words
	Line  string `json:"line"`
	On    bool   `json:"on"` // selected
}
