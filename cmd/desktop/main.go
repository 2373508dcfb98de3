// Command desktop is Highwater in a window. docs/desktop.md is its manual.
//
//	go run ./cmd/desktop
//	go run ./cmd/desktop -lesson compaction -at pass -lang ru -theme dark
//	go run ./cmd/desktop my.lesson
//	go run ./cmd/desktop post.md
//	go run ./cmd/desktop broker1/topic-0 broker2/topic-0
package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/hajimehoshi/ebiten/v2"

	"highwater/desktop"
	"highwater/ops/wildcard"
	"highwater/viz/paint/ebit"
)

// The smallest window that still has everything.
const minWidth, minHeight = 320, 480

const usage = `usage: highwater-desktop [flags] [FILE.md | FILE.lesson | LINK | DIR...]
Pass a partition, log directory or archive to inspect it, or replicas to compare.
Flags override the settings saved by the previous run.`

func main() {
	o := desktop.Options{SystemLang: systemLang()}
	flag.StringVar(&o.Lesson, "lesson", "", "open this `lesson`: a name or a .lesson file")
	flag.StringVar(&o.At, "at", "", "go to this `stop`, or to a step by its number")
	flag.StringVar(&o.Link, "link", "", "open this `link` to a chapter, or to a moment in a lesson")
	flag.StringVar(&o.Lang, "lang", "", "`language`: en or ru")
	flag.StringVar(&o.Theme, "theme", "", "`theme`: light, dark or contrast")
	flag.StringVar(&o.Motion, "motion", "", "`motion`: full or none")
	flag.IntVar(&o.TextSize, "text-size", 0, "text size in `percent`, from 75 to 200")
	flag.StringVar(&o.Site, "site", "", "start copied links with this `URL`")
	flag.StringVar(&o.SettingsFile, "settings", settingsFile(),
		"keep the settings in this `file`; if empty, remember nothing")
	fullscreen := flag.Bool("fullscreen", false, "start in full screen")
	flag.Usage = func() {
		fmt.Fprintln(flag.CommandLine.Output(), usage)
		flag.PrintDefaults()
	}
	flag.Parse()
	for flag.NArg() > 0 { // flags may follow the arguments
		rest := flag.Args()
		o.Args = append(o.Args, wildcard.Expand(rest[0])...)
		_ = flag.CommandLine.Parse(rest[1:]) // exits on an error
	}
	if err := run(o, *fullscreen); err != nil {
		fmt.Fprintln(os.Stderr, "desktop:", err)
		os.Exit(1)
	}
}

func run(o desktop.Options, fullscreen bool) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, stop) // a second signal ends the process at once
	ui, err := desktop.New(system{ctx}, o)
	if err != nil {
		return err
	}
	defer ui.Close()
	ebit.Setup()
	ebiten.SetWindowIcon(desktop.Icons())
	ebiten.SetWindowSize(ui.WindowSize(screenSize()))
	ebiten.SetWindowSizeLimits(minWidth, minHeight, -1, -1)
	ebiten.SetWindowResizingMode(ebiten.WindowResizingModeEnabled)
	ebiten.SetFullscreen(fullscreen)
	title, quests := "", finder{}
	shell := &ebit.Shell{Session: ui, Input: true}
	shell.Before = func() { ui.Open(dropped()...) }
	shell.After = func(bool) {
		ui.Resized(ebiten.WindowSize())
		if t := ui.Title(); t != title {
			title = t
			ebiten.SetWindowTitle(t)
		}
		quests.follow(ui.Session()) // after Title, which contains a panic in the status
	}
	if err := ebiten.RunGame(interruptible{Shell: shell, ctx: ctx, ui: ui}); err != nil {
		return fmt.Errorf("cannot open a window: %w (for a browser, use highwater serve or "+
			"go run ./cmd/wasm)", err)
	}
	return nil
}

// screenSize is 0 by 0 if it is unknown.
func screenSize() (width, height int) {
	if monitor := ebiten.Monitor(); monitor != nil {
		return monitor.Size()
	}
	return 0, 0
}

// interruptible closes the window on a signal or at "Quit", so that the settings are saved.
type interruptible struct {
	*ebit.Shell
	ctx context.Context
	ui  *desktop.App
}

func (g interruptible) Update() error {
	if g.ctx.Err() != nil || g.ui.Quitting() {
		return ebiten.Termination
	}
	return g.Shell.Update()
}

// settingsFile is empty if the user has no configuration directory.
func settingsFile() string {
	dir, err := os.UserConfigDir()
	if err != nil {
		return ""
	}
	return filepath.Join(dir, "highwater", "desktop.json")
}

// systemLang is Russian where the system speaks it.
func systemLang() string {
	locale := cmp.Or(os.Getenv("LC_ALL"), os.Getenv("LC_MESSAGES"), os.Getenv("LANG"))
	if strings.HasPrefix(locale, "ru") {
		return "ru"
	}
	return "en"
}
