package site

import (
	"encoding/base64"
	"fmt"
	"html/template"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

// embedScript defines <highwater-figure>. It is the one script that an article includes.
const embedScript = "embed.js"

// figureStyles reserves a figure's room before the script runs.
const figureStyles = "figure.css"

// figureFonts holds the fonts for pages on another origin, which could load the files themselves
// only with CORS headers.
const figureFonts = "figure-fonts.js"

func fontsScript(fonts map[string][]byte) []byte {
	script := []byte("document.currentScript.fonts={")
	for _, name := range sorted(fonts) {
		script = fmt.Appendf(script, "%q:%q,\n", site{}.asset(name, fonts[name]),
			base64.StdEncoding.EncodeToString(fonts[name]))
	}
	return append(script, "}\n"...)
}

const simulatorFrame = "picture.html"

// figurePages are the frame that owns the figures' worker, and the page that shows a link with
// ui=bare.
var figurePages = []string{simulatorFrame, "figure.html"}

// joinEmbedScript joins the modules of web/embed into a classic script, which needs no CORS
// headers. It is ASCII, because some hosts send no charset.
func joinEmbedScript(modules map[string]string, src sources) ([]byte, error) {
	words, err := guide{texts: src.texts}.words("embed.")
	if err != nil {
		return nil, err
	}
	files := webFiles{}
	files.add("embed", modules)
	files.add("js", src.js)
	for name, font := range src.fonts {
		files["embed/fonts.js"] = strings.Replace(files["embed/fonts.js"], name,
			site{}.asset(name, font), 1)
	}
	files["embed/words.js"], err = wordsModule(words)
	if err != nil {
		return nil, err
	}
	return files.join("embed/element.js", nil, api.CharsetASCII)
}

func (s site) addFigurePages(src sources, a hashed) error {
	for _, name := range figurePages {
		t, err := template.New(name).Parse(src.pages[name])
		if err != nil {
			return fmt.Errorf("web/%s: %w", name, err)
		}
		page := sheet{hashed: a, Lang: languages[0], Delivery: src.delivery}
		if err := s.render(t, page, name); err != nil {
			return err
		}
	}
	return nil
}
