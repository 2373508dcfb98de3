package article

import _ "embed" // for the hook's lesson

//go:embed hook.lesson
var hookLesson string

// HookBlock is the figure that the front page and the app open with.
func HookBlock() string {
	return "```highwater\nscene: headline\nlines: titles\n\n" + hookLesson + "```\n"
}

// The anchors in the hook's chapter to which both lead on: its machine, and its evidence.
const HookMachine, HookEvidence = "cause-it", "is-it-real"
