package subject

import "slices"

// Labelled is the outcome's text after its note, as one line of a machine's card.
func (o Outcome) Labelled() string {
	if o.Note == "" {
		return o.Text
	}
	return o.Note + ": " + o.Text
}

// Gravest returns the index of the first bad outcome, or else of the first warning, or else 0.
func Gravest(rows []Outcome) int {
	for _, tone := range []Tone{Bad, Warn} {
		if i := slices.IndexFunc(rows, func(o Outcome) bool { return o.Tone == tone }); i >= 0 {
			return i
		}
	}
	return 0
}

// Harm is a row of a machine's card in numbers.
type Harm struct {
	Tone Tone
	// Count is 0 unless the tone is bad. It is the value of Fact, if there is one.
	Count int64
	Fact  string
}

// RecordName names a record in any world of a machine, whatever its offset is there.
type RecordName struct {
	// Without a Value, it is the newest record of its Key, which may be a tombstone.
	Key, Value string
}

// Rescue says how one world of a machine has avoided the harm of the other.
type Rescue struct {
	// Row is the name of the card's row that counts that harm.
	Row           string
	Text, Because string
	// IsAwaited is set if the lesson tells of one, which has not happened yet.
	IsAwaited bool
	// Badge is the word on each of the Records. Both are empty if nothing is to be marked.
	Badge   string
	Records []RecordName
}
