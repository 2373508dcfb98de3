package folder

import (
	"bytes"
	"fmt"
	"maps"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"
)

// plan is what Write is going to do in one folder. Making it changes nothing.
type plan struct {
	*Folder
	// writes leaves out the files that are right already: upload tools compare their times.
	writes, deletions []string
	// copies are those of them whose hash is unknown.
	copies []string
	// obstacles has a line for each file of the user's that is in the way.
	obstacles []string
	// during is the list while the files change, and after is the list at the end.
	during, after list
}

// comparison has what decides the fate of one file, besides its entry in the list.
type comparison struct {
	name            string
	present, wanted hash
}

func (f *Folder) plan() (*plan, error) {
	now, err := f.readList()
	if err != nil {
		return nil, err
	}
	if !bytes.Equal(now, f.stored) {
		return nil, fmt.Errorf("another run has written to %s meanwhile; run the commands that "+
			"share it one at a time", f.dir)
	}
	files, err := f.compare()
	if err != nil {
		return nil, err
	}
	p := &plan{Folder: f, during: maps.Clone(f.written), after: maps.Clone(f.written)}
	for _, c := range files {
		p.add(c)
	}
	return p, nil
}

// compare reads the files that are wanted, and those that are to go.
func (f *Folder) compare() ([]comparison, error) {
	names := slices.Clone(f.order)
	for _, name := range f.Names() {
		if _, isWanted := f.wanted[name]; !isWanted && !f.kept[name] && !f.isShared {
			names = append(names, name)
		}
	}
	files := make([]comparison, len(names))
	return files, inParallel(len(names), func(i int) (err error) {
		name := names[i]
		if strings.ContainsAny(name, "\r\n") {
			return fmt.Errorf("%q: the name of a file must not have a line break", name)
		}
		files[i].name = name
		if body, isWanted := f.wanted[name]; isWanted {
			files[i].wanted = hashOf(body)
		}
		files[i].present, err = hashAt(f.path(name))
		return err
	})
}

func (p *plan) add(c comparison) {
	written, path := p.written[c.name].written, p.path(c.name)
	p.after[c.name] = entry{written: c.wanted}
	if c.wanted == "" {
		delete(p.after, c.name)
	}
	switch {
	case c.present == c.wanted:
		return
	case c.present == "":
	case written == "" || c.present == notAFile || c.wanted == "" && isLink(path):
		p.obstacles = append(p.obstacles, path+" exists and was not written by this command")
	case written == unknown:
		p.copies = append(p.copies, c.name)
	case c.present != written:
		p.obstacles = append(p.obstacles, path+" has been edited since it was written")
	}
	if c.wanted == "" {
		p.deletions = append(p.deletions, c.name)
		return
	}
	p.writes = append(p.writes, c.name)
	p.during[c.name] = entry{written: written, next: c.wanted}
}

// namedMost is the number of files that a refusal names. A minifier edits thousands.
const namedMost = 50

// Refusal is a type so that a command can print a line for each file, and then the advice.
type Refusal []string

func (r Refusal) Error() string { return strings.Join(r, "\n") }

func refusal(plans []*plan) error {
	var lines []string
	for _, p := range plans {
		lines = append(lines, slices.Sorted(slices.Values(p.obstacles))...)
	}
	if len(lines) == 0 {
		return nil
	}
	if len(lines) > namedMost {
		lines = append(lines[:namedMost], fmt.Sprintf("and more files (%d)", len(lines)-namedMost))
	}
	return Refusal(append(lines, "nothing was changed; move or delete what is named above and run "+
		"the command again, or choose another directory"))
}

func inParallel(count int, do func(i int) error) error {
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for i := range count {
		group.Go(func() error { return do(i) })
	}
	return group.Wait()
}
