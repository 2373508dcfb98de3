package site

import (
	"errors"
	"path"

	"highwater/ops/causescene"
)

// addCauseScenes adds the markup of each figure that web/js/diagnosis.js puts into an answer.
func (s site) addCauseScenes(base sheet) (err error) {
	for _, scene := range causescene.All {
		name := path.Join("figures", scene.Name+"."+base.Lang+".html")
		build := func(s site) error {
			f, err := s.addFigure(base, blockKey{lang: base.Lang, source: scene.Block()})
			if err == nil {
				s.page(name, []byte(f.element("../")))
			}
			return err
		}
		err = errors.Join(err, base.schedule.add(s, build, name))
	}
	return err
}
