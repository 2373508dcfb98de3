package lessonfile

import (
	"errors"
	"strings"
	"unicode/utf8"

	"highwater/book/lesson"
	"highwater/book/migrate"
)

// Compose returns a user's file in today's grammar and in Unicode's composed form (NFC), in which й
// is one character. Line numbers do not change, and what the parser must refuse is left as it is.
func Compose(src []byte) []byte {
	if len(src) > lesson.BytesMax {
		return src
	}
	text := lesson.Normalize(src)
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if utf8.ValidString(line) {
			lines[i] = nfc(line)
		}
	}
	if composed := migrate.Lesson(strings.Join(lines, "\n")); composed != text {
		return []byte(composed)
	}
	return src
}

// Errors lists the errors that parsing or playing a file has joined, in the order of their lines.
func Errors(err error) []*lesson.Error {
	first, ok := errors.AsType[*lesson.Error](err)
	if !ok {
		return nil
	}
	joined, ok := first.Err.(interface{ Unwrap() []error })
	if !ok {
		return []*lesson.Error{first}
	}
	var list []*lesson.Error
	for _, err := range joined.Unwrap() {
		e, ok := errors.AsType[*lesson.Error](err)
		if !ok {
			e = &lesson.Error{File: first.File, Line: first.Line, Err: err}
		}
		list = append(list, e)
	}
	return list
}

// attemptsMax bounds the work of UpToError. A cut can cause an error above it, for example in a
// question whose outcome is cut off.
const attemptsMax = 4

// UpToError returns the longest beginning of a file that play accepts, given the error that play
// has returned for the whole. It reports false if there is none.
func UpToError(src []byte, err error, play func(src []byte) error) ([]byte, bool) {
	lines := strings.SplitAfter(lesson.Normalize(src), "\n")
	for range attemptsMax {
		first, ok := errors.AsType[*lesson.Error](err)
		if !ok || first.Line <= 1 || first.Line > len(lines) {
			break
		}
		lines = lines[:first.Line-1]
		src = []byte(strings.Join(lines, ""))
		err = play(src)
		if err == nil {
			return src, true
		}
	}
	return nil, false
}
