package app

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/lesson"
	"highwater/core/line"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/i18n"
	"highwater/viz/internal/actions"
	"highwater/viz/internal/player"
	"highwater/viz/scene"
	"highwater/viz/view"
)

// offeredActions caches a task's actions, because finding them searches every menu.
type offeredActions struct {
	key  offeredKey
	list []view.TaskAction
}

type offeredKey struct {
	run  *player.Run
	task *lesson.Task
	step int
	lang i18n.Lang
	full bool
	// The objects of the picture, which name the actions, depend on these too.
	beat     float32
	view     view.View
	selected string
	closeUp  closeUp
}

// inTask reports whether the learner works on a lesson's task with only its own actions on screen.
func (s *Session) inTask() bool {
	return s.taskStop() != nil && !s.experimenting() && !s.figure.IsBare()
}

// openTask is the first task that is not done, or nil.
func (s *Session) openTask() *lesson.Task {
	if i := slices.IndexFunc(s.goals(), func(g Goal) bool { return !g.Done }); i >= 0 {
		return &s.taskStop().Tasks[i]
	}
	return nil
}

// headline is the largest line of a lesson's task: the open goal, or else the last result.
func (s *Session) headline() string {
	goals := s.goals()
	if len(goals) == 0 || s.run().Live() || s.menu.problem != "" {
		return ""
	}
	if task := s.openTask(); task != nil {
		return task.Text.In(string(s.lang))
	}
	return goals[len(goals)-1].Result
}

// taskActions are the menu entries and time jumps that the open task's last hint uses, always in
// the same order. One that is not possible now has no line, and while something plays none has.
func (s *Session) taskActions() []view.TaskAction {
	task := s.openTask()
	if !s.inTask() || task == nil || len(task.Hints) == 0 {
		return nil
	}
	offered := &s.progress.offered
	key := offeredKey{run: s.run(), task: task, step: s.playhead.Told(), lang: s.lang,
		full: s.figure.Full, beat: s.playhead.Beat, view: s.view, selected: s.selectedName,
		closeUp: s.closeUp}
	ready := s.Idle() && s.cannotAct() == ""
	if offered.key != key && (ready || offered.key.task != task || offered.key.lang != s.lang) {
		commands := commandsIn(task.Hints[len(task.Hints)-1].EN)
		list := append(s.objectActions(commands), s.timeActions(commands)...)
		for i, was := range offered.list { // a button that has been used keeps its words
			if offered.key.task == task && offered.key.lang == s.lang && list[i].Line == "" {
				list[i].Label, list[i].Name = was.Label, was.Name
			}
		}
		*offered = offeredActions{key, list}
	}
	if ready {
		return offered.list
	}
	list := slices.Clone(offered.list)
	for i := range list {
		list[i].Line = ""
	}
	return list
}

// objectActions has an action for each distinct command. One that no menu offers now has only its
// name.
func (s *Session) objectActions(commands []string) (list []view.TaskAction) {
	objects := s.clickableObjects()
	var seen []line.Line
	for _, text := range commands {
		command, _ := line.Parse(text) // commandsIn has parsed it
		once, _ := actions.OneClick(command)
		repeats := slices.ContainsFunc(seen, func(earlier line.Line) bool {
			others, does := actions.Does(earlier, once)
			return does && others == 0
		})
		if _, passesTime := timeIn(command); passesTime || repeats {
			continue
		}
		seen = append(seen, once)
		entry, found := s.entryThatDoes(command, objects)
		if !found {
			entry, found = s.entryThatDoes(once, objects)
		}
		if !found {
			entry.Label = s.laterLabel(text, command)
			entry.Name = entry.Label
		}
		list = append(list, entry)
	}
	return toldApart(list)
}

// toldApart names the objects of actions that have the same label.
func toldApart(list []view.TaskAction) []view.TaskAction {
	uses := map[string]int{}
	for _, a := range list {
		uses[a.Label]++
	}
	for i, a := range list {
		if uses[a.Label] > 1 {
			list[i].Label = a.Name
		}
	}
	return list
}

// timeIn returns the time that a command lets pass, if that is all it does.
func timeIn(command line.Line) (api.Span, bool) {
	_, until := command.Get("until")
	c, err := command.Command()
	return c.Span, err == nil && !until && (command.Verb == "wait" || command.Verb == "jump")
}

// timeActions are the buttons of the action bar that let the commands' times pass.
func (s *Session) timeActions(commands []string) (list []view.TaskAction) {
	buttons := s.jumpControls()
	needed := make([]bool, len(buttons))
	for _, command := range commands {
		l, _ := line.Parse(command) // commandsIn has parsed it
		span, passesTime := timeIn(l)
		for i := len(buttons) - 1; i >= 0 && passesTime; i-- {
			if step, _ := api.ParseSpan(timeJumps[i].span); span >= step || i == 0 {
				needed[i] = true
				break
			}
		}
	}
	for i, b := range buttons {
		if needed[i] {
			list = append(list, view.TaskAction{Label: b.Short, Name: b.Label, Line: b.Line})
		}
	}
	return list
}

// clickableObjects lists what a large picture of the moment shows, and then the index.
func (s *Session) clickableObjects() (objects []string) {
	const width, height = 1440, 900
	in := s.input(s.run(), s.playhead.Beat, width, height)
	in.Chrome = Canvas
	var frame draw.Frame
	scene.Build(&frame, in)
	for _, hit := range frame.Hits {
		if name, ok := strings.CutPrefix(hit.Line, "select "); ok &&
			!slices.Contains(objects, name) {
			objects = append(objects, name)
		}
	}
	return append(objects, indexMenu)
}

// entryThatDoes searches the menus of some objects, and those that they lead to, for the enabled
// entry that does what is wanted with the fewest other arguments.
func (s *Session) entryThatDoes(wanted line.Line, objects []string) (view.TaskAction, bool) {
	var best view.TaskAction
	fewest := line.ArgsMax
	objects = slices.Clone(objects)
	var search func(object, title, parent string, entries []actions.Action)
	search = func(object, title, parent string, entries []actions.Action) {
		for _, a := range entries {
			if a.Object != "" && !slices.Contains(objects, a.Object) {
				objects = append(objects, a.Object)
			}
			if a.ID != "task" { // that submenu repeats the hints
				search(object, title, a.Label, a.Children)
			}
			l, err := line.Parse(a.Command)
			if err != nil || a.Current {
				continue
			}
			others, does := actions.Does(l, wanted)
			if !does || others > fewest {
				continue
			}
			item := s.menuItem(menuPage{}, a)
			if item.Reason == "" && others < fewest {
				best, fewest = s.taskAction(item, a.Alone, object, title, parent), others
			}
			if item.Reason == "" && item.Line == best.Line {
				best.Objects = append(best.Objects, object)
			}
		}
	}
	for i := 0; i < len(objects); i++ {
		title, entries := s.menuTree(objects[i])
		search(objects[i], title, "", entries)
	}
	return best, best.Line != ""
}

// taskAction labels a menu entry for use outside its menu. A value needs its setting's name, and
// a broker is always named, since its neighbours look alike. A record's offset would say nothing.
func (s *Session) taskAction(item MenuItem, alone, object, title, parent string) view.TaskAction {
	action := view.TaskAction{Label: cmp.Or(alone, item.Label), Line: item.Line}
	l, _ := line.Parse(strings.TrimPrefix(item.Line, "do ")) // its menu has parsed it
	if alone == "" && parent != "" && len(l.Extra()) > 0 {
		action.Label = s.say("task.action", "object", parent, "action", item.Label)
	}
	action.Name = s.say("task.action", "object", title, "action", action.Label)
	switch sel, _ := actions.ParseObject(object, s.playhead.World()); {
	case object == indexMenu, sel.Kind == view.SelectRecord, sel.Kind == view.SelectSegment:
		action.Name = action.Label
	case sel.Kind == view.SelectBroker:
		name := s.say("stage.broker", "n", cluster.Number(sel.Node))
		action.Label = s.say("task.action", "object", name, "action", action.Label)
		action.Name = action.Label
	}
	return action
}

// hoveredTaskObjects names the object of the task's button under the pointer.
func (s *Session) hoveredTaskObjects(p *view.Panel) []string {
	if h := s.under(); h != nil && s.pointer.in && h.Line != "" {
		for _, a := range p.TaskActions {
			if a.Line == h.Line {
				return a.Objects[:min(len(a.Objects), 1)]
			}
		}
	}
	return nil
}

// taskControls are the task's actions for the keyboard and for screen readers.
func (s *Session) taskControls() (list []Control) {
	for i, a := range s.taskActions() {
		if a.Line != "" {
			list = append(list, Control{ID: "task-action-" + itoa(i+1), Label: a.Name,
				Short: a.Label, Line: a.Line})
		}
	}
	return list
}
