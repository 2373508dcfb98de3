//go:build !js

package main

import (
	"os"
	"runtime"
	"time"

	native "github.com/atotto/clipboard"

	"highwater/desktop"
)

// clipboardTimeout bounds the wait for the program that owns the clipboard, which may be stuck.
const clipboardTimeout = 5 * time.Second

func useClipboard(operation func() (string, error)) (string, error) {
	if native.Unsupported {
		return "", desktop.ErrNoTool
	}
	var text string
	done := make(chan error, 1)
	go func() {
		var err error
		text, err = operation()
		done <- err
	}()
	select {
	case err := <-done:
		return text, err
	case <-time.After(clipboardTimeout):
		return "", os.ErrDeadlineExceeded
	}
}

func (system) ReadClipboard() (string, error) { return useClipboard(native.ReadAll) }

func (system) WriteClipboard(text string) error {
	_, err := useClipboard(func() (string, error) { return "", native.WriteAll(text) })
	return err
}

// clipboard returns the inspector's copy function, or nil if the system has no clipboard tool.
func clipboard() func(text string) error {
	if native.Unsupported {
		return nil
	}
	return system{}.WriteClipboard
}

// An app that is started from the Dock has no locale, and pbcopy and pbpaste then garble all but
// ASCII.
func init() {
	if runtime.GOOS != "darwin" || os.Getenv("LC_CTYPE") != "" {
		return
	}
	if err := os.Setenv("LC_CTYPE", "UTF-8"); err != nil {
		system{}.Log("clipboard: " + err.Error())
	}
}
