package machine

import "highwater/explain/subject"

// Saved is the records that the other world harmed and this one has not, where a replay rests.
type Saved struct {
	// Label is the word on each one's badge.
	Label   string
	Records []Record
}

// Record names one in any world.
type Record = subject.RecordName

// MarksRecords reports whether there is a panel with saved records. No note may distract from them.
func (p *Panel) MarksRecords() bool { return p != nil && p.Saved.Records != nil }
