package migrate

import (
	"cmp"
	"embed"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/core/api"
	"highwater/sim/script"
	"highwater/text/packed"
)

// A game's link holds only the names of its moves. machines/ID.VERSION.lesson has the setup and the
// moves that a machine had up to that version, if today's book has other ones or none.
//
//go:embed machines/*.lesson
var machines embed.FS

// displayKeys are those that mean the same in any link.
var displayKeys = []string{"lang", "theme", "motion", "ui", "speed"}

// withFormerMachine moves what a reader has done with a former machine to the sandbox.
func withFormerMachine(l link.Link, version int) (link.Link, error) {
	id := l.Get("lesson")
	if Successor(id) != id && l.Get("j") != "" { // the machines of version 8 kept commands
		return l.Filter(isNoSetting).With("lesson", sandbox).Without("move", "route"), nil
	}
	if l.Get("moves") == "" {
		if Successor(id) != id {
			l = l.Without("won", "dare", "clock") // they name the former machine's dares
		}
		return l, nil
	}
	for ; version < Version; version++ {
		name := fmt.Sprintf("machines/%s.%d.lesson", id, version)
		if text, notKept := machines.ReadFile(name); notKept == nil {
			return gameAsHistory(l, text)
		}
	}
	return l, nil
}

// gameAsHistory makes a game's moves in the world that it shows, and links to their commands.
func gameAsHistory(l link.Link, machine []byte) (link.Link, error) {
	unplayed := link.To(l.Get("lesson")).Merge(l.Filter(isDisplayKey))
	moves, end, err := gameplay.ParseScript(gameplay.UnpackItems(l.Get("moves")))
	if err != nil {
		return unplayed, err
	}
	run, err := playSetup(l, machine)
	if err != nil {
		return unplayed, err
	}
	for _, press := range moves {
		isMove := func(m lesson.Move) bool { return m.ID == press.Move }
		if press.Move != gameplay.Typed && !slices.ContainsFunc(run.Stops[0].Moves, isMove) {
			return l, nil // it was written by hand for today's machine, which may know it
		}
	}
	course := gameplay.NewCourse(&run.Stops[0], run.Timeline, gameplay.Tick)
	course.Follow(moves)
	last, err := course.At(end)
	if err != nil {
		return unplayed, err
	}
	lines := new(script.Writer).Between(last.Timeline, 0, last.Timeline.Len())
	history := unplayed.With("lesson", lesson.LinesID).With("at", lesson.HistoryEnd).
		With("history", packed.Pack(strings.Join(lines, "\n")+"\n"))
	clock, _, _ := strings.Cut(l.Get("clock"), "~")
	if clock == "" {
		return history, nil
	}
	at, err := api.ParseSpan(clock)
	if err != nil || at < 0 || at > end {
		return history, fmt.Errorf("clock=%.24s: expected a time from 0s to %s", clock, end)
	}
	shown, err := course.At(at)
	if err != nil {
		return history, err
	}
	return history.With("at", "t/"+shown.World.Now.Since().String()), nil
}

func isDisplayKey(key string) bool { return slices.Contains(displayKeys, key) }

// playSetup plays a machine up to its stop, in the link's world and with its names.
func playSetup(l link.Link, machine []byte) (*lesson.Run, error) {
	m, err := lesson.Parse(l.Get("lesson"), []byte(History(string(machine))))
	if err != nil {
		return nil, err
	}
	worlds := m.Params[0]
	value := cmp.Or(l.Get(paramPrefix+worlds.Name), worlds.Default)
	if text := l.Get("world"); text != "" {
		world, err := strconv.Atoi(text)
		if err != nil || world < 1 || world > len(worlds.Values) {
			return nil, fmt.Errorf("world=%.24s: expected 1 or 2", text)
		}
		value = worlds.Values[world-1]
	}
	settings := []lesson.Setting{{Name: worlds.Name, Value: value}}
	if names := l.Get("rename"); names != "" {
		settings = append(settings, lesson.Setting{Name: "rename", Value: names})
	}
	return m.Play(l.Get("variant"), settings)
}
