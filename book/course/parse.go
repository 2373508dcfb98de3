package course

import (
	"errors"
	"fmt"
	"strings"
)

// Parse reads a routes file.
func Parse(text string) (Routes, error) {
	var routes Routes
	for i, line := range strings.Split(strings.TrimPrefix(text, "\uFEFF"), "\n") {
		words := strings.Fields(line)
		if len(words) == 0 || words[0][0] == '#' {
			continue
		}
		if err := routes.declare(words[0], words[1:]); err != nil {
			return nil, fmt.Errorf("routes.txt:%d: %w", i+1, err)
		}
	}
	if len(routes) == 0 {
		return nil, errors.New("routes.txt: no routes")
	}
	for _, r := range routes {
		if len(r.Required()) == 0 {
			return nil, fmt.Errorf("routes.txt: route %s has no required lesson", r.ID)
		}
	}
	return routes, nil
}

func (rs *Routes) declare(keyword string, args []string) error {
	if len(args) != 1 {
		return fmt.Errorf("%q takes one name, not %d", keyword, len(args))
	}
	if keyword == "route" || keyword == "chapter" {
		if rs.Find(args[0]) != nil {
			return fmt.Errorf("route %s is declared twice", args[0])
		}
		*rs = append(*rs, &Route{ID: args[0], IsChapter: keyword == "chapter"})
		return nil
	}
	if len(*rs) == 0 {
		return fmt.Errorf("%q comes before the first route", keyword)
	}
	r := (*rs)[len(*rs)-1]
	switch keyword {
	case "opens", "picture":
		lesson, stop, _ := strings.Cut(args[0], "/")
		if r.Index(lesson) < 0 || stop == "" {
			return fmt.Errorf("write: %s LESSON/STOP, with a lesson listed above", keyword)
		}
		if keyword == "opens" {
			r.Opening = Stop{lesson, stop}
		} else {
			r.Picture = Stop{lesson, stop}
		}
	case "moved":
		anchor, to, _ := strings.Cut(args[0], ">")
		if anchor == "" || to == "" {
			return errors.New("write: moved ANCHOR>ADDRESS")
		}
		r.Moved = append(r.Moved, Moved{Anchor: anchor, To: to})
	case "hook":
		named := rs.Find(args[0])
		if named == nil || named.Picture == (Stop{}) || rs.Hook() != nil {
			return errors.New("write: hook ROUTE, once, with a route that has a picture above")
		}
		named.hook = true
	case "lesson", "optional", "answer":
		if r.Index(args[0]) >= 0 {
			return fmt.Errorf("lesson %s is already on route %s", args[0], r.ID)
		}
		r.Lessons = append(r.Lessons, Lesson{ID: args[0], Optional: keyword != "lesson",
			Answer: keyword == "answer"})
	default:
		return fmt.Errorf("unknown keyword %q", keyword)
	}
	return nil
}
