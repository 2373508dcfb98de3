package box

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// spelling writes a setting. In its templates, {name} is Kafka's name, {NAME} the same in capitals
// with underscores, and {value} the value. The head and the foot stand once around all settings.
type spelling struct{ title, head, line, foot string }

func (s spelling) write(settings ...setting) string {
	text := s.head
	for _, one := range settings {
		capitals := strings.ToUpper(strings.ReplaceAll(one.name, ".", "_"))
		text += strings.NewReplacer("{name}", one.name, "{NAME}", capitals,
			"{value}", one.value).Replace(s.line) + "\n"
	}
	return text + s.foot
}

type setting struct{ name, value string }

var cleanFile = spelling{title: "properties", line: "{name}={value}"}

var spellings = []spelling{
	cleanFile,
	{title: "spaces", line: "  {name} = {value}"},
	{title: "no sign", line: "{name} {value}"},
	{title: "comment", line: "{name}={value} # agreed with the platform team"},
	{title: "wrapped", line: "{name}=\\\n    {value}"},
	{title: "default of a variable", line: "{name}=${SETTING:{value}}"},
	{title: "list", line: "- {name}={value}"},
	{title: "inline code", line: "* `{name}`: `{value}`"},
	{title: "bold", line: "**{name}**: {value}"},
	{title: "quoted mail", line: "> {name}={value}"},
	{title: "table", head: "| Setting | Value |\n| --- | --- |\n", line: "| {name} | {value} |"},
	{title: "spreadsheet", head: "Setting\tValue\n", line: "{name}\t{value}"},
	{title: "CSV", head: "setting;value\n", line: "{name};{value}"},
	{title: "sentence", line: "I have {name} set to {value}, as before."},
	{title: "Russian sentence", line: "У нас {name} равен {value}, как и раньше."},
	{title: "assignment in a sentence", line: "We run with `{name}={value}` in production."},
	{title: "flat YAML", line: `{name}: "{value}"`},
	{title: "YAML", head: "kafka:\n  properties:\n", line: "    {name}: {value}"},
	{title: "YAML with brackets", head: "kafka:\n  properties:\n", line: `    "[{name}]": {value}`},
	{title: "YAML with curly quotes", head: "kafka:\n  properties:\n",
		line: "    {name}: “{value}”"},
	{title: "broken YAML", head: "kafka:\n  properties:\n", line: "\t{name}: {value}"},
	{title: "names and values", head: "settings:\n",
		line: "  - name: {name}\n    value: '{value}'"},
	{title: "file in YAML", head: "data:\n  file: |\n", line: "    {name}={value}"},
	{title: "JSON", head: "{\n", line: "\t\"{name}\": \"{value}\",", foot: "\t\"id\": 1\n}\n"},
	{title: "escaped JSON", line: `body="{\"{name}\":\"{value}\"}"`},
	{title: "variable", line: "export {NAME}={value}"},
	{title: "Compose", head: "services:\n  app:\n    environment:\n",
		line: "      - {NAME}={value}"},
	{title: "Java", line: `props.put("{name}", "{value}");`},
	{title: "Java with curly quotes", line: `props.put(“{name}”, “{value}”);`},
	{title: "Java with guillemets", line: `props.put(«{name}», «{value}»);`},
	{title: "Java constant", line: "props.put({NAME}_CONFIG,\n    \"{value}\");"},
	{title: "Kotlin", head: "mapOf(\n", line: `    "{name}" to "{value}",`, foot: ")\n"},
	{title: "Scala", head: "Map(\n", line: `  "{name}" -> "{value}",`, foot: ")\n"},
	{title: "index", line: `conf['{name}'] = '{value}'`},
	{title: "XML", line: `<entry key="{name}" value="{value}"/>`},
	{title: "option of Java", line: `-D{name}={value} \`},
}

// products spell only numbers.
var products = []spelling{
	{title: "product", line: "{name} = 1 * {value}"},
	{title: "product in Java", line: `props.put("{name}", String.valueOf({value} * 1L));`},
}

// surroundings have %s for the config.
var surroundings = map[string]string{
	"alone":    "%s",
	"question": "Is this safe for us?\n%sThanks for any help.",
	"fence":    "Question: is this safe? Our config:\n\n```yaml\n%s```\n\nЗаранее спасибо!",
}

// kindSamples have one setting of each kind, and its field as it must come out.
var kindSamples = map[Kind]struct {
	setting
	field string
}{
	Topic:       {setting{"retention.ms", "60000"}, "1 min pasted"},
	Producer:    {setting{"delivery.timeout.ms", "60000"}, "1 min pasted"},
	Consumer:    {setting{"max.poll.interval.ms", "60000"}, "1 min pasted"},
	Replication: {setting{"min.insync.replicas", "3"}, "3 pasted"},
	Mirror:      {setting{"offset.lag.max", "7"}, "7 pasted"},
}

func TestEveryKindIsReadInEverySpelling(t *testing.T) {
	for kind, sample := range kindSamples {
		for _, s := range append(products, spellings...) {
			for where, around := range surroundings {
				text := strings.Replace(around, "%s", s.write(sample.setting), 1)
				var b Box
				if !assert.NoError(t, b.Paste(text), text) || !assert.Equal(t, kind, b.kind, text) {
					continue
				}
				assert.Equal(t, paste(t, cleanFile.write(sample.setting)).setup.Values,
					b.setup.Values, "%s, %s:\n%s", s.title, where, text)
				assert.Empty(t, b.setup.Unread(), text)
			}
		}
		clean := paste(t, cleanFile.write(sample.setting))
		require.Equal(t, sample.field, field(clean, sample.name))
	}
}
