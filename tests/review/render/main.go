// Render draws lessons into a directory for tests/review, with a folder for each stop:
//
//	render pictures DIR [LESSON...]                    every variant, language, theme and size
//	render storyboard DIR LESSON VARIANT LANG THEME    the stops and the frames that lead to them
//
// tests/review copies this package into the revision that it compares with, so it must compile
// there too.
package main

import (
	"bytes"
	"errors"
	"image"
	"image/png"
	"log"
	"os"
	"path/filepath"

	"highwater/assets"
	"highwater/tests/parity"
	"highwater/viz/app"
)

func main() {
	log.SetFlags(0)
	var err error
	switch args := os.Args[1:]; {
	case len(args) >= 2 && args[0] == "pictures":
		err = renderPictures(args[1], args[2:])
	case len(args) == 6 && args[0] == "storyboard":
		look := app.Options{Lang: args[4], Theme: args[5]}
		err = renderStoryboard(args[1], args[2], args[3], look)
	default:
		err = errors.New("run go doc ./tests/review/render for the usage")
	}
	if err != nil {
		log.Fatal(err)
	}
}

func newSession(o app.Options) (*app.Session, error) {
	sources, err := parity.Sources()
	if err != nil {
		return nil, err
	}
	o.Lessons = sources
	o.Texts = assets.Texts
	return app.New(o)
}

func save(dir, name string, body []byte) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, name), body, 0o644)
}

func savePNG(dir, name string, picture image.Image) error {
	var encoded bytes.Buffer
	if err := png.Encode(&encoded, picture); err != nil {
		return err
	}
	return save(dir, name, encoded.Bytes())
}
