package figure

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"highwater/sim/line"
	"highwater/viz/app"
)

// numberPattern is what send replaces by the record's number.
var numberPattern = regexp.MustCompile(`^[^%]*%\d*d`)

// Write sends a record at the moment on screen, and first creates its topic and its producer if
// they are new. An empty key is null, and an empty value makes a tombstone.
func Write(s *app.Session, producer, topic, key, value string) error {
	for _, name := range []string{producer, topic} {
		if ln, err := line.Parse("topic " + name); err != nil || ln.Value("topic") != name {
			return &line.Error{Key: line.ErrName, Got: name, Form: line.FormName}
		}
	}
	send := "send " + producer + " " + topic
	for _, arg := range [][2]string{{"key", key}, {"value", value}} {
		if arg[1] != "" {
			text, err := argument(arg[0], arg[1])
			if err != nil {
				return err
			}
			send += " " + text
		}
	}
	if value == "" {
		send += " tombstone"
	}
	brokers := len(s.Timeline().World(max(s.Status().Step, 1)).Brokers())
	topic = fmt.Sprintf("topic %s replicas=%d", topic, min(brokers, 3))
	done := 0
	for _, command := range []string{topic, "producer " + producer, send} {
		err := s.Do(command)
		if e, ok := errors.AsType[*line.Error](err); ok && e.Key == line.ErrExists {
			continue
		}
		if err != nil {
			for range done {
				err = errors.Join(err, s.Do("undo"))
			}
			return err
		}
		done++
	}
	return nil
}

// argument writes NAME=TEXT so that the record gets exactly that text.
func argument(name, text string) (string, error) {
	arg := name + "=" + text
	if strings.Contains(text, " ") || strings.HasPrefix(text, "(") || strings.HasSuffix(text, `\`) {
		arg = name + "=(" + text + ")"
	}
	ln, err := line.Parse("send producer topic " + arg)
	if err != nil || ln.Value(name) != text || numberPattern.MatchString(text) {
		return "", fmt.Errorf("a command cannot hold the %s %q: pair its parentheses, put one "+
			"space after each comma, and leave out %%d", name, text)
	}
	return arg, nil
}
