package site

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/ops/inspect"
)

// A draft is a lesson file that the server reads on every request. The page polls it, so a saved
// change appears without waiting for a rebuild.

// draftPage returns the address of the page that previews a draft.
func draftPage(file string) string {
	src := (&url.URL{Path: "/" + publishedPath(file)}).EscapedPath()
	lang := languages[0]
	if body, err := readLessonFile(file); err == nil { // the build reports the errors
		if l, err := lesson.Parse(file, body); err == nil && l.Language() != "" {
			lang = l.Language()
		}
	}
	return lang + "/" + openPage + "/?src=" +
		strings.ReplaceAll(url.QueryEscape(src), "%2F", "/")
}

// firstBuild succeeds even if a draft has errors, so that the author can fix them with the preview
// open.
func (b builder) firstBuild() (site, error) {
	built, err := b.build(newProgress(b.log))
	if _, invalid := errors.AsType[*lesson.Error](err); !invalid || len(b.content.Files) == 0 {
		return built, err
	}
	printError(b.log, err)
	b.content.Files = nil
	if !b.content.partial() {
		b.content.Lessons = []string{course.DefaultLesson} // the player needs a lesson to start
	}
	return b.build(newProgress(b.log))
}

// printError escapes control characters, which may come from a lesson file.
func printError(w io.Writer, err error) {
	for text := range strings.SplitSeq(err.Error(), "\n") {
		fmt.Fprintln(w, inspect.Visible(text))
	}
}

// serveDraft reports whether name is a draft, and if so sends it.
func (v *server) serveDraft(w http.ResponseWriter, r *http.Request, name string) bool {
	for _, draft := range v.drafts {
		if name != publishedPath(draft) {
			continue
		}
		w.Header().Set("Highwater-Draft", "1")
		if body, err := readLessonFile(draft); err != nil {
			http.Error(w, err.Error(), http.StatusNotFound)
		} else {
			(&file{body: body, mime: typeOf(".lesson")}).serve(w, r)
		}
		return true
	}
	return false
}
