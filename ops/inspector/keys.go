package inspector

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"

	"highwater/ops/compare"
	"highwater/ops/inspect"
	"highwater/viz/font"
)

// valueMax is how much of a value is shown.
const valueMax = 200

// value writes a value: as text if it is one, else its bytes.
func value(p []byte) string {
	if p == nil {
		return "∅"
	}
	return shortened(p, len(p))
}

// shortened writes the beginning p of a value, with a mark and its size if that is not all of it.
func shortened(p []byte, size int) string {
	text, used := beginning(p)
	if used < size {
		text += fmt.Sprintf("… (%d bytes)", size)
	}
	return text
}

// beginning writes the first bytes of p, and returns how many.
func beginning(p []byte) (text string, used int) {
	used = min(len(p), valueMax)
	if text := string(p[:used]); inspect.Visible(text) == text {
		return shown(text), used
	}
	used = min(used, valueMax/4)
	return "0x" + hex.EncodeToString(p[:used]), used
}

// cellText writes a key or a value of a survey.Cell, which keeps only valueMax bytes.
func cellText(p []byte) string {
	if p == nil {
		return "∅"
	}
	text, used := beginning(p)
	if used < len(p) || used == valueMax {
		text += "…"
	}
	return text
}

// keyText writes a key so that no other key looks the same: bare if it is simple, else quoted.
func keyText(key []byte) string {
	if key == nil {
		return "∅"
	}
	return displayable(key, compare.KeyText(key))
}

// keyCell is keyText for a table, where a longer key shows only its end, size and hash.
func keyCell(key []byte) string {
	const whole, tail = 36, 10
	if len(key) <= whole {
		return keyText(key)
	}
	sum := sha256.Sum256(key)
	return displayable(key, fmt.Sprintf("…%q (%d B, %x)", key[len(key)-tail:], len(key), sum[:4]))
}

// key is keyText for a paragraph. Copied text has the whole key, or only its number and size.
func (p *pic) key(key []byte, number int) string {
	switch {
	case p.masked || key == nil:
		return p.secret(key, number)
	case p.wholeKeys:
		return displayable(key, strconv.Quote(string(key)))
	case p.small:
		return keyCell(key)
	}
	return keyText(key)
}

// displayable escapes what a paragraph would change in a quoted key: markup, repeated spaces and
// characters that the fonts lack. It drops the quotes if nothing needs them.
func displayable(key []byte, quoted string) string {
	var b strings.Builder
	var previous rune
	for _, r := range quoted {
		switch {
		case r == '`' || r == '*' || r == ' ' && previous == ' ':
			fmt.Fprintf(&b, `\x%02x`, r)
		case !font.Has(font.Mono, r) || !font.Has(font.Sans, r):
			b.WriteString(strings.Trim(strconv.QuoteRuneToASCII(r), "'"))
		default:
			b.WriteRune(r)
		}
		previous = r
	}
	bare := string(key)
	if b.String() == `"`+bare+`"` && bare != "" && bare != "∅" && bare == strings.TrimSpace(bare) {
		return bare
	}
	return b.String()
}
