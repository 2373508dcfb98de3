package game

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/internal/base/markup"
	"highwater/internal/gameplay"
	"highwater/viz/i18n"
	"highwater/viz/internal/incident"
	"highwater/viz/internal/machine"
	"highwater/viz/internal/player"
	sentences "highwater/viz/story"
)

const (
	// episodesMax is how many moves "Why?" goes back, and causesMax how many events.
	episodesMax, causesMax = 6, 4
	// consequenceTime is how long after a move its line is taken, unless the next comes sooner.
	consequenceTime = 7 * api.Second
)

// story is what has led to the moment on screen.
type story struct{ episodes []episode }

// episode is one move, made once or several times in a row, and the line that it led to.
type episode struct {
	presses gameplay.Script
	beganAt api.Time
	// line is empty for the latest, whose line is on screen.
	line map[i18n.Lang]string
}

// toggleWhy holds the clock while the reader reads.
func (g *scripted) toggleWhy() error {
	if g.story != nil {
		g.story, g.view = nil, nil
		g.head.Playing = g.resumes
		return nil
	}
	g.resumes = g.head.Playing
	g.head.Pause()
	episodes := g.episodes()
	var err error
	for i := range episodes {
		err = cmp.Or(err, g.recall(&episodes[i], episodes[i+1:]))
	}
	if err = cmp.Or(err, g.reach(g.now)); err == nil {
		g.story = &story{episodes: episodes}
	}
	return err
}

// episodes groups the latest moves that the world on screen has made.
func (g *scripted) episodes() (list []episode) {
	past := g.script.Until(g.now)
	missed := g.notes(g.shown, gameplay.Missed, g.now)
	for i, p := range past {
		if slices.ContainsFunc(missed, func(n gameplay.Note) bool { return n.Press == i }) {
			continue
		}
		if len(list) == 0 || list[len(list)-1].presses[0].Move != p.Move {
			list = append(list, episode{})
		}
		last := &list[len(list)-1]
		last.presses = append(last.presses, p)
	}
	return list[max(len(list)-episodesMax, 0):]
}

// recall finds when an episode began, and its line before the later ones.
func (g *scripted) recall(e *episode, later []episode) error {
	w := &g.worlds[g.shown]
	moment, err := w.course.At(e.presses[0].At)
	if err != nil {
		return err
	}
	e.beganAt, e.line = moment.World.Now, map[i18n.Lang]string{}
	if len(later) == 0 || later[0].presses[0].At < e.presses.End()+player.TickLength {
		return nil // no moment has it alone
	}
	at := min(e.presses.End()+consequenceTime, later[0].presses[0].At-player.TickLength)
	if moment, err = w.course.At(at); err != nil {
		return err
	}
	for _, lang := range languages {
		e.line[lang], _, _ = w.stop().Game.Account(moment.World, moment.Timeline,
			moment.Timeline.Len(), string(lang))
	}
	return nil
}

// reason is one sentence of "Why?".
type reason struct {
	at   api.Time
	text string
}

// reasons tells the moves and the events behind an account, in the order of time.
func (w writer) reasons(a Account) (texts []string) {
	causes := w.causes(a)
	var list []reason
	var told string
	for i, e := range w.story.episodes {
		line := e.line[w.lang]
		if i == len(w.story.episodes)-1 && causes == nil {
			line = a.Text
		}
		text := emphasised(w.labelOf(e.presses) + ".")
		if line != told && line != "" {
			text += " " + line
		}
		told = line
		list = append(list, reason{at: e.beganAt, text: text})
	}
	list = append(list, causes...)
	slices.SortStableFunc(list, func(x, y reason) int { return cmp.Compare(x.at, y.at) })
	for _, r := range list {
		texts = append(texts, r.text)
	}
	return slices.Compact(texts)
}

// emphasised leaves out the signs with which a text begins, because emphasis starts at a word.
func emphasised(text string) string {
	words := strings.Fields(markup.Escape(text))
	for i := range words {
		rest := strings.Join(words[i:], " ")
		if marked := "*" + rest + "*"; markup.Plain(marked) == markup.Plain(rest) {
			return strings.Join(append(words[:i], marked), " ")
		}
	}
	return markup.Escape(text)
}

func (w writer) labelOf(presses gameplay.Script) string {
	var pins []machine.Pin
	for _, p := range presses {
		pins = append(pins, w.pinOf(p))
	}
	return machine.LabelOf(pins, w.countMoves)
}

// causes is the chain of events behind an account that names one.
func (w writer) causes(a Account) (list []reason) {
	if a.cause == nil {
		return nil
	}
	r := w.followed
	for _, link := range incident.Causes(r.Timeline, a.cause) {
		if link.Event.Kind == event.None || len(list) == causesMax {
			continue
		}
		world := r.World(link.Step)
		text := sentences.Sentence(w.texts, w.lang, world, link.Event)
		if set := link.Setting; set.Key != "" {
			text += " " + w.say("machine.setting", "setting", set.Key+"="+set.Value)
		}
		list = append(list, reason{at: world.Now, text: text})
	}
	slices.Reverse(list)
	return list
}
