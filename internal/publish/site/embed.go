package site

import (
	"encoding/base64"
	"fmt"
	"html/template"
	"regexp"
	"strings"
	"unicode"

	"highwater/internal/vector"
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

// figurePages are the frame that owns the figures' worker, and the page that shows a link with
// ui=bare.
var figurePages = []string{"picture.html", "figure.html"}

var exportKeyword = regexp.MustCompile(`(?m)^export `)

// joinEmbedScript joins the modules of web/embed into a classic script, which needs no CORS
// headers. It is ASCII, because some hosts send no charset.
func joinEmbedScript(modules map[string]string, src sources) ([]byte, error) {
	words, err := guide{texts: src.texts}.words("embed.")
	if err != nil {
		return nil, err
	}
	for name, text := range modules {
		modules[name] = strings.ReplaceAll(text, `"../js/shapes.js"`, `"./shapes.js"`)
	}
	modules["shapes.js"] = src.js["shapes.js"] // the lesson's page uses it too
	for name, font := range src.fonts {
		modules["fonts.js"] = strings.Replace(modules["fonts.js"], name,
			site{}.asset(name, font), 1)
	}
	if modules["words.js"], err = wordsModule(words); err != nil {
		return nil, err
	}
	order, err := importOrder(modules, "element.js")
	if err != nil {
		return nil, fmt.Errorf("%s: %w", embedScript, err)
	}
	var body strings.Builder
	for _, name := range order {
		module := importRef.ReplaceAllString(modules[name], "")
		body.WriteString(exportKeyword.ReplaceAllString(module, ""))
	}
	script := []byte("(() => {\n\"use strict\";\n")
	for _, char := range body.String() {
		if char > unicode.MaxASCII {
			script = vector.AppendEscaped(script, char)
		} else {
			script = append(script, byte(char))
		}
	}
	return append(script, "})();\n"...), nil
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
