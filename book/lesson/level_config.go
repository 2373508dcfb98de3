package lesson

import (
	"fmt"
	"slices"
	"strings"
)

// DialConfig says what a dial is in a real system. It is zero for a choice of the application.
type DialConfig struct {
	// Scope is topic, producer or consumer for the config Name, and create for what a topic is
	// created with.
	Scope, Name string
	// Lacked is the value that Apache Kafka does not have. Such a dial has no Scope.
	Lacked string
}

func (p *Param) takeConfig(text string) error {
	switch scope, name, _ := strings.Cut(text, ":"); {
	case text == "":
	case scope == "lacks" && slices.Contains(p.Values, name):
		p.Config.Lacked = name
	case name != "" && slices.Contains([]string{"topic", "producer", "consumer", "create"}, scope):
		p.Config = DialConfig{Scope: scope, Name: name}
	default:
		return fmt.Errorf("config=%.40s: expected topic:NAME, producer:NAME, consumer:NAME, "+
			"create:NAME, or lacks: and one of the values", text)
	}
	return nil
}
