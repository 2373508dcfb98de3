package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

type file struct {
	name  string
	views []*view
}

type view struct {
	name, about string
	uses        []string
	fields      []field
}

type field struct{ storage, name, goType, comment string }

// parse reads the table. The head of views.txt describes its format.
func parse(table string) (files []*file, err error) {
	for i, line := range strings.Split(table, "\n") {
		switch {
		case line == "" || line[0] == '#':
		case line[0] == '[':
			files = append(files, &file{name: strings.Trim(line, "[]") + "_gen.go"})
		case len(files) == 0:
			err = errors.New("expected [NAME]")
		case line[0] == ' ':
			err = files[len(files)-1].addField(line)
		default:
			err = files[len(files)-1].addView(line)
		}
		if err != nil {
			return nil, fmt.Errorf("views.txt:%d: %w", i+1, err)
		}
	}
	return files, nil
}

func (f *file) addView(line string) error {
	head, about, _ := strings.Cut(line, ": ")
	words := strings.Fields(head)
	if len(words) < 2 || about == "" {
		return errors.New("expected NAME USE...: WHAT")
	}
	for _, use := range words[1:] {
		if writers[use] == nil {
			return fmt.Errorf("unknown use %q", use)
		}
	}
	f.views = append(f.views, &view{name: words[0], uses: words[1:], about: about})
	return nil
}

func (f *file) addField(line string) error {
	head, comment, _ := strings.Cut(line, " : ")
	words := strings.Fields(head)
	if len(words) == 2 {
		words = append(words, "int64")
	}
	if len(words) != 3 || len(f.views) == 0 {
		return errors.New("expected STORAGE NAME [TYPE] [: COMMENT] below a view")
	}
	v := f.views[len(f.views)-1]
	if slices.ContainsFunc(v.fields, func(other field) bool { return other.storage == words[0] }) {
		return fmt.Errorf("%s has two names for %s", v.name, words[0])
	}
	v.fields = append(v.fields,
		field{storage: words[0], name: words[1], goType: words[2], comment: comment})
	return nil
}
