package trace

import (
	"bytes"
	"strings"

	"highwater/text/packed"
)

// LinkBytesMax bounds the text of a link that is read.
const LinkBytesMax = 1 << 18

// Link returns the journal as text for the fragment of an address, after "j=".
func (j Journal) Link() string { return packed.Pack(j.String()) }

// ParseLink is the inverse of Link. Its error says what could not be read; the journal returned
// with it holds what could, and may be empty.
func ParseLink(link string) (Journal, error) {
	link = strings.TrimPrefix(link, "j=")
	text, err := packed.Unpack(link, LinkBytesMax, JournalBytesMax)
	if err != nil {
		return salvage(text), err
	}
	return ParseJournal(string(text))
}

// salvage reads the whole lines that were unpacked before a link broke.
func salvage(text []byte) Journal {
	end := bytes.LastIndexByte(text, '\n')
	if end < 0 {
		return Journal{}
	}
	j, err := ParseJournal(string(text[:end+1]))
	if err != nil {
		return Journal{}
	}
	return j
}
