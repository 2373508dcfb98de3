package ebit

import (
	"runtime"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/hajimehoshi/ebiten/v2"
	"github.com/hajimehoshi/ebiten/v2/inpututil"

	"highwater/viz/app"
)

// input turns mouse and keys of a window into calls of the session. In a browser the page
// does that, since there a canvas must not keep what belongs to the document.
type input struct {
	x, y   int
	cursor string
	inside bool
	down   bool
	keys   []ebiten.Key
	held   ebiten.Key // the key that repeats
	repeat time.Time  // when it repeats next; zero if none does
}

// How long a key is held before it repeats, and how often then. Ebitengine hides the system's
// repeat.
const (
	repeatAfter = 400 * time.Millisecond
	repeatEvery = 90 * time.Millisecond
)

func (in *input) busy() bool { return in.down || !in.repeat.IsZero() }

func (in *input) read(s Session, scale float32, now time.Time) {
	if scale <= 0 {
		return
	}
	in.pointer(s, scale)
	in.wheel(s, scale)
	in.keyboard(s, now)
	cursor, mode := s.Cursor(), ebiten.CursorModeVisible
	if cursor == in.cursor {
		return
	}
	if in.cursor = cursor; cursor == "none" {
		mode = ebiten.CursorModeHidden
	}
	ebiten.SetCursorMode(mode)
	switch cursor {
	case "text":
		ebiten.SetCursorShape(ebiten.CursorShapeText)
	case "pointer":
		ebiten.SetCursorShape(ebiten.CursorShapePointer)
	case "grab":
		ebiten.SetCursorShape(ebiten.CursorShapeMove)
	default:
		ebiten.SetCursorShape(ebiten.CursorShapeDefault)
	}
}

// pointer follows the mouse. On a desktop, the system reports a finger as one.
func (in *input) pointer(s Session, scale float32) {
	pixelX, pixelY := ebiten.CursorPosition()
	x, y := float32(pixelX)/scale, float32(pixelY)/scale
	if pixelX != in.x || pixelY != in.y {
		in.x, in.y = pixelX, pixelY
		s.Pointer(x, y, app.PointerMove)
	}
	if inpututil.IsMouseButtonJustPressed(ebiten.MouseButtonLeft) {
		in.down = true
		s.Pointer(x, y, app.PointerDown)
	}
	if in.down && inpututil.IsMouseButtonJustReleased(ebiten.MouseButtonLeft) {
		in.down = false
		s.Pointer(x, y, app.PointerUp)
	}
	if inside := ebiten.IsFocused(); inside != in.inside {
		in.inside = inside
		if !inside {
			s.Pointer(x, y, app.PointerLeave)
		}
	}
}

// wheelStep is how many points one unit of a wheel moves; a list doubles that. The unit is a notch,
// but on a Mac ten points of a trackpad.
func wheelStep(system string) float32 {
	const notch, trackpad = 40, 5
	if system == "darwin" {
		return trackpad
	}
	return notch
}

func (in *input) wheel(s Session, scale float32) {
	dx, dy := ebiten.Wheel()
	if dx == 0 && dy == 0 {
		return
	}
	step := wheelStep(runtime.GOOS)
	s.Wheel(float32(in.x)/scale, float32(in.y)/scale,
		float32(-dx)*step, float32(-dy)*step, ebiten.IsKeyPressed(ebiten.KeyControl))
}

func (in *input) keyboard(s Session, now time.Time) {
	// Text goes first, so that Enter submits what was typed in the same update, and a key that
	// opens a text field does not type into it.
	text := string(ebiten.AppendInputChars(nil))
	if editor, ok := s.(interface{ Type(text string) }); ok && text != "" {
		editor.Type(text)
	}
	in.keys = closingKeysLast(inpututil.AppendJustPressedKeys(in.keys[:0]))
	for _, k := range in.keys {
		if modifier(k) {
			continue
		}
		name := chord(k, text)
		if text != "" {
			// Control counts as held for the whole update in which it is released. Shortcuts
			// produce no text, so these keys were typed without it.
			name = strings.TrimPrefix(name, "Control+")
		}
		s.Key(name)
		in.repeat = time.Time{}
		if repeats(s, k) {
			in.held, in.repeat = k, now.Add(repeatAfter)
		}
	}
	if in.repeat.IsZero() {
		return
	}
	if !ebiten.IsKeyPressed(in.held) {
		in.repeat = time.Time{}
	} else if !now.Before(in.repeat) {
		in.repeat = now.Add(repeatEvery)
		s.Key(chord(in.held, ""))
	}
}

// closingKeysLast reorders the keys of one update, which Ebitengine lists by name. A key typed into
// a field would otherwise act as a shortcut once Enter or Escape has closed the field.
func closingKeysLast(keys []ebiten.Key) []ebiten.Key {
	for _, k := range []ebiten.Key{ebiten.KeyEnter, ebiten.KeyNumpadEnter, ebiten.KeyEscape} {
		if i := slices.Index(keys, k); i >= 0 {
			keys = append(slices.Delete(keys, i, i+1), k)
		}
	}
	return keys
}

func modifier(k ebiten.Key) bool {
	name := k.String()
	for _, m := range []string{"Shift", "Control", "Alt", "Meta"} {
		if strings.HasPrefix(name, m) {
			return true
		}
	}
	return false
}

// repeats lists the keys that one holds to go through a lesson, a list or a text.
func repeats(s Session, k ebiten.Key) bool {
	if k == ebiten.KeyPageDown || k == ebiten.KeyPageUp {
		pager, ok := s.(interface{ RepeatsPaging() bool })
		return ok && pager.RepeatsPaging()
	}
	return strings.HasPrefix(k.String(), "Arrow") || k == ebiten.KeyBackspace ||
		k == ebiten.KeyDelete
}

// chord is the key with its modifiers in the words of KeyboardEvent.code. It takes the text that
// was typed with the key, because a layout may have a sign on any key, with Shift or AltGr.
func chord(k ebiten.Key, typed string) string {
	label := ebiten.KeyName(k) // "" for a key that types nothing
	isPlainDigitKey := typed == label && strings.HasPrefix(code(k), "Digit")
	if signCodes[typed] != "" && label != "" && !isPlainDigitKey {
		return signCodes[typed]
	}
	withControl := ebiten.IsKeyPressed(ebiten.KeyControl) || ebiten.IsKeyPressed(ebiten.KeyMeta)
	name := codeInLayout(code(k), label, withControl)
	if ebiten.IsKeyPressed(ebiten.KeyShift) {
		name = "Shift+" + name
	}
	if ebiten.IsKeyPressed(ebiten.KeyAlt) {
		name = "Alt+" + name
	}
	if withControl {
		name = "Control+" + name
	}
	return name
}

// code is Ebitengine's name of a key, with the prefix that the browser's names of letters have.
func code(k ebiten.Key) string {
	name := k.String()
	if len(name) == 1 && name[0] >= 'A' && name[0] <= 'Z' {
		return "Key" + name
	}
	return name
}

// signCodes name the signs that are shortcuts by their keys on a US keyboard.
var signCodes = map[string]string{"+": "Equal", "=": "Equal", "-": "Minus", "?": "Slash",
	"[": "BracketLeft", "]": "BracketRight", "`": "Backquote", ".": "Period"}

// codeInLayout names a key by what the layout has on it, so that Ctrl+A is the key that writes an
// A. A key without a Latin letter, as in Russian, keeps the name of its position on a US keyboard.
// web/js/key-code.js has the same rule.
func codeInLayout(position, label string, withControl bool) string {
	isASCII := len(label) == 1
	switch {
	case !isASCII, strings.HasPrefix(position, "Digit"):
		return position
	case unicode.IsLetter(rune(label[0])):
		return "Key" + strings.ToUpper(label)
	case withControl && signCodes[label] != "":
		return signCodes[label]
	case strings.HasPrefix(position, "Key"): // a sign, and that letter is elsewhere
		return "Unidentified"
	}
	return position
}
