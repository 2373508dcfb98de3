package article

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"math"
	"path"
	"regexp"
	"strings"

	"highwater/internal/publish/picture"
	"highwater/viz/app"
	"highwater/viz/svg"
)

// The widths of the stills, in points.
const (
	wideWidth   = 720
	narrowWidth = 360
)

// still is a picture of a figure.
type still struct {
	name          string // relative to the root of the assets
	media         string // when a browser chooses it; empty for the last one
	width, height float32
}

// stillForms are in the order of a <picture>, which takes the first source that matches.
var stillForms = []struct {
	width        float32
	theme, media string
}{
	{narrowWidth, "dark", "(max-width: 520px) and (prefers-color-scheme: dark)"},
	{narrowWidth, "light", "(max-width: 520px)"},
	{wideWidth, "dark", "(prefers-color-scheme: dark)"},
	{wideWidth, "light", ""},
}

func (f *Figure) draw(s *app.Session, link, images string) error {
	theme := strings.TrimPrefix(f.value("theme"), "auto")
	link += "&lang=" + f.lang + "&theme=" + cmp.Or(theme, "light")
	if err := s.OpenLink(link); err != nil {
		return err
	}
	f.Alt = cmp.Or(f.value("alt"), s.Status().Description)
	if images != "" {
		return f.drawImage(s, images)
	}
	for _, form := range stillForms {
		if theme != "" && form.theme == "dark" {
			continue
		}
		if err := s.Do("theme " + cmp.Or(theme, form.theme)); err != nil {
			return err
		}
		var out bytes.Buffer
		height := figureHeight(s, form.width)
		err := svg.Write(&out, s.Frame(form.width, height), svg.Options{Lang: f.lang, Glyphs: true})
		if err != nil {
			return err
		}
		f.stills = append(f.stills,
			still{f.addFile("figures", ".svg", out.Bytes()), form.media, form.width, height})
	}
	return f.record(s, link)
}

func figureHeight(s *app.Session, width float32) float32 {
	return float32(math.Ceil(float64(s.FigureHeight(width))))
}

// drawImage names the file by the figure's number, for authors who upload the images by hand.
func (f *Figure) drawImage(s *app.Session, format string) error {
	// A plain image cannot follow the page's theme, so it brings its own background.
	o := picture.Options{Format: format, Width: wideWidth, Scale: 2, Opaque: true}
	if len(f.stops) < 2 {
		o.Format = "png"
	}
	var out bytes.Buffer
	if err := picture.Write(&out, s, o); err != nil {
		return err
	}
	name := fmt.Sprintf("%02d-%s.%s", f.number, fileName(f.Lesson), o.Format)
	f.files[name], f.stills = out.Bytes(), []still{{name: name}}
	return nil
}

// addFile names a file after its content, so that no cache can serve an older one.
func (f *Figure) addFile(dir, extension string, body []byte) string {
	sum := sha256.Sum256(body)
	name := path.Join(dir, fmt.Sprintf("%s-%x%s", fileName(f.Lesson), sum[:6], extension))
	f.files[name] = body
	return name
}

// Hugo reads a language between dots, and some hosts ignore case.
var unsafeInName = regexp.MustCompile(`[^a-z0-9]+`)

func fileName(id string) string { return unsafeInName.ReplaceAllString(strings.ToLower(id), "-") }
