package migrate

import (
	"fmt"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/sim/proofread"
)

// Restoring is for a user's file, which has no version and so takes today's defaults. If it fails
// with those but holds with former ones, the result names the lines that bring them back. holds
// plays a text, and reports whether all of its expectations are met.
func Restoring(text string, holds func(text string) bool) proofread.Text {
	needed := formerDefaults
	if former := withDefaults(text, needed); former == text || !holds(former) {
		return proofread.Text{}
	}
	for _, d := range formerDefaults {
		fewer := slices.DeleteFunc(slices.Clone(needed),
			func(x formerDefault) bool { return x == d })
		if len(fewer) > 0 && holds(withDefaults(text, fewer)) {
			needed = fewer
		}
	}
	var english, russian []string
	reader := formerReader{history: text, defaults: needed}
	for _, command := range lesson.Commands([]byte(text)) {
		if arguments := reader.missingIn(command.Text); arguments != "" {
			english = append(english, fmt.Sprintf("`%s` to line %d", arguments[1:], command.At))
			russian = append(russian, fmt.Sprintf("`%s` в строку %d", arguments[1:], command.At))
		}
	}
	return proofread.Text{
		EN: "It holds with an earlier default of Highwater, which was not Kafka's. " +
			"To restore that, add " + strings.Join(english, ", and ") + ".",
		RU: "Ожидание выполняется с прежним значением по умолчанию, которое отличалось от Kafka. " +
			"Чтобы вернуть его, добавьте " + strings.Join(russian, ", а ") + "."}
}
