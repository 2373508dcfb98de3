package cache

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// BytesMax is room for a few whole sites.
const BytesMax = 1 << 30

// Trim deletes the entries that were used longest ago, until the rest fit into BytesMax. It costs
// nothing after a build that has made none.
func (c *Cache) Trim() {
	if _, made := c.Counts(); made == 0 {
		return
	}
	if err := c.trimTo(BytesMax); err != nil {
		c.warn(err)
	}
}

func (c *Cache) trimTo(room int64) error {
	type entry struct {
		fs.FileInfo
		file string
	}
	var entries []entry
	err := filepath.WalkDir(c.dir, func(file string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return unlessGone(err)
		}
		info, err := d.Info()
		if err == nil {
			entries = append(entries, entry{FileInfo: info, file: file})
		}
		return unlessGone(err)
	})
	slices.SortFunc(entries, func(a, b entry) int { return b.ModTime().Compare(a.ModTime()) })
	for _, e := range entries {
		room -= e.Size()
		if room < 0 {
			err = errors.Join(err, unlessGone(os.Remove(e.file)))
		}
	}
	return err
}

// unlessGone allows for another build that trims at the same time.
func unlessGone(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}
