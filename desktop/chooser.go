package desktop

import (
	"errors"
	"os"
	"path/filepath"
	"strings"

	"highwater/viz/theme"
)

// FileMode is the purpose of a file dialog.
type FileMode int

// The kinds of file dialog. SaveFile asks before it returns an existing file.
const (
	OpenFile FileMode = iota
	OpenFolder
	SaveFile
)

// FileRequest describes a file dialog.
type FileRequest struct {
	Mode   FileMode
	Title  string
	Folder string // where it starts
	Name   string // suggested for saving
}

func (a *App) chooseAndOpen(mode FileMode) {
	title := a.say("desktop.open-file")
	if mode == OpenFolder {
		title = a.say("desktop.open-folder")
	}
	a.choose(FileRequest{Mode: mode, Title: title}, func(path string) { a.Open(path) })
}

func isDir(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// choose asks for a path with the system's dialog or, failing that, with the built-in one.
func (a *App) choose(request FileRequest, use func(path string)) {
	if a.choosing {
		return
	}
	request.Folder = a.settings.Folder
	if !isDir(request.Folder) {
		var err error
		request.Folder, err = os.Getwd()
		if err != nil {
			request.Folder = separator
		}
	}
	chosen := func(path string) {
		a.settings.Folder = filepath.Dir(path)
		a.closeDialog()
		use(path)
	}
	a.choosing = true
	a.background(a.say("desktop.choosing"), func() func() {
		path, err := a.system.Choose(request)
		return func() {
			a.choosing = false
			switch {
			case errors.Is(err, ErrNoTool):
				a.showChooser(request, a.say("desktop.no-dialog"), chosen)
			case err != nil:
				a.showChooser(request, a.say("desktop.dialog-failed", "error", err.Error()), chosen)
			case path != "":
				chosen(path)
			}
		}
	})
}

const separator = string(filepath.Separator)

// chooser is the built-in file dialog.
type chooser struct {
	*App
	request FileRequest
	chosen  func(path string)
	path    field
	entries []action
	problem error
}

func (a *App) showChooser(request FileRequest, reason string, chosen func(string)) {
	ch := &chooser{App: a, request: request, chosen: chosen}
	accept := a.say("desktop.open")
	if request.Mode == SaveFile {
		accept = a.say("desktop.save")
	}
	a.setDialog(&dialog{title: request.Title, field: &ch.path, submit: ch.accept,
		header: func(c *column) {
			c.hint(reason)
			a.drawField(c.row(fieldHeight), &ch.path, "", c.kit.T.Data(theme.Body))
			c.y += 4
			c.buttons(action{label: accept, run: ch.accept, on: true},
				action{label: a.say("desktop.parent"),
					run: func() { ch.enter(filepath.Dir(ch.request.Folder)) }})
		},
		body: func(c *column) {
			if ch.problem != nil {
				c.verbatim(ch.problem.Error(), c.kit.T.Data(theme.Body).In(c.kit.T.Gone.Edge))
			}
			for _, entry := range ch.entries {
				c.menuItem(entry)
			}
		}})
	ch.enter(request.Folder)
}

// enter lists a folder, subfolders first.
func (ch *chooser) enter(folder string) {
	ch.request.Folder, ch.dialog.scroller.Offset, ch.controls.selected = folder, 0, 0
	ch.path.set(strings.TrimSuffix(folder, separator) + separator + ch.request.Name)
	ch.path.anchor = 0 // typing replaces it
	entries, err := os.ReadDir(folder)
	var folders, files []action
	for _, e := range entries {
		path := filepath.Join(folder, e.Name())
		switch {
		case strings.HasPrefix(e.Name(), "."):
		case isDir(path):
			folders = append(folders,
				action{label: e.Name() + separator, run: func() { ch.enter(path) }})
		default:
			files = append(files, action{label: e.Name(), run: func() {
				ch.path.set(path)
				ch.accept()
			}})
		}
	}
	ch.entries, ch.problem = append(folders, files...), err
}

func (ch *chooser) accept() {
	path := strings.TrimSpace(ch.path.String())
	if home, err := os.UserHomeDir(); err == nil && strings.HasPrefix(path+"/", "~/") {
		path = home + path[1:]
	}
	if !filepath.IsAbs(path) {
		path = filepath.Join(ch.request.Folder, path)
	}
	path = filepath.Clean(path)
	switch {
	case isDir(path) && ch.request.Mode != OpenFolder:
		ch.enter(path)
	case ch.request.Mode == SaveFile:
		ch.confirmReplace(path, ch.chosen)
	default:
		ch.chosen(path)
	}
}

// confirmReplace calls write, but asks first if the file exists.
func (a *App) confirmReplace(path string, write func(path string)) {
	if _, err := os.Lstat(path); err != nil {
		write(path)
		return
	}
	previous := a.dialog
	a.setDialog(&dialog{title: a.say("desktop.exists"), body: func(c *column) {
		c.verbatim(path, c.kit.T.Data(theme.Body))
		c.y += 8
		c.menuItem(action{label: a.say("desktop.cancel"), run: func() { a.setDialog(previous) }})
		c.menuItem(action{label: a.say("desktop.replace"), run: func() {
			a.closeDialog()
			write(path)
		}})
	}})
}
