package site

import (
	"highwater/assets"
	"highwater/viz/font"
	"highwater/web"
)

// addFigureScript adds the script, the styles and the fonts that play a recorded figure. They are
// built into this program, so no checkout is needed. The bundle, which may be empty, supplies only
// the licence notices.
func (s site) addFigureScript(bundle []byte) error {
	r := fileReader{FS: web.Scripts}
	src := sources{js: texts(r.glob("js/*.js")), texts: assets.Texts, fonts: builtinFonts()}
	for name, body := range src.fonts {
		s.asset(name, body)
	}
	s.page(figureFonts, fontsScript(src.fonts))
	s.page(figureStyles, r.file("embed/"+figureStyles))
	modules := texts(r.glob("embed/*.js"))
	if r.err != nil {
		return r.err
	}
	if len(bundle) > 0 {
		notices, err := Notices(bundle)
		if err != nil {
			return err
		}
		s.page(NoticesFile, notices)
	}
	script, err := joinEmbedScript(modules, src)
	s.page(embedScript, script)
	return err
}

// builtinFonts returns the files of the fonts that this program carries, by their names.
func builtinFonts() map[string][]byte {
	fonts := map[string][]byte{}
	for _, face := range []font.Face{font.Sans, font.SansBold, font.Mono, font.MonoBold} {
		fonts[face.File()+".ttf"] = assets.Font(face.File())
	}
	return fonts
}
