package main

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io/fs"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/viz/app"
)

// attempt is a link made in a task or a challenge, and what the session showed then.
type attempt struct {
	Link  string `json:"link"`
	Tasks []task `json:"tasks"`
	Stops []stop `json:"stops"`
}

type task struct {
	ID   string `json:"id"`
	Done bool   `json:"done"`
}

type stop struct {
	ID      string `json:"id"`
	Caption uint32 `json:"caption"` // CRC-32 of the English text; 0 if there is none
}

// status is read from JSON, because the first releases lack some of these fields.
type status struct {
	Lesson, Variant string
	Stops           []stop
	Goals           []struct {
		task
		Hint, HintLine string
	}
}

// solutions has the moves that solve each challenge: commands, and durations to watch for.
var solutions = map[string]string{
	"loss":        "cut b1 b2; cut b1 b3; 3s; kill b1; 14s",
	"duplicate":   "drop-response app; 10s",
	"reorder":     "stop b3; 6s; start b3; 15s",
	"deleted-key": "stop b3; send app accounts records=(alice); 20s; jump 1h; 20s; start b3; 15s",
	"lso":         "txn bank begin; send bank orders; 4s; crash bank; 25s",
	"failover": "traffic app orders stop; 5s; mirror a-to-b stop topics=(orders); 15s; " +
		"restart app on=2; send app orders; 5s",
	"quorum":  "quorum down; wait 60s; kill b3; wait 46s; quorum up; 12s",
	"lag":     "add consumer; add consumer; 2m",
	"hot-key": "3s; add consumer; add consumer; 40s; traffic app orders every=500ms keys=1000; 3m",
}

// printAttempts makes a link in each challenge, then in the given lessons, then in random ones.
func printAttempts(count int, lessons []string, random *rand.Rand) error {
	session, err := newSession()
	if err != nil {
		return err
	}
	out := json.NewEncoder(os.Stdout)
	out.SetEscapeHTML(false)
	challenges := challengesOf(session)
	others := slices.DeleteFunc(assets.LessonNames(),
		func(id string) bool { return id == "sandbox" })
	for i := range count {
		switch n := i - len(challenges); {
		case n < 0:
			err = attemptChallenge(session, challenges[i])
		case n < len(lessons):
			err = attemptTasks(session, lessons[n], random)
		default:
			err = attemptTasks(session, pick(random, others), random)
		}
		if err != nil {
			return fmt.Errorf("link %d: %w", i+1, err)
		}
		made, err := describeAttempt(session)
		if err != nil {
			return err
		}
		if err := out.Encode(made); err != nil {
			return err
		}
	}
	return nil
}

func challengesOf(session *app.Session) (names []string) {
	if session.Do("lesson sandbox") != nil {
		return nil // this release has none
	}
	for name := range solutions {
		if session.Do("variant challenge-"+name) == nil {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

func statusOf(session *app.Session) (s status) {
	text, err := json.Marshal(session.Status())
	if err == nil {
		err = json.Unmarshal(text, &s)
	}
	if err != nil {
		panic(err)
	}
	return s
}

func solved(session *app.Session) bool {
	goals := statusOf(session).Goals
	return len(goals) > 0 && goals[len(goals)-1].Done
}

// attemptChallenge stops a second after the challenge is solved, as a reader who shares it might.
func attemptChallenge(session *app.Session, name string) error {
	const tick, ticksAfter = 100 * time.Millisecond, 10
	for _, command := range []string{"lesson sandbox", "variant challenge-" + name} {
		if err := session.Do(command); err != nil {
			return err
		}
	}
	for move := range strings.SplitSeq(solutions[name], "; ") {
		left, err := time.ParseDuration(move)
		if err != nil && session.Do(move) != nil {
			fmt.Fprintf(os.Stderr, "%s: this release refuses %s\n", name, move)
		}
		for ; left > 0 && !solved(session); left -= tick {
			session.Tick(tick)
		}
	}
	for range ticksAfter {
		session.Tick(tick)
	}
	return nil
}

// attemptTasks acts at the last stop of a lesson, and mostly follows the hints of some tasks.
func attemptTasks(session *app.Session, id string, random *rand.Rand) error {
	if err := session.Do("lesson " + id); err != nil {
		return err
	}
	if variants := session.Status().Variants; len(variants) > 0 {
		if err := session.Do(pick(random, variants).Line); err != nil {
			return err
		}
	}
	stops := statusOf(session).Stops
	if err := session.Do("seek stop=" + stops[len(stops)-1].ID); err != nil {
		return err
	}
	commands := 0
	for i := range statusOf(session).Goals {
		if random.IntN(5) == 0 {
			break
		}
		for _, command := range hintedCommands(session, i) {
			if session.Do(command) == nil { // an early release's hint also quotes other things
				commands++
			}
		}
	}
	if commands == 0 {
		if err := session.Do("wait 3s"); err != nil {
			return err
		}
	}
	if err := session.Do("end"); err != nil {
		return err
	}
	runClock(session, random)
	return nil
}

var quoted = regexp.MustCompile("`([^`]+)`")

// hintedCommands opens the hints of a task, and returns what the last one quotes.
func hintedCommands(session *app.Session, task int) (commands []string) {
	hints := ""
	for {
		if next := statusOf(session).Goals[task].HintLine; next == "" || session.Do(next) != nil {
			break
		}
		shown := statusOf(session).Goals[task].Hint
		if shown == "" { // the button has hidden them again
			break
		}
		hints = shown
	}
	lastHint := hints[strings.LastIndex(hints, "\n")+1:]
	for _, match := range quoted.FindAllStringSubmatch(lastHint, -1) {
		commands = append(commands, match[1])
	}
	return commands
}

func describeAttempt(session *app.Session) (attempt, error) {
	shown := statusOf(session)
	made := attempt{Link: session.Link(), Tasks: []task{}, Stops: shown.Stops}
	for _, goal := range shown.Goals {
		made.Tasks = append(made.Tasks, goal.task)
	}
	text, err := fs.ReadFile(assets.Lessons(), shown.Lesson+".lesson")
	if err != nil {
		return made, err
	}
	l, err := lesson.Parse(shown.Lesson, text)
	if err != nil {
		return made, err
	}
	_, stops, err := l.Run(shown.Variant)
	for _, s := range stops {
		if i := slices.IndexFunc(made.Stops, func(m stop) bool { return m.ID == s.ID }); i >= 0 {
			made.Stops[i].Caption = crc32.ChecksumIEEE([]byte(s.Say.EN))
		}
	}
	return made, err
}
