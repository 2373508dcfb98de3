package site

import (
	"fmt"
	"html/template"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf16"
)

// embedScript defines <highwater-figure>. It is the one script that an article includes.
const embedScript = "embed.js"

// figurePages are the frame of a bare figure, and the page that shows a link with ui=bare.
var figurePages = []string{"picture.html", "figure.html"}

var exportKeyword = regexp.MustCompile(`(?m)^export `)

// joinEmbedScript joins the modules of web/embed into a classic script, which needs no CORS
// headers. It is ASCII, because some hosts send no charset.
func joinEmbedScript(modules map[string]string, texts string) ([]byte, error) {
	words, err := guide{texts: texts}.words("embed.")
	if err != nil {
		return nil, err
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
	for _, unit := range utf16.Encode([]rune(body.String())) {
		if unit > unicode.MaxASCII {
			script = fmt.Appendf(script, `\u%04x`, unit)
		} else {
			script = append(script, byte(unit))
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
