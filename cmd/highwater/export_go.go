package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"highwater/book/lesson"
	"highwater/publish/savefile"
	"highwater/sim/trace"
)

// linkClone makes the module importable: its path cannot be downloaded.
const linkClone = "go work init . PATH/TO/highwater"

// testText is a Go test of a moment.
const testText = `// This test imports Highwater. In another module, first link to a clone:
//
//	` + linkClone + `

package moments_test

import (
	"testing"

	"highwater/book/lessontest"
)

// %[1]s: the lesson %[2]s after step %[3]d.
// Each line of the history has before it the number of steps that were made when it was given.
func %[1]s(t *testing.T) {
	lessontest.Moment(t, ` + "`\n%[4]s`, %[3]d, `\n%[5]s\n`" + `)
}
`

// newTest checks that a test can be written where it is wanted.
func (e *exporting) newTest() error {
	switch _, err := os.Lstat(e.out); {
	case e.out == "" || os.IsNotExist(err) && strings.HasSuffix(e.out, "_test.go"):
		return nil
	case err == nil:
		return fmt.Errorf("%s already exists", e.out)
	case os.IsNotExist(err):
		return errors.New("-o " + e.out + ": the file name must end in _test.go")
	default:
		return plain(err)
	}
}

// writeTest writes a moment as a Go test.
func (e *exporting) writeTest(r *lesson.Run, step int, out io.Writer) error {
	j := r.Timeline.Journal()
	lines := j.Lines
	for len(lines) > 0 && lines[len(lines)-1].At >= step {
		lines = lines[:len(lines)-1]
	}
	// The lines alone are the history: the lesson may change later.
	history := trace.Journal{Lines: lines}.String()
	facts := lesson.Known(r.Timeline.World(step))
	if len(facts) == 0 {
		return fmt.Errorf("at step %d of %s there is no partition and no client yet", step,
			e.lesson)
	}
	name := testName(r.Lesson.ID, e.variant, e.at)
	text := fmt.Sprintf(testText, name, r.Lesson.ID, step, history, strings.Join(facts, "\n"))
	if strings.Count(text, "`") != 4 {
		return errors.New("cannot export a command that contains a backtick as a Go raw string")
	}
	if e.out == "" {
		_, err := io.WriteString(out, text)
		return err
	}
	if err := savefile.Write(e.out, []byte(text), 0o644); err != nil {
		return plain(err)
	}
	_, err := fmt.Fprintf(out, "%s: %d commands, %d assertions\n"+
		"Outside the Highwater repository, first link your module to a clone: %s\n",
		e.out, len(lines), len(facts), linkClone)
	return err
}

// testName makes the name of a Go test of some words.
func testName(words ...string) string {
	name := "Test"
	for _, word := range words {
		for part := range strings.FieldsFuncSeq(word, func(r rune) bool {
			return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9')
		}) {
			name += strings.ToUpper(part[:1]) + part[1:]
		}
	}
	return name
}
