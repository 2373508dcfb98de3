package vector

import (
	"encoding/hex"
	"fmt"
	"unicode/utf16"

	"highwater/viz/draw"
)

// fields is a JSON object that is being written.
type fields []byte

// appendEdit writes the fields in which two shapes differ.
func appendEdit(out []byte, was, now *Shape) []byte {
	f := fields(append(out, '{'))
	f.text("k", string(was.Kind), string(now.Kind))
	f.length("x", was.X, now.X)
	f.length("y", was.Y, now.Y)
	f.length("w", was.W, now.W)
	f.length("h", was.H, now.H)
	f.length("r", was.Radius, now.Radius)
	f.text("d", was.Outline, now.Outline)
	f.text("t", was.Text, now.Text)
	f.text("c", was.Face, now.Face)
	f.length("z", was.Size, now.Size)
	f.length("l", was.Length, now.Length)
	f.colour("f", "fo", was.Fill, now.Fill)
	f.colour("s", "so", was.Stroke, now.Stroke)
	f.length("sw", was.StrokeWidth, now.StrokeWidth)
	f.text("sd", was.Dashes, now.Dashes)
	f.text("n", was.Names, now.Names)
	f.text("fi", was.Finding, now.Finding)
	return append(f, '}')
}

// separate adds a comma, unless an array or an object has just begun.
func separate(out []byte) []byte {
	if last := out[len(out)-1]; last == '[' || last == '{' {
		return out
	}
	return append(out, ',')
}

func (f *fields) name(name string) {
	*f = append(separate(*f), '"')
	*f = append(*f, name...)
	*f = append(*f, '"', ':')
}

func (f *fields) length(name string, was, now Tenths) {
	if was != now {
		f.name(name)
		*f = now.Append(*f)
	}
}

func (f *fields) text(name, was, now string) {
	if was == now {
		return
	}
	f.name(name)
	*f = append(*f, '"')
	for _, char := range now {
		if char == '"' || char == '\\' || char < ' ' || char > '~' {
			*f = AppendEscaped(*f, char)
		} else {
			*f = append(*f, byte(char))
		}
	}
	*f = append(*f, '"')
}

func (f *fields) colour(name, opacityName string, was, now draw.RGBA) {
	if was != now {
		f.text(name, Hex(was), Hex(now))
		f.text(opacityName, opacityOf(was), opacityOf(now))
	}
}

// Hex is a colour as rrggbb, or empty if it is transparent.
func Hex(c draw.RGBA) string {
	if c.A == 0 {
		return ""
	}
	return hex.EncodeToString([]byte{c.R, c.G, c.B})
}

// opacityOf is empty for the default.
func opacityOf(c draw.RGBA) string {
	if c.A == 0 || c.A == 255 {
		return ""
	}
	return Opacity(c.A)
}

// AppendEscaped writes a character as JSON and JavaScript escape it. Scripts are kept in ASCII,
// because some hosts send no charset.
func AppendEscaped(out []byte, char rune) []byte {
	for _, unit := range utf16.AppendRune(nil, char) {
		out = fmt.Appendf(out, `\u%04x`, unit)
	}
	return out
}
