package main

import (
	"fmt"
	"io"
	"strings"

	"highwater/book/link"
	"highwater/book/migrate"
)

// bookNames are the arguments of a command that name a lesson and its parts, by their keys in a
// link, so that the names which the book has dropped are translated as a link's are.
type bookNames map[string]*string

// makeCurrent replaces each dropped name with its successor, and warns of it. The values of -set
// are in params, which may be nil.
func (names bookNames) makeCurrent(out io.Writer, params *settings) {
	if isLessonFile(*names["lesson"]) {
		return
	}
	var given link.Link
	for _, key := range []string{"lesson", "variant", "scene", "from", "to", "at", "rename"} {
		if names[key] != nil {
			given = given.WithOptional(key, *names[key])
		}
	}
	if params != nil {
		for _, param := range *params {
			name, value, _ := strings.Cut(param, "=")
			given = given.With("set."+name, value)
		}
	}
	current, changes := migrate.Place(given)
	if changes == nil {
		return
	}
	for _, change := range changes {
		advice := "leave it out"
		if change.Now != "" {
			advice = "write " + change.Now
		}
		fmt.Fprintf(out, "warning: the book no longer has %s=%s; %s\n", change.Key, change.Was,
			advice)
	}
	for key, name := range names {
		*name = current.Get(key)
	}
	if params != nil {
		*params = nil
		for key, value := range current.All() {
			if name, isParam := strings.CutPrefix(key, "set."); isParam {
				*params = append(*params, name+"="+value)
			}
		}
	}
}
