package site

import (
	"encoding/json"
	"os"
	"path/filepath"
)

// overlay writes a file for go build -overlay into dir, and returns its name. It hides the lessons
// from the compiler, because the page downloads them in lessonsFile.
func (c checkout) overlay(dir string) (string, error) {
	lessons, err := filepath.Glob(filepath.Join(c.root, "assets", "lessons", "*.lesson"))
	if err != nil {
		return "", err
	}
	replace := map[string]string{}
	for _, name := range lessons {
		replace[name] = "" // as if it did not exist
	}
	list, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return "", err
	}
	name := filepath.Join(dir, "overlay.json")
	return name, os.WriteFile(name, list, 0o600)
}
