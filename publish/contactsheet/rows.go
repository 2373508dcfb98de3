package contactsheet

import (
	"slices"
	"strings"

	"highwater/book/link"
	"highwater/explain/subject"
	"highwater/publish/inventory"
)

// Row is one kind of thing that can be named in a figure.
type Row struct {
	Label string // the key of a text
	// Of completes the label with stops or a move.
	Of    string
	Items []Item
}

// Item is a name to copy. Words are those that are drawn in it, if the name alone does not tell.
type Item struct{ Name, Words string }

// List gives each scene its rows. The function lists the figure of a link.
func (s *Sheet) List(of func(link string) (*inventory.List, error)) error {
	for _, v := range s.Variants {
		for i, scene := range v.Scenes {
			if scene.Block == "" {
				continue
			}
			figure := link.To(s.Lesson).With("ui", "bare").With("variant", v.ID)
			list, err := of(figure.Merge(scene.Keys).String())
			if err != nil {
				return err
			}
			v.Scenes[i].Rows = rowsOf(list, s.lang)
		}
	}
	return nil
}

func rowsOf(list *inventory.List, lang string) []Row {
	rows := []Row{plainRow("sheet.control", list.Control), plainRow("sheet.moves", list.Moves...)}
	if list.IsMachine {
		move := list.Suggested
		if list.SuggestedOn != "" {
			move += " (" + list.SuggestedOn + ")"
		}
		rows = append(rows, plainRow("sheet.suggested", move))
	}
	rows = append(rows, objectRows(list, lang)...)
	rows = append(rows, plainRow("sheet.names", list.Names...),
		plainRow("sheet.wide-only", list.WideOnly...), plainRow("sheet.unseen", list.Unseen...))
	return slices.DeleteFunc(rows, func(row Row) bool { return len(row.Items) == 0 })
}

func plainRow(label string, names ...string) Row {
	row := Row{Label: label}
	for _, name := range names {
		if name != "" {
			row.Items = append(row.Items, Item{Name: name})
		}
	}
	return row
}

// objectRows has one row for the objects that are drawn at the same times.
func objectRows(list *inventory.List, lang string) []Row {
	rows := []Row{{Label: "sheet.objects"}}
	for _, term := range list.Objects {
		object, _ := list.Find(term)
		label, of := whenDrawn(list, object)
		at := slices.IndexFunc(rows, func(r Row) bool { return r.Label == label && r.Of == of })
		if at < 0 {
			at, rows = len(rows), append(rows, Row{Label: label, Of: of})
		}
		rows[at].Items = append(rows[at].Items, Item{Name: term, Words: object.Words[lang]})
	}
	for _, prefix := range subject.Numbered {
		if first, all := list.Numbers(prefix); first != "" {
			rows[0].Items = append(rows[0].Items, Item{Name: first, Words: all})
		}
	}
	slices.SortStableFunc(rows, func(a, b Row) int { return strings.Compare(a.Label, b.Label) })
	return rows
}

func whenDrawn(list *inventory.List, object inventory.Object) (label, of string) {
	switch {
	case object.Move != "":
		return "sheet.objects-move", object.Move
	case list.IsMachine && !object.AtOnce, object.Passing:
		return "sheet.objects-later", ""
	case list.IsMachine || len(object.Stops) == len(list.Stops):
		return "sheet.objects", ""
	case len(object.Stops) == 0:
		return "sheet.objects-value", ""
	}
	return "sheet.objects-at", strings.Join(object.Stops, ", ")
}
