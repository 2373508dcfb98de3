package wiretap

import (
	"strings"

	"highwater/core/producer"
)

// isSetting tells a line of what a client said to settings: acks=2 → ConfigException: ….
func isSetting(text string) bool {
	settings, said, ok := strings.Cut(text, " → ")
	return ok && strings.Contains(settings, "=") &&
		(said == "ok" || strings.HasPrefix(said, "ConfigException: "))
}

// settings compares what a client says to settings, word by word.
func (p *player) settings() {
	for ; p.at < len(p.r.lines); p.at++ {
		settings, _, _ := strings.Cut(p.here().text, " → ")
		said := "ok"
		if err := try(settings); err != nil {
			said = "ConfigException: " + err.Error()
		}
		p.compare(p.here().text, settings+" → "+said)
	}
}

// try makes a configuration of settings: acks=1,retries=0.
func try(settings string) error {
	c := producer.DefaultConfig()
	for word := range strings.SplitSeq(settings, ",") {
		k, v, _ := strings.Cut(word, "=")
		var err error
		if c, err = c.With(k, v); err != nil {
			return err
		}
	}
	_, _, err := c.Validate()
	return err
}
