package desktop

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/book/lessonfile"
	"highwater/publish/article"
	"highwater/viz/app"
)

// lessonFile is a user's lesson, which is reloaded when it changes.
type lessonFile struct {
	path    string
	source  app.Source // the last version that loaded
	seen    string     // the last version that was read
	problem *dialog    // shows that version's errors
}

func isLessonFile(path string) bool { return strings.EqualFold(filepath.Ext(path), ".lesson") }

func isHistoryFile(path string) bool {
	text, err := readFile(path, lesson.BytesMax+1)
	return err == nil && lesson.IsHistory(text)
}

// Open opens links, articles, lesson files, a file of configs, and Kafka directories, files or
// archives. Errors appear in the window.
func (a *App) Open(targets ...string) {
	defer a.guardLesson()
	var kafkaFiles []string
	var problems error
	for _, target := range targets {
		info, err := os.Stat(target)
		isOnlyFile := err == nil && !info.IsDir() && len(targets) == 1
		switch {
		case err != nil && isLink(target):
			err = a.openLink(target)
		case errors.Is(err, os.ErrNotExist):
			err = errors.New(a.say("desktop.missing", "path", target))
		case article.IsMarkdown(target) && (err != nil || !info.IsDir()):
			err = a.openArticle(target)
		case isLessonFile(target), err == nil && info.Mode().IsRegular() && isHistoryFile(target):
			err = a.openLessonFile(target)
		case isOnlyFile && a.screen != filesScreen &&
			slices.Contains(configExtensions, strings.ToLower(filepath.Ext(target))):
			err = a.openConfigFile(target)
		case err == nil:
			kafkaFiles = append(kafkaFiles, target)
		}
		problems = errors.Join(problems, err)
	}
	a.reportOpenError(problems)
	if problems == nil && len(kafkaFiles) > 0 {
		a.inspect(kafkaFiles)
	}
}

func (a *App) reportOpenError(err error) {
	if err != nil {
		a.showError(a.say("desktop.open-failed"), err)
	}
}

func (a *App) openLessonFile(path string) error {
	text, err := readFile(path, lesson.BytesMax+1)
	if err != nil {
		return err
	}
	file := &lessonFile{source: app.Source{Name: path, Text: string(text)}, seen: string(text)}
	file.path, err = filepath.Abs(path)
	if err != nil {
		return err
	}
	if lessonfile.IsHistory(path, text) && !a.history.isRequired {
		a.openHistoryFile(file)
		return nil
	}
	if err := a.session.OpenLesson(file.source); err != nil {
		return err
	}
	a.ownLessons[a.session.Status().Lesson] = file
	a.show(lessonScreen)
	return nil
}

func (a *App) reloadLessonFile() {
	file := a.ownLessons[a.session.Status().Lesson]
	if file == nil || a.screen != lessonScreen || a.dialog != nil && a.dialog != file.problem {
		return
	}
	text, err := readFile(file.path, lesson.BytesMax+1)
	if err != nil || string(text) == file.seen { // editors remove the file briefly while saving
		return
	}
	file.seen = string(text)
	a.reportOpenError(a.openLessonFile(file.path))
	file.problem = a.dialog
}
