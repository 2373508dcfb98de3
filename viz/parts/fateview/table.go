package fateview

import "strconv"

// Table is the table of fates in one language. All its texts have the markup of lessons.
type Table struct {
	Title string `json:"title"`
	// Moment says when it holds, and Hint what a press does.
	Moment string `json:"moment"`
	Hint   string `json:"hint"`
	// Notes stand above it.
	Notes    []Note    `json:"notes"`
	Sections []Section `json:"sections"`
	// Earlier and Later name the links to the rows that have no room.
	Earlier Link `json:"earlier"`
	Later   Link `json:"later"`
}

// Link is a command with its words. Without a Line it is not offered.
type Link struct {
	Label string `json:"label"`
	Line  string `json:"line"`
}

// Note is a harm, an error, or a way in which the simulator differs from Kafka here.
type Note struct {
	Text   string `json:"text"`
	Detail string `json:"detail"`
	Tone   Tone   `json:"tone"`
}

// Tone colours a note or a cell. Its words say the same.
type Tone string

// The tones.
const (
	Plain Tone = ""
	There Tone = "there"
	Gone  Tone = "gone"
	Warn  Tone = "warn"
	Bad   Tone = "bad"
)

// Section has the records of one partition. Each row has a cell for each of the Head.
type Section struct {
	Head []Cell `json:"head"`
	Rows []Row  `json:"rows"`
}

// Row is one record, or a run of one fate. Its first cell names it, and its Line follows it.
type Row struct {
	Cells []Cell `json:"cells"`
	Line  string `json:"line"`
}

// Cell has a few words, and under them a Note, which may be empty.
type Cell struct {
	Text string `json:"text"`
	Note string `json:"note"`
	Tone Tone   `json:"tone"`
}

// PageLine is the command that shows a table from a row on.
func PageLine(first int) string { return "steps records to=" + strconv.Itoa(first) }

// Count is the number of rows.
func (t *Table) Count() (rows int) {
	for _, s := range t.Sections {
		rows += len(s.Rows)
	}
	return rows
}

// Page is a copy with up to a number of rows, from one on.
func (t Table) Page(first, most int) *Table {
	if first > 0 {
		t.Earlier.Line = PageLine(max(first-most, 0))
	}
	if first+most < t.Count() {
		t.Later.Line = PageLine(first + most)
	}
	all := t.Sections
	t.Sections, t.Notes = []Section{}, append([]Note{}, t.Notes...)
	for _, s := range all {
		rows := s.Rows[min(first, len(s.Rows)):]
		first, rows = max(first-len(s.Rows), 0), rows[:min(most, len(rows))]
		if len(rows) > 0 {
			t.Sections, most = append(t.Sections, Section{Head: s.Head, Rows: rows}), most-len(rows)
		}
	}
	return &t
}
