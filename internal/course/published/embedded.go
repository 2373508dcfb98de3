//go:build !(js && pageassets)

package published

import (
	"embed"
	"io/fs"
)

//go:embed lessons
var files embed.FS

func isKept(id string, version int) bool {
	_, err := fs.Stat(files, "lessons/"+fileName(id, version))
	return err == nil
}

func read(id string, version int) ([]byte, error) {
	return files.ReadFile("lessons/" + fileName(id, version))
}
