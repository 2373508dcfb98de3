package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"highwater/assets"
	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/book/lessonfile"
	"highwater/ops/inspect"
	"highwater/publish/article"
	"highwater/publish/folder"
	"highwater/viz/app"
)

// isLessonFile reports whether an argument is a path rather than the name of a built-in lesson.
func isLessonFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Mode().IsRegular() || strings.HasSuffix(name, ".lesson")
}

// openFile parses a lesson file, or a list of commands.
func openFile(path string) (*lesson.Lesson, error) {
	src, err := readLimited(path, lesson.BytesMax)
	if err != nil {
		return nil, err
	}
	return parseFile(path, src)
}

// parseFile applies the limits of users' files.
func parseFile(path string, src []byte) (*lesson.Lesson, error) {
	parse := lesson.ParseLines
	if !lessonfile.HasOnlyCommands(src) {
		parse = lesson.Parse
	}
	l, err := lessonfile.Read(parse, path, src)
	if err != nil {
		return nil, err
	}
	if len(l.Lines()) == 0 && l.ID == lesson.LinesID {
		return nil, fmt.Errorf("%s contains no commands", path)
	}
	return l, l.Limit()
}

// playUpToError plays a lesson. With the errors of a file it returns the run of the lines before
// them, if there is one. A file that takes too long is played again only for a stop.
func playUpToError(name, variant, stop string) (*lesson.Run, error) {
	if !isLessonFile(name) {
		l, err := openLesson(name)
		if err != nil {
			return nil, err
		}
		return l.Play(variant, nil)
	}
	src, err := readLimited(name, lesson.BytesMax)
	if err != nil {
		return nil, err
	}
	return playSource(name, src, variant, stop != "")
}

// playSource is playUpToError for the content of a file.
func playSource(name string, src []byte, variant string,
	evenIfSlow bool) (r *lesson.Run, err error) {
	play := func(src []byte) error {
		l, err := parseFile(name, src)
		if err == nil {
			r, err = l.Play(variant, nil)
		}
		return err
	}
	err = play(src)
	if err != nil && (evenIfSlow || !errors.Is(err, lesson.ErrTooSlow)) {
		lessonfile.UpToError(src, err, play)
	}
	return r, err
}

// reportRun prints warnings and failed expectations, and returns the exit status.
func reportRun(out io.Writer, failed []error, warnings []*lesson.Error) int {
	slices.SortStableFunc(warnings, func(a, b *lesson.Error) int { return a.Line - b.Line })
	for _, e := range warnings {
		fmt.Fprintln(out, "warning:", inspect.Visible(e.Error()))
	}
	for _, e := range failed {
		fmt.Fprintln(out, "expectation failed:", e)
	}
	if len(failed) > 0 {
		return exitFailed
	}
	return exitOK
}

// reportDrawn does as reportRun for a lesson file of which a picture was drawn. Expectations need
// not hold with other parameter values than the file's own.
func reportDrawn(out io.Writer, name string, s *app.Session) (int, error) {
	shown := s.History()
	if !isLessonFile(name) || shown.Lesson.Name != name {
		return exitOK, nil
	}
	src, err := readLimited(name, lesson.BytesMax)
	if err != nil {
		return exitUsage, err
	}
	warnings := app.MissingGlyphs(shown.Lesson, lessonfile.Compose(src))
	if len(shown.Timeline.Journal().Set) > 0 {
		shown.Failed = nil
	}
	return reportRun(out, shown.Failed, append(warnings, shown.Warnings...)), nil
}

// openUpToError opens the lines of a file before its first error, if they have the stop, and prints
// the errors as warnings. Otherwise it returns nil.
func openUpToError(out io.Writer, name, stop string, chrome app.Chrome, err error) *app.Session {
	problems := lessonfile.Errors(err)
	if stop == "" || problems == nil {
		return nil
	}
	src, readErr := readLimited(name, lesson.BytesMax)
	s, openErr := newSession("", chrome)
	if readErr != nil || openErr != nil {
		return nil
	}
	_, ok := lessonfile.UpToError(src, err, func(src []byte) error {
		return s.OpenLesson(app.Source{Name: name, Text: string(src)})
	})
	if !ok || !slices.ContainsFunc(s.History().Stops, func(s lesson.Stop) bool {
		return s.Named(stop)
	}) {
		return nil
	}
	reportRun(out, nil, problems)
	return s
}

// newSession opens a built-in lesson or a lesson file; with no name, the default lesson.
func newSession(name string, chrome app.Chrome) (*app.Session, error) {
	return newSessionWith(name, app.Options{Chrome: chrome})
}

// newSessionWith adds the lessons, the texts and the display to some options.
func newSessionWith(name string, o app.Options) (*app.Session, error) {
	sources, err := app.BuiltinSources()
	if err != nil {
		return nil, err
	}
	o.Lessons, o.Start, o.Texts = sources, cmp.Or(name, course.DefaultLesson), assets.Texts
	o.Theme, o.Motion = "light", "full"
	s, err := app.New(o)
	if err != nil || name == "" {
		return s, err
	}
	if !isLessonFile(name) {
		_, err := openLesson(name)
		return s, err
	}
	text, err := readLimited(name, lesson.BytesMax)
	if err != nil {
		return nil, err
	}
	return s, s.OpenLesson(app.Source{Name: name, Text: string(text)})
}

// errorLines splits the errors of a lesson file, an article or an output folder. Any other error
// stays on one line.
func errorLines(err error) []string {
	if refusal, found := errors.AsType[folder.Refusal](err); found {
		return refusal
	}
	_, inArticle := errors.AsType[article.Problems](err)
	if _, inLesson := errors.AsType[*lesson.Error](err); inLesson || inArticle {
		return strings.Split(err.Error(), "\n")
	}
	return []string{err.Error()}
}
