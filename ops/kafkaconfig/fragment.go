package kafkaconfig

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"highwater/explain/forecast"
)

// Fragment is a text that may have prose, code or mistakes around its settings. Where Parse and
// Resolve would refuse it, it lists the names of the settings in doubt.
type Fragment struct {
	*File
	// Picked were found outside any config, and Conflicting have another value there. Unread have
	// no usable value, and Misspelt are what some unknown names were probably meant to be.
	Picked, Conflicting, Unread, Misspelt []string
	// Named have no value at all, and Fallbacks the default of a ${VARIABLE:default}.
	Named, Fallbacks []string
	// Hides is set if a variable or another file may hold more settings.
	Hides bool

	extra    []string
	rejected []rejection
}

// Fragment is the lenient Parse. For extra, see Request.
func (t *Text) Fragment(extra []string) *Fragment {
	f := &Fragment{File: t.file(), extra: extra}
	f.markBrokerFile()
	f.markBrokerSections()
	f.readCreatedTopics()
	f.findRejected()
	f.dropUnusable()
	f.pick(t.mentions)
	return f
}

// file gives each part of the text to the strict reader of its form.
func (t *Text) file() *File {
	const name = "pasted"
	f := newFile(name)
	if t.Matches(terraformStart) && f.readTerraform(t.plain) == nil {
		return f
	}
	f = newFile(name)
	tree := treeReader{File: f}
	for _, p := range t.parts {
		isRead := p.documents != nil && !slices.ContainsFunc(p.documents,
			func(document *yaml.Node) bool { return tree.readDocument(document) != nil })
		if !isRead { // a broken document still has its lines
			f.readLines(p.text, p.linesBefore, scope{})
		}
	}
	return f
}

// Topics are the names of those that the text describes, sorted.
func (f *Fragment) Topics() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(f.topics)),
		func(name string) bool { return name == "" })
}

// Deletes reports whether a command removes a topic's own value of a setting.
func (f *Fragment) Deletes(topic, key string) bool {
	return slices.ContainsFunc(f.entries, func(e entry) bool {
		return e.action == actionDelete && e.topic == topic && e.key == key
	})
}

// ConcernsStorage reports whether a name sounds as if it decided what a log keeps.
func ConcernsStorage(name string) bool { return logTopic.MatchString(name) }

// resolvedName is "" for an unknown setting.
func (f *Fragment) resolvedName(key string) string {
	if slices.Contains(f.extra, key) {
		return key
	}
	return canonical(key)
}

func (f *Fragment) isUsable(e entry) bool {
	alone := &File{entries: []entry{e}}
	_, err := Resolve(Request{Topic: e.topic, Files: []*File{alone}, Extra: f.extra})
	return err == nil
}

func (f *Fragment) dropUnusable() {
	var kept []entry
	for _, e := range f.entries {
		e.value = strings.TrimRight(e.value, `",`) // from a line of JSON
		switch name := f.resolvedName(e.key); {
		case e.action == actionHidden, e.action == actionInclude:
			f.Hides = f.Hides || e.action == actionInclude || !mentionsSetting(e.value)
		case name == "" && e.action == actionSet && e.value == "": // maybe a piece of a secret
			f.skipLine(e.line)
		case name == "" && f.resolvedName(keyOf(newMention("", e.key, 0))) != "": // pick reads it
		case name == "":
			if !e.generated && ConcernsStorage(e.key) && intended(e.key) != "" {
				f.Misspelt = append(f.Misspelt, e.intended())
			}
			e.generated = true // so that Resolve only lists it
			kept = append(kept, e)
		case name == keyPolicy && e.value == "" && e.level == levelStaticBroker:
			f.Unread = append(f.Unread, name) // images differ in what an empty variable means
		case f.isUsable(e):
			kept = append(kept, e)
		default:
			f.Unread = append(f.Unread, name)
		}
	}
	f.entries = kept
}

// frameworkPrefix is what Spring, Streams and Connect put before a topic's setting.
var frameworkPrefix = regexp.MustCompile(
	`^(.*\.(properties|configuration|configs?)|topic\.creation\.\w+|topic)\.`)

var storageSpellings = spellingsOf(slices.Concat(knownKeys, []string{
	forecast.RetentionCheck, forecast.CleanerBackoff, forecast.OffsetsRetention}))

// keyOf is the setting of a topic or a broker that a mention surely names, or "".
func keyOf(m mention) string {
	if strings.Contains(m.name, "sync.topic.") { // MirrorMaker's own, although it has .configs.
		return ""
	}
	m.name = frameworkPrefix.ReplaceAllString(m.name, "")
	if key, p := storageSpellings.find(m); p == common {
		return key
	}
	return ""
}

// pick adds the mentioned settings that the text does not have in a proper form.
func (f *Fragment) pick(mentions []mention) {
	type position struct {
		key  string
		line int
	}
	values, read, isSet := map[string][]string{}, map[position]bool{}, map[string]bool{}
	for _, e := range f.entries {
		if e.action != actionIgnore {
			values[e.key] = append(values[e.key], e.value)
			read[position{key: e.key, line: e.line}] = true
			isSet[f.resolvedName(e.key)] = e.value != "null"
		}
	}
	severalTopics := len(f.Topics()) > 1
	var unread []string
	for _, m := range mentions {
		e := entry{key: keyOf(m), value: m.value, line: m.line}
		if m.isVariable && strings.HasPrefix(m.name, "kafka.") {
			e.level = levelStaticBroker
		}
		switch name, known := f.resolvedName(e.key), values[e.key]; {
		case name == "":
			if key, p := storageSpellings.find(m); p == named {
				f.Named = append(f.Named, f.resolvedName(key))
			}
		case m.form == formNamed:
			f.Named = append(f.Named, name)
		case read[position{key: e.key, line: e.line}], slices.Contains(known, e.value):
		case known != nil:
			value, err := kafkaValue(e.key, e.value)
			if err != nil || value != "" && !slices.Contains(known, value) {
				f.Conflicting = append(f.Conflicting, name)
			}
		case e.value == "" || severalTopics || !f.isUsable(e):
			unread = append(unread, name)
		default:
			f.put(e)
			values[e.key] = []string{e.value}
			isSet[name] = true
			f.Picked = append(f.Picked, name)
			if m.isFallback {
				f.Fallbacks = append(f.Fallbacks, name)
			}
		}
	}
	f.Unread = slices.DeleteFunc(f.Unread,
		func(name string) bool { return slices.Contains(f.Picked, name) })
	f.Unread = append(f.Unread, unread...)
	f.Named = slices.DeleteFunc(f.Named, func(name string) bool { return isSet[name] })
}
