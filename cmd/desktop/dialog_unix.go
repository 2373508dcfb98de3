//go:build !windows

package main

import (
	"errors"
	"fmt"
	"os/exec"
	"strings"

	"highwater/desktop"
)

// Choose runs the system's dialog program. Linking GTK or Cocoa instead would need cgo.
func (s system) Choose(r desktop.FileRequest) (string, error) {
	for _, command := range dialogCommands(r) {
		out, err := exec.CommandContext(s.ctx, command[0], command[1:]...).Output()
		var exit *exec.ExitError
		switch {
		case errors.Is(err, exec.ErrNotFound):
			continue
		case errors.As(err, &exit) && cancelled(command[0], exit):
			return "", nil
		case err != nil:
			return "", fmt.Errorf("%s: %w", command[0], err)
		}
		return strings.TrimSuffix(string(out), "\n"), nil
	}
	return "", desktop.ErrNoTool
}

func cancelled(program string, exit *exec.ExitError) bool {
	if program == "osascript" {
		return strings.Contains(string(exit.Stderr), "(-128)") // userCanceledErr
	}
	return exit.ExitCode() == 1
}

// dialogCommands lists the commands for macOS, GNOME and KDE.
func dialogCommands(r desktop.FileRequest) [][]string {
	start := strings.TrimSuffix(r.Folder, "/") + "/" + r.Name
	zenity := []string{"zenity", "--file-selection", "--title=" + r.Title, "--filename=" + start}
	apple, kde := "choose file", "--getopenfilename"
	switch r.Mode {
	case desktop.OpenFolder:
		apple, kde = "choose folder", "--getexistingdirectory"
		zenity = append(zenity, "--directory")
	case desktop.SaveFile:
		apple, kde = "choose file name default name (item 3 of argv)", "--getsavefilename"
		zenity = append(zenity, "--save", "--confirm-overwrite")
	}
	script := "on run argv\nactivate\nPOSIX path of (" + apple +
		" with prompt (item 1 of argv) default location (POSIX file (item 2 of argv)))\nend run"
	return [][]string{
		{"osascript", "-e", script, r.Title, r.Folder, r.Name},
		zenity,
		{"kdialog", "--title", r.Title, kde, start},
	}
}
