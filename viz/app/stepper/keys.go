package stepper

import (
	"strconv"
	"strings"

	"highwater/viz/parts/stepview"
)

// The commands without an argument, besides those of the sheets.
const (
	OnLine     = "steps on"
	HarmLine   = "steps harm"
	offLine    = "steps off"
	nextLine   = "steps next"
	backLine   = "steps back"
	whyLine    = "steps why"
	unfoldLine = "steps unfold"
	foldLine   = "steps fold"
	toTextLine = "panel review"
)

func (s *Stepper) leaveLine() string {
	if s.FromText {
		return toTextLine
	}
	return offLine
}

func lineTo(index int) string { return "steps to=" + strconv.Itoa(index) }

// KeyLine returns the command for a key that has its own meaning in the steps, or "" for any other
// key.
func (s *Stepper) KeyLine(chord string) string {
	if n, isDigit := strings.CutPrefix(chord, "Digit"); isDigit && s.sheet == stepview.Records {
		return "steps record=" + n
	}
	if s.isTable && s.FromSandbox && chord == "Escape" {
		return offLine
	}
	if s.isTable && chord != "ArrowRight" && chord != "Space" {
		return ""
	}
	switch chord {
	case "ArrowRight", "Shift+ArrowRight", "ArrowDown", "PageDown", "Space":
		return nextLine
	case "ArrowLeft", "Shift+ArrowLeft", "ArrowUp", "PageUp":
		return backLine
	case "Home":
		return lineTo(0)
	case "End":
		return lineTo(len(s.toldTurns) - 1)
	case "Enter":
		if s.current().Message == nil {
			return unfoldLine
		}
		return stepview.Fields.Line()
	case "Backspace":
		return foldLine
	case "KeyR":
		return stepview.Records.Line()
	case "Escape":
		if s.sheet != stepview.NoSheet {
			return s.sheet.Line()
		}
		return s.leaveLine()
	}
	return ""
}
