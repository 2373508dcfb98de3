package desktop

import (
	"slices"

	"highwater/viz/theme"
)

// The keys of the window, as they are shown and with the text that tells what they do. The player's
// own keys are listed between the two groups.
var (
	focusKeys = [][2]string{
		{"Tab, Shift Tab", "desktop.key-focus"},
		{"Enter, Space", "desktop.key-press"},
		{"← →", "desktop.key-slider"},
		{"↑ ↓", "desktop.key-scroll"},
		{"1 … 9", "desktop.key-answer"},
	}
	windowKeys = [][2]string{
		{"F5", "desktop.present"},
		{"F11", "desktop.fullscreen"},
		{"B", "desktop.blank"},
		{"Esc", "desktop.key-escape"},
		{"Alt ←", "desktop.back"},
		{"Ctrl +", "desktop.larger"},
		{"Ctrl −", "desktop.smaller"},
		{"Ctrl 0", "desktop.normal-size"},
		{"Ctrl 1", consoleTab},
		{"Ctrl 2", stateTab},
		{"Ctrl 3", stepsTab},
		{"Ctrl 4", notesTab},
		{"Ctrl E", "desktop.key-history"},
		{"Ctrl Enter", "desktop.key-history-run"},
		{"Ctrl F", "front.own-find"},
		{"Ctrl O", "desktop.open-file"},
		{"Ctrl Shift O", "desktop.open-folder"},
		{"Ctrl L, Ctrl V", "desktop.open-link"},
		{"Ctrl C", "desktop.copy-link"},
		{"Ctrl S", "desktop.key-save"},
		{"Ctrl Q", "desktop.quit"},
	}
)

// showKeys lists all keys of a lesson.
func (a *App) showKeys() {
	translated := func(keys [][2]string) [][2]string {
		keys = slices.Clone(keys)
		for i := range keys {
			keys[i][1] = a.say(keys[i][1])
		}
		return keys
	}
	a.setDialog(&dialog{title: a.say("ui.keys"), submit: a.closeDialog, body: func(c *column) {
		c.keys(a.say("desktop.keys-focus"), translated(focusKeys))
		c.keys(a.say("front.lesson"), a.session.Status().Keys)
		c.keys(a.say("desktop.keys-window"), translated(windowKeys))
	}})
}

func (c *column) keys(title string, keys [][2]string) {
	const nameWidth = 170
	c.heading(title)
	for _, key := range keys {
		name, meaning := *c, *c
		name.width = min(nameWidth, c.width*0.4)
		meaning.x, meaning.width = c.x+name.width, c.width-name.width
		name.verbatim(key[0], c.kit.T.Data(theme.Body).Bold())
		meaning.paragraph(key[1])
		c.y = max(name.y, meaning.y)
	}
}
