package desktop

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/book/migrate"
	"highwater/publish/savefile"
	"highwater/text/charset"
)

// settings are what the app remembers between runs.
type settings struct {
	Lang     string `json:"lang"`
	Theme    string `json:"theme"`
	Motion   string `json:"motion"`
	TextSize int    `json:"textSize"`
	Site     string `json:"site"`
	Folder   string `json:"folder,omitempty"` // where file dialogs start
	Place    place  `json:"place"`
	// SiteAsked is set once the user has confirmed the Site for a figure's link.
	SiteAsked bool `json:"siteAsked,omitempty"`
	// Window is the width and height of the window outside full screen, in points.
	Window [2]int `json:"window,omitzero"`
	course.Progress
	// Levels has the progress in each, as keys of its link.
	Levels map[string]string `json:"levels,omitempty"`
	// Games has the moves in each machine in the same way, by page.gameName.
	Games   map[string]string `json:"games,omitempty"`
	History []string          `json:"history,omitempty"` // console commands, oldest first
	// Drafts are the histories that the reader has written or pasted, the latest last.
	Drafts []string `json:"historyDrafts,omitempty"`
	migrate.DesktopFields
}

// place is where the user left off.
type place struct {
	Title string `json:"title"`
	Link  string `json:"link"`
	File  string `json:"file,omitempty"` // for a lesson that is not built in
}

// settingsFile is where the settings are kept. Several windows may share it, so each one adds its
// changes to what it finds there.
type settingsFile struct {
	path string
	// known is what the file held when this window last read or wrote it.
	known   []byte
	triedAt time.Time
	// reported says that the user has been told that saving fails.
	reported bool
}

const maxSettingsBytes = 16 << 20

// load returns the valid settings of the file; the others are zero.
func (f *settingsFile) load() (settings, error) {
	var s settings
	data, err := f.read()
	if err == nil {
		f.known = data
		s, err = parseSettings(data)
	}
	for value, allowed := range map[*string][]string{
		&s.Lang: languages, &s.Theme: themes, &s.Motion: motions,
	} {
		if !slices.Contains(allowed, *value) {
			*value = ""
		}
	}
	if s.TextSize < minTextSize || s.TextSize > maxTextSize {
		s.TextSize = 0
	}
	if s.Window[0] < minWidth || s.Window[1] < minHeight {
		s.Window = [2]int{}
	}
	if !validSite(s.Site) {
		s.Site = ""
	}
	if err != nil {
		return s, fmt.Errorf("%s: %w", f.path, err)
	}
	return s, nil
}

// read returns nil if there is no file.
func (f *settingsFile) read() ([]byte, error) {
	data, err := readFile(f.path, maxSettingsBytes)
	if f.path == "" || errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return data, err
}

// parseSettings returns what it could read even with an error.
func parseSettings(data []byte) (s settings, err error) {
	if data != nil {
		err = json.Unmarshal([]byte(charset.Decode(data)), &s)
	}
	s.Drafts = append(s.TakeDrafts(), s.Drafts...)
	for _, texts := range [][]string{s.Drafts, s.History} {
		for i, text := range texts {
			texts[i] = lesson.WithoutSecrets(text)
		}
	}
	s.Games = migrate.DesktopGames(s.Games)
	return s, err
}

func (s *settings) encode() []byte {
	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	if err := encoder.Encode(s); err != nil {
		panic(err) // it has only strings and integers
	}
	return text.Bytes()
}

// lacks reports whether the settings have changed since they were saved.
func (f *settingsFile) lacks(s *settings) bool {
	return f.path != "" && !bytes.Equal(s.encode(), f.known)
}

// save takes into the settings what other windows have saved, and then replaces the file. The
// draft that is being edited stays, whatever they have done to it. A damaged file is copied first,
// since its drafts may still be of use.
func (f *settingsFile) save(s *settings, openDraft string) error {
	if f.path == "" {
		return nil
	}
	f.triedAt = time.Now()
	found, err := f.read()
	if err != nil {
		return err
	}
	theirs, damage := parseSettings(found)
	if damage != nil {
		if err := replaceFile(f.path+".damaged", found); err != nil {
			return err
		}
	} else if found != nil && !bytes.Equal(found, f.known) {
		base, _ := parseSettings(f.known) // load has reported its damage
		s.merge(&base, &theirs, openDraft)
		f.known = found
	}
	text := s.encode()
	if !bytes.Equal(text, found) {
		if err := replaceFile(f.path, text); err != nil {
			return err
		}
	}
	f.known = text
	return nil
}

// replaceFile is atomic.
func replaceFile(path string, data []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	return savefile.Write(path, data, 0o600)
}

// readFile reads at most limit bytes of a regular file. Opening a pipe could block the window.
func readFile(path string, limit int64) ([]byte, error) {
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s is not a regular file", path)
	}
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return io.ReadAll(io.LimitReader(file, limit))
}
