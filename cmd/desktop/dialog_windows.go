package main

import (
	"errors"
	"runtime"

	"github.com/sqweek/dialog"

	"highwater/desktop"
)

func (system) Choose(r desktop.FileRequest) (path string, err error) {
	runtime.LockOSThread() // Windows keeps a dialog's error code per thread
	defer runtime.UnlockOSThread()
	file := dialog.File().Title(r.Title).SetStartDir(r.Folder)
	switch r.Mode {
	case desktop.OpenFile:
		path, err = file.Load()
	case desktop.OpenFolder:
		path, err = dialog.Directory().Title(r.Title).SetStartDir(r.Folder).Browse()
	case desktop.SaveFile:
		path, err = file.SetStartFile(r.Name).Save()
	}
	if errors.Is(err, dialog.ErrCancelled) {
		return "", nil
	}
	return path, err
}
