package charset

import (
	"bytes"
	"encoding/binary"
	"io"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// HeadSize is how many bytes at the start of a file decide its encoding.
const HeadSize = 1024

// Mark is the byte order mark in UTF-8.
const Mark = "\ufeff"

// Decode returns the text in UTF-8, without byte order marks at its start. Bytes that are not
// UTF-16 are returned as they are, even if they are not valid UTF-8.
func Decode(data []byte) string {
	if order := detect(data); order != nil {
		data, _ = appendUTF16(nil, data, order, true)
	}
	return strings.TrimLeft(string(data), Mark)
}

// detect returns the byte order of UTF-16, or nil for any other encoding.
func detect(head []byte) binary.ByteOrder {
	head = head[:min(len(head), HeadSize)]
	switch {
	case bytes.HasPrefix(head, []byte("\xff\xfe")):
		return binary.LittleEndian
	case bytes.HasPrefix(head, []byte("\xfe\xff")):
		return binary.BigEndian
	case fits(head, binary.LittleEndian):
		return binary.LittleEndian
	case fits(head, binary.BigEndian):
		return binary.BigEndian
	}
	return nil
}

// fits recognises UTF-16 without a mark: it starts with two ASCII characters, or most of it is
// below U+0900, where the high byte is a control character that UTF-8 text does not have.
// Zeros are skipped, since rotation and crashes pad logs with them.
func fits(head []byte, order binary.ByteOrder) bool {
	units, ascii, low := 0, 0, 0
	for ; len(head) >= 2; head = head[2:] {
		unit := order.Uint16(head)
		if unit == 0 {
			continue
		}
		units++
		if '\t' <= unit && unit < utf8.RuneSelf {
			ascii++
		}
		if unit < 0x900 {
			low++
		}
		if units == 2 && ascii == 2 {
			return true
		}
	}
	return ascii == 1 && units == 1 || units >= 4 && 2*low > units
}

// appendUTF16 converts whole characters and returns the bytes that need more input. At the end of
// the input those become U+FFFD.
func appendUTF16(out, in []byte, order binary.ByteOrder, atEOF bool) (_, rest []byte) {
	for ; len(in) >= 2; in = in[2:] {
		r := rune(order.Uint16(in))
		if utf16.IsSurrogate(r) && len(in) < 4 && !atEOF {
			break
		}
		if utf16.IsSurrogate(r) && len(in) >= 4 {
			r = utf16.DecodeRune(r, rune(order.Uint16(in[2:])))
			if r != utf8.RuneError {
				in = in[2:]
			}
		}
		out = utf8.AppendRune(out, r)
	}
	if atEOF && len(in) > 0 {
		return utf8.AppendRune(out, utf8.RuneError), nil
	}
	return out, in
}

// NewReader is Decode for a stream that starts with head, which was peeked from it. It keeps the
// byte order mark, as Mark.
func NewReader(head []byte, in io.Reader) io.Reader {
	order := detect(head)
	if order == nil {
		return in
	}
	return &utf16Reader{in: in, order: order, raw: make([]byte, 0, 32<<10)}
}

type utf16Reader struct {
	in    io.Reader
	order binary.ByteOrder
	raw   []byte
	// decoded[sent:] has not been returned yet.
	decoded []byte
	sent    int
	err     error
}

// Read returns the input's error after all that came before it.
func (r *utf16Reader) Read(p []byte) (int, error) {
	for r.sent == len(r.decoded) {
		if r.err != nil {
			return 0, r.err
		}
		var n int
		var rest []byte
		n, r.err = r.in.Read(r.raw[len(r.raw):cap(r.raw)])
		r.decoded, rest = appendUTF16(r.decoded[:0], r.raw[:len(r.raw)+n], r.order, r.err != nil)
		r.raw, r.sent = append(r.raw[:0], rest...), 0
	}
	n := copy(p, r.decoded[r.sent:])
	r.sent += n
	return n, nil
}

// IsText reports whether the start of a file is text. It allows runs of zeros and a few stray
// control characters, which real logs have.
func IsText(head []byte) bool {
	text := strings.Trim(Decode(head[:min(len(head), HeadSize)]), "\x00")
	const binaryHeader = 64 // a segment of long text values has little else that is binary
	return fewControls(text) && fewControls(text[:min(len(text), binaryHeader)])
}

// fewControls counts a run of zeros as one control character. The text does not start with one.
func fewControls(text string) bool {
	controls := 0
	for i := range len(text) {
		c := text[i]
		isControl := c < '\t' || c > '\r' && c < ' ' && c != '\x1b'
		continuesZeros := c == 0 && text[i-1] == 0
		if isControl && !continuesZeros {
			controls++
		}
	}
	const bytesPerControl = 32
	return controls*bytesPerControl <= len(text)
}

// Shorten cuts a text of more than most bytes between two letters, and marks the cut.
func Shorten(s string, most int) string {
	if len(s) <= most {
		return s
	}
	return strings.ToValidUTF8(s[:most], "") + "…"
}
