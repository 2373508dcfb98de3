package desktop

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/book/link"
	"highwater/text/secret"
)

// Options come from the command line. Those that are set override the saved settings.
type Options struct {
	Lesson, At, Link    string
	Lang, Theme, Motion string
	Site                string   // the address that copied links start with
	TextSize            int      // percent
	Args                []string // paths, or one link

	SystemLang   string // used if no language is set or saved
	SettingsFile string // empty to remember nothing
}

var (
	languages = []string{"en", "ru"}
	themes    = []string{"light", "dark", "contrast"}
	motions   = []string{"full", "none"}
)

const minTextSize, maxTextSize, textSizeStep = 75, 200, 25

func (o Options) validate() error {
	for _, c := range []struct {
		flag, value string
		allowed     []string
	}{{"lang", o.Lang, languages}, {"theme", o.Theme, themes}, {"motion", o.Motion, motions}} {
		if c.value != "" && !slices.Contains(c.allowed, c.value) {
			return fmt.Errorf("-%s %s: expected one of %s", c.flag, c.value,
				strings.Join(c.allowed, ", "))
		}
	}
	switch {
	case o.TextSize != 0 && (o.TextSize < minTextSize || o.TextSize > maxTextSize):
		return fmt.Errorf("-text-size %d: expected %d to %d", o.TextSize, minTextSize, maxTextSize)
	case o.Site != "" && !validSite(o.Site):
		return fmt.Errorf("-site %s: expected a URL such as https://example.org/kafka/",
			secret.Remove(o.Site))
	}
	return nil
}

// openRequested returns an error for a bad flag. A bad argument is reported in the window, because
// it may come from a file manager, which has no terminal.
func (a *App) openRequested(o Options) error {
	a.history.isRequired = o.Lesson+o.Link+o.At != ""
	defer func() { a.history.isRequired = false }()
	if o.Lesson != "" {
		var err error
		if isLessonFile(o.Lesson) {
			err = a.openLessonFile(o.Lesson)
		} else {
			err = a.session.Do("lesson " + o.Lesson)
		}
		if err != nil {
			return fmt.Errorf("-lesson %s: %w", o.Lesson, err)
		}
		a.show(lessonScreen)
	}
	a.Open(o.Args...)
	if a.dialog != nil {
		return nil
	}
	if o.Link != "" {
		if l, err := link.Parse(o.Link); err == nil && o.Lesson+o.At != "" && isLink(o.Link) {
			o.Link = l.With("ui", "player").String() // those flags speak to the lesson's player
		}
		if err := a.openLink(o.Link); err != nil {
			return fmt.Errorf("-link: %w", err)
		}
		if status := a.session.Status(); o.Lesson != "" && !isLessonFile(o.Lesson) &&
			o.Lesson != status.Lesson {
			return errors.New("-lesson and -link name different lessons")
		}
	}
	if o.At != "" {
		command := "seek stop=" + o.At
		if strings.Trim(o.At, "0123456789") == "" {
			command = "seek " + o.At
		}
		if err := a.session.Do(command); err != nil {
			return fmt.Errorf("-at %s: %w", o.At, err)
		}
		a.show(lessonScreen)
	}
	if o.Lang != "" { // a link or a lesson file may have changed it
		return a.session.Do("lang " + o.Lang)
	}
	return nil
}
