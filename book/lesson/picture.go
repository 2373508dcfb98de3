package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/explain/subject"
	"highwater/sim/line"
)

// Picture is what a stop declares about its picture.
type Picture struct {
	// Show and Hide name optional parts. Show is empty but not nil for show=none.
	Show, Hide []string
	// The records from KeepFrom up to, but not including, KeepTo stay in view.
	KeepFrom, KeepTo int64
	// Note is a short text with an arrow to the object NoteAt.
	Note   Say
	NoteAt string
	// Subject is what the latest subject= up to this stop declares; nil for the full picture.
	Subject *subject.Subject
	// Time is the items of the latest time= up to this stop: the intervals of its time strip.
	Time []string
	// Owner is the client, broker or topic inside which the outcome stands, or empty.
	Owner string
}

// noteLengthMax is how many characters a note may have.
const noteLengthMax = 60

// parsePicture reads the arguments of a stop line, without the note's text.
func parsePicture(ln line.Line) (p Picture, err error) {
	p.Show, err = parseParts(ln, "show")
	if err != nil {
		return p, err
	}
	p.Hide, err = parseParts(ln, "hide")
	if err != nil {
		return p, err
	}
	for _, name := range p.Hide {
		if slices.Contains(p.Show, name) {
			return p, fmt.Errorf("%q is in both show= and hide=", name)
		}
	}
	p.Time, err = parseTime(ln)
	if err != nil {
		return p, err
	}
	p.Owner = ln.Value("owner")
	if p.Owner != "" && ln.Value("outcome") == "" {
		return p, errors.New("owner= needs an outcome: add outcome= to the stop")
	}
	p.NoteAt = cmp.Or(ln.Value("note"), ln.Value("focus"))
	if _, given := ln.Get("keep"); given {
		p.KeepFrom, p.KeepTo, err = parseOffsets(ln.Value("keep"))
	}
	return p, err
}

func parseParts(ln line.Line, arg string) ([]string, error) {
	list, given := ln.Get(arg)
	if !given {
		return nil, nil
	}
	names := []string{}
	for _, name := range list.Vals {
		if slices.Contains(pictureParts, name) {
			names = append(names, name)
		} else if name != "none" {
			return nil, fmt.Errorf("%s=: there is no part %.40q; expected none or any of %s", arg,
				name, strings.Join(PictureParts(), ", "))
		}
	}
	return names, nil
}

// parseOffsets reads FIRST..LAST and returns the first offset and the one after the last.
func parseOffsets(text string) (from, to int64, err error) {
	first, last, _ := strings.Cut(text, "..")
	from, errFirst := strconv.ParseInt(first, 10, 62)
	to, errLast := strconv.ParseInt(last, 10, 62)
	if errFirst != nil || errLast != nil || from < 0 || to < from {
		return 0, 0, fmt.Errorf("keep=%.40s: expected the first and last offset, as in 0..7", text)
	}
	return from, to + 1, nil
}

// checkPicture validates a stop's line with the default parameter values, and notes whether it
// declares parts.
func (l *Lesson) checkPicture(b *Block) error {
	text, err := l.fill(b.Text, nil)
	if err != nil {
		return err
	}
	ln, err := line.Parse(text)
	if err != nil {
		return err
	}
	p, err := parsePicture(ln)
	if err != nil {
		return err
	}
	_, _, err = parseSubject(ln)
	if err != nil {
		return err
	}
	hasNote := slices.ContainsFunc(b.Says, func(c CaseSay) bool { return c.Note != Say{} })
	switch {
	case hasNote && p.NoteAt == "":
		return errors.New("a note needs an object to point at: add note= or focus= to the stop")
	case !hasNote && ln.Value("note") != "":
		return errors.New("note= needs its text in a note ru: or note en: line")
	}
	return nil
}

func checkNoteLength(note Say) error {
	if n := max(len([]rune(note.RU)), len([]rune(note.EN))); n > noteLengthMax {
		return fmt.Errorf("the note has %d characters; the limit is %d", n, noteLengthMax)
	}
	return nil
}
