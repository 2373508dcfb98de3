package article

import (
	"errors"
	"fmt"
	"path"
	"strings"

	"highwater/internal/publish/recording"
	"highwater/viz/app"
)

// recordedKeys are the attributes that decide what a figure shows. An element that has other values
// than its recording runs the simulator.
var recordedKeys = []string{"variant", "set", "rename", "from", "to", "at", "show", "hide",
	"control", "link"}

// record stores the figure's motion beside its stills. A figure that cannot be recorded gets a
// warning, and runs the simulator.
func (f *Figure) record(s *app.Session, link string) error {
	attributes := map[string]string{"lang": f.lang, "lesson": f.Lesson}
	if f.file != "" {
		attributes["lesson"] = ""
	}
	for _, key := range recordedKeys {
		attributes[key] = f.value(key)
	}
	var takes []string
	for _, width := range []float32{wideWidth, narrowWidth} {
		if err := s.OpenLink(link); err != nil {
			return err
		}
		name, err := recording.Record(s, recording.Options{Width: width,
			Height: figureHeight(s, width), Attributes: attributes,
			Store: func(script []byte) string {
				return path.Base(f.addFile("figures", ".js", script))
			}})
		if err != nil {
			takes = nil
			f.warnings = append(f.warnings, fmt.Sprintf(
				"line %d: the figure needs the simulator, because %v", f.line, err))
			break
		}
		takes = append(takes, fmt.Sprintf("%s %.0fw", name, width))
	}
	f.recording = strings.Join(takes, ", ")
	return errors.Join(s.Do("colours"), s.Do("motion none"))
}
