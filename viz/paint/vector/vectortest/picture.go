package vectortest

import (
	"encoding/json"
	"fmt"
	"maps"

	"highwater/viz/draw"
	"highwater/viz/paint/vector"
)

// Picture is a list of shapes, each with its fields that are not zero or empty.
type Picture []map[string]any

// Of is the picture of a frame, made without any earlier frame.
func Of(f *draw.Frame) (p Picture) {
	if err := p.Apply(new(vector.Encoder).Append(nil, f)); err != nil {
		panic(err)
	}
	return p
}

// Apply makes the changes of one frame.
func (p *Picture) Apply(changes []byte) error {
	var edits []any
	if err := json.Unmarshal(changes, &edits); err != nil {
		return fmt.Errorf("%w: %s", err, changes)
	}
	var done Picture
	rest := *p
	for _, edit := range edits {
		count, _ := edit.(float64)
		fields, isObject := edit.(map[string]any)
		switch {
		case !isObject && count > 0:
			done, rest = append(done, rest[:int(count)]...), rest[int(count):]
		case !isObject:
			rest = rest[int(-count):]
		case fields["k"] != nil:
			done = append(done, fields)
		default:
			maps.Copy(rest[0], fields)
			maps.DeleteFunc(rest[0], func(_ string, v any) bool { return v == "" || v == 0.0 })
			done, rest = append(done, rest[0]), rest[1:]
		}
	}
	*p = append(done, rest...)
	return nil
}

// Texts lists the texts of the picture.
func (p Picture) Texts() (texts []string) {
	for _, shape := range p {
		if text, ok := shape["t"].(string); ok {
			texts = append(texts, text)
		}
	}
	return texts
}
