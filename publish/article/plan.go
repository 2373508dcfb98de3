package article

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"highwater/publish/plans"
)

// A plan is a document whose blocks name the sections of another one. Its prose is a comment.

// ReadPlan parses a built-in plan, or else a file.
func ReadPlan(name string) (plan *Document, err error) {
	if text, isBuiltIn := plans.Text(name); isBuiltIn {
		plan, err = Parse("plan "+name, text)
	} else {
		plan, err = Read(name)
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("there is no plan %q; expected %s, or a Markdown file", name,
			strings.Join(plans.Names, ", "))
	}
	if err != nil {
		return nil, err
	}
	plan.readOutline() // for its mistakes
	entries := plan.entries()
	if len(entries) == 0 && plan.err() == nil {
		return nil, fmt.Errorf("%s is not a plan: it has no highwater block with a section", name)
	}
	for _, f := range entries {
		if f.value("section") == "" {
			f.problems.add(f.line, "a block of a plan needs `section: WORDS OF A HEADING`")
		}
	}
	return plan, plan.err()
}

// ReadWithPlan parses a file, with the blocks of a plan in it unless the plan's name is empty.
func ReadWithPlan(name, planName string) (*Document, error) {
	post, err := Read(name)
	if err != nil || planName == "" {
		return post, err
	}
	plan, err := ReadPlan(planName)
	if err != nil {
		return nil, err
	}
	return post.With(plan)
}

// entries are the blocks that belong to a section, in the order of their lines.
func (d *Document) entries() []*Figure {
	entries := slices.DeleteFunc(d.blocks(), (*Figure).isDefaults)
	slices.SortFunc(entries, func(a, b *Figure) int { return a.line - b.line })
	return entries
}

// Source returns the Markdown of the document, with its blocks as they are written.
func (d *Document) Source() []byte { return d.source }

// Section returns the words with which a block names its section.
func (f *Figure) Section() string { return f.value("section") }
