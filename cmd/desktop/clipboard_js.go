package main

import "highwater/desktop"

// The clipboard library has no js/wasm port. This file lets the whole module build for that target.

func (system) ReadClipboard() (string, error) { return "", desktop.ErrNoTool }

func (system) WriteClipboard(string) error { return desktop.ErrNoTool }

func clipboard() func(text string) error { return nil }
