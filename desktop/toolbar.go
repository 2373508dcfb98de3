package desktop

import (
	"slices"
	"strconv"

	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

const (
	iconButtonWidth = 38
	titleRoom       = 200 // what the tools leave to the place and the title

	toolbarMarginMax   = 24 // at the left and at the right
	toolbarMarginRatio = 40 // A narrow toolbar has margins of its width divided by this number.
	toolbarPadding     = 7  // above and below the buttons
	toolGap            = 6  // between two buttons
	toolGroupGap       = 10 // between two groups, in addition to toolGap
	backButtonGap      = 12 // between the back button and the title
	chevronRoom        = 26 // between the chapter and the title
	chevronSize        = 9
)

func (a *App) drawToolbar() {
	if a.toolbarHides() && !a.toolbarRevealed && a.dialog == nil {
		return
	}
	t := a.kit.T
	bar, _ := a.layout.window.CutTop(toolbarHeight, 0)
	a.kit.Rect(bar, draw.Fill(t.Panel))
	a.kit.Rect(draw.B(0, bar.H-1, bar.W, 1), draw.Fill(t.Line))
	a.register(bar, "toolbar", "", control{})
	rest := bar.Pad(min(toolbarMarginMax, bar.W/toolbarMarginRatio), toolbarPadding)
	add := func(act action, width float32) {
		var b draw.Box
		b, rest = rest.CutRight(width, toolGap)
		a.button(b, "toolbar/"+act.label, act)
	}
	add(action{label: a.say("desktop.menu"), icon: ui.Menu, run: a.showMainMenu,
		on: a.dialog != nil && a.dialog.anchor == a.menuAnchor()}, iconButtonWidth)
	if act := a.backAction(); act.run != nil {
		var back draw.Box
		back, rest = rest.CutLeft(a.buttonWidth(act.label), backButtonGap)
		a.button(back, "toolbar/back", act)
	}
	// The menu has all of these too, so a narrow window can leave groups out.
	for _, group := range append([][]action{a.answerTools()}, a.tools()...) {
		if len(group) == 0 {
			continue
		}
		width := float32(0)
		for _, act := range group {
			width += a.toolWidth(act) + toolGap
		}
		if width > rest.W-titleRoom {
			break
		}
		for _, act := range slices.Backward(group) {
			add(act, a.toolWidth(act))
		}
		rest.W -= toolGroupGap
	}
	a.drawTitle(rest)
}

func (a *App) toolWidth(act action) float32 {
	if act.icon != ui.NoIcon {
		return iconButtonWidth
	}
	return a.buttonWidth(act.label)
}

// drawTitle names the lesson, after its chapter if there is room.
func (a *App) drawTitle(b draw.Box) {
	t, status := a.kit.T, a.session.Status()
	p := a.book.page
	if a.screen == pageScreen {
		a.kit.TextIn(b, a.pageName(p), t.Words(theme.Head).Bold())
		return
	}
	if a.screen != lessonScreen {
		a.kit.TextIn(b, "Highwater", t.Words(theme.Head).Bold())
		return
	}
	title, part := t.Words(theme.Head).Bold(), t.Words(theme.Body).In(t.Mute)
	text := font.Plain(status.Title)
	width := part.Width(status.Part) + chevronRoom
	if status.Part != "" && status.History == nil && width+title.Width(text) <= b.W {
		a.kit.TextIn(b, status.Part, part)
		a.kit.Icon(ui.Right, draw.P(b.X+width-chevronRoom/2, b.Mid().Y), chevronSize, t.Mute)
		_, b = b.CutLeft(width, 0)
	} else if title.Width(text) > b.W {
		title = t.Words(theme.Body).Bold()
	}
	a.kit.TextIn(b, text, title)
}

// tools are the groups of buttons beside the menu, from right to left.
func (a *App) tools() [][]action {
	status := a.session.Status()
	switch {
	case a.screen == startScreen, a.screen == answerScreen:
		return [][]action{a.languageActions()}
	case a.screen == pageScreen:
		return a.pageTools()
	case a.screen == filesScreen:
		return [][]action{a.inspectorTools()}
	case status.History != nil:
		return [][]action{{a.linesAction()}, {a.examplesAction()}, {a.shareAction()}}
	case status.Turn != nil:
		return [][]action{{a.shareAction()}}
	case !status.Experimenting && !a.panelVisible():
		return [][]action{{{label: a.say(stepsTab), run: a.command("steps on"),
			off: status.HasNoSteps}}}
	}
	undo := action{label: a.say("ui.undo"), icon: ui.Undo, run: a.command("undo"),
		off: !status.CanUndo}
	share := a.shareAction()
	if status.Incident != nil {
		return a.machineTools(undo, share)
	}
	groups := [][]action{{undo, share}}
	if c := status.Beside; c != nil {
		groups = append(groups,
			[]action{{label: c.Label, icon: ui.Split, on: c.On, run: a.command(c.Line)}})
	}
	return append(groups, a.panelActions())
}

func (a *App) shareAction() action {
	return action{label: a.say("page.share"), icon: ui.Share, run: a.showShare}
}

// machineTools are few. Until a panel is open, the console stands for all of them.
func (a *App) machineTools(undo, share action) [][]action {
	panels := a.panelActions()
	if !a.panelVisible() {
		console := panels[slices.Index(tabs, consoleTab)]
		panels = []action{console}
	}
	groups := [][]action{{share}, panels,
		{{label: a.say("front.differences"), run: a.showDifferences}}}
	if !undo.off {
		groups[0] = []action{undo, share}
	}
	return groups
}

func (a *App) command(text string) func() { return func() { a.do(text) } }

func (a *App) panelActions() (list []action) {
	for i, tab := range tabs {
		list = append(list, action{label: a.say(tab), keys: "Ctrl " + strconv.Itoa(i+1),
			on: a.panel.tab == tab, run: func() { a.togglePanel(tab) }, apart: i == 0})
	}
	return list
}
