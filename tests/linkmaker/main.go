// Linkmaker prints links to random histories as JSON lines, for tests/testdata/released. It uses
// only what every release since 8af55065 exports, so it also runs when copied into one of them.
//
//	linkmaker -count 70 -seed 1 > histories.jsonl
//	linkmaker -tasks -count 35 [LESSON...] > tasks.jsonl
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"io/fs"
	"log"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"time"

	"highwater/assets"
	"highwater/sim/trace"
	"highwater/viz/app"
)

// history is a link and what it showed.
type history struct {
	Link     string `json:"link"`
	Commands int    `json:"commands"` // the lesson's and the user's
	AtEnd    bool   `json:"atEnd"`
}

func main() {
	count := flag.Int("count", 70, "number of links")
	seed := flag.Uint64("seed", 1, "seed of the random choices")
	tasks := flag.Bool("tasks", false, "attempt the challenges and tasks, the given lessons' first")
	flag.Parse()
	random := rand.New(rand.NewPCG(*seed, 0))
	var err error
	if *tasks {
		err = printAttempts(*count, flag.Args(), random)
	} else {
		err = printHistories(*count, random)
	}
	if err != nil {
		log.Fatal(err)
	}
}

func printHistories(count int, random *rand.Rand) error {
	session, err := newSession()
	if err != nil {
		return err
	}
	lessons := assets.LessonNames()
	out := json.NewEncoder(os.Stdout)
	out.SetEscapeHTML(false)
	for i := range count {
		lesson := pick(random, lessons)
		if i%3 == 0 && slices.Contains(lessons, "sandbox") {
			lesson = "sandbox"
		}
		made, err := makeHistory(session, lesson, random)
		if err != nil {
			return fmt.Errorf("%s: %w", lesson, err)
		}
		if err := out.Encode(made); err != nil {
			return err
		}
	}
	return nil
}

func newSession() (*app.Session, error) {
	var sources []app.Source
	for _, name := range assets.LessonNames() {
		text, err := fs.ReadFile(assets.Lessons(), name+".lesson")
		if err != nil {
			return nil, err
		}
		sources = append(sources, app.Source{Name: name, Text: string(text)})
	}
	return app.New(app.Options{Lessons: sources, Texts: assets.Texts, Motion: "none"})
}

// makeHistory acts a few times at a random stop, and sometimes steps back.
func makeHistory(session *app.Session, lesson string, random *rand.Rand) (history, error) {
	if err := session.Do("lesson " + lesson); err != nil {
		return history{}, err
	}
	if variants := session.Status().Variants; len(variants) > 0 {
		if err := session.Do(pick(random, variants).Line); err != nil {
			return history{}, err
		}
	}
	if err := session.Do("seek stop=" + pick(random, session.Status().Stops).ID); err != nil {
		return history{}, err
	}
	for left := 2 + random.IntN(6); left > 0; {
		// A command that does not fit this cluster changes nothing.
		if session.Do(randomCommand(session, random)) == nil {
			left--
			runClock(session, random)
		}
	}
	if random.IntN(4) == 0 {
		if err := session.Do("back 2"); err != nil {
			return history{}, err
		}
	}
	return describe(session)
}

// randomCommand is a fault, a wait, or one of the lesson's own commands again.
func randomCommand(session *app.Session, random *rand.Rand) string {
	journal, err := journalOf(session.Link())
	if err == nil && len(journal.Lines) > 0 && random.IntN(4) == 0 {
		if entry := pick(random, journal.Lines); !entry.RunOn {
			return entry.Text
		}
	}
	broker := func() string { return fmt.Sprintf("b%d", 1+random.IntN(3)) }
	return pick(random, []string{
		"stop " + broker(), "kill " + broker(), "start " + broker(), "elect-preferred",
		"cut " + broker() + " " + broker(), "wait 3s", "wait 12s", "wait 50s",
		fmt.Sprintf("configure min.insync.replicas=%d", 1+random.IntN(3)),
		fmt.Sprintf("alter orders min.insync.replicas=%d", 1+random.IntN(3)),
		"reassign orders replicas=(b1, b2)",
		fmt.Sprintf("consumer c%d orders group=billing processing=2s", random.IntN(3)),
	})
}

// runClock sometimes plays for a moment, which runs the clock in releases that have one.
func runClock(session *app.Session, random *rand.Rand) {
	if random.IntN(3) > 0 || session.Do("play") != nil {
		return
	}
	for range random.IntN(40) {
		session.Tick(100 * time.Millisecond)
	}
	if err := session.Do("pause"); err != nil {
		log.Fatal(err)
	}
}

func describe(session *app.Session) (history, error) {
	status := session.Status()
	made := history{Link: session.Link(), AtEnd: status.Step == status.Steps}
	journal, err := journalOf(made.Link)
	for _, entry := range journal.Lines {
		if !entry.RunOn {
			made.Commands++
		}
	}
	return made, err
}

func journalOf(link string) (trace.Journal, error) {
	_, rest, found := strings.Cut(link, "&j=")
	if !found { // only the clock has run
		return trace.Journal{}, nil
	}
	packed, _, _ := strings.Cut(rest, "&")
	return trace.ParseLink(packed)
}

func pick[T any](random *rand.Rand, from []T) T { return from[random.IntN(len(from))] }
