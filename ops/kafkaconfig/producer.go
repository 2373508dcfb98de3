package kafkaconfig

import (
	"errors"
	"regexp"
	"slices"

	"highwater/explain/delivery"
	"highwater/explain/forecast"
)

// Producer is what a text says of a producer. Nothing in it is copied from the text: the values
// are spelled by the model, and the names come from a list of Kafka's configs.
type Producer struct {
	Selection
	// Others are not modelled.
	Others []string
	// Ignored are misspelt, or stand where Spring does not pass them to the client.
	Ignored []string
	// Foreign are another client's names, which Java does not know.
	Foreign []string
	// WrongCase have capitals that the client refuses, and Converted a unit that it does not take.
	WrongCase, Converted []string
	// Skipped is set if the text has more settings than these.
	Skipped bool
}

var (
	// ErrNoProducer says that a text has no setting that only a producer has.
	ErrNoProducer = errors.New("no settings of a producer")
	// ErrProducerYAML says that a producer's section cannot be told from the others.
	ErrProducerYAML = errors.New("the YAML is invalid or too large; check its indentation")
)

var (
	producerSection = regexp.MustCompile(`(?m)^[ \t]*([\w.]+\.)?producer:\s*$`)
	producerDump    = regexp.MustCompile(`ProducerConfig values:`)
	// springSize has Spring's units, which are powers of two.
	springSize = regexp.MustCompile(`^(\d+ ?[KMG])B$`)
	withUnit   = regexp.MustCompile(`^\d.*\pL`)
)

// Producer selects the settings of the Java client, also under the prefixes of Spring, Connect and
// others. Of another client's settings, it takes those that Java has too.
// Errors never quote the text.
func (t *Text) Producer() (*Producer, error) {
	p := &Producer{}
	if client := otherClient(t.plain); client != "" {
		p.Selection = t.Select(sharedSettings)
		p.check(client)
		return p, nil
	}
	for _, part := range t.parts {
		if part.err != nil && producerSection.MatchString(part.text) {
			return nil, ErrProducerYAML // the parser's own error may quote the text
		}
	}
	found, isProducer := p.collect(t.mentions)
	if !isProducer {
		return nil, ErrNoProducer
	}
	release := t.release(found)
	if t.Matches(producerDump) {
		dropOverriddenDefaults(found, release)
	}
	for name, best := range found {
		if !p.keeps(name, best) {
			delete(found, name)
		}
	}
	p.Selection = found.selection()
	p.check(release)
	for _, names := range []*[]string{&p.Others, &p.Ignored, &p.Foreign, &p.WrongCase,
		&p.Converted} {
		slices.Sort(*names)
		*names = slices.Compact(*names)
	}
	return p, nil
}

// collect also reports whether some setting can only be a producer's.
func (p *Producer) collect(mentions []mention) (found candidates, isProducer bool) {
	keys := make([]producerKey, len(mentions))
	ownSections := map[string]bool{"": true}
	for i, m := range mentions {
		keys[i] = producerKeyOf(m)
		if keys[i].showsProducer(m) {
			isProducer = true
			ownSections[m.section] = true
		}
	}
	found = candidates{}
	for i, m := range mentions {
		switch k := keys[i]; {
		case k.place == elsewhere:
			_, ofCluster := clusterSpellings.find(m)
			p.Skipped = p.Skipped || m.form != formNamed && ofCluster == elsewhere
		case k.ignored:
			p.Ignored = append(p.Ignored, k.name)
		case k.place == picked && !ownSections[m.section]: // many programs have retries or timeouts
			found.offer(k.name, m, named)
		default:
			if k.spring && springSize.MatchString(m.value) {
				m.value = springSize.ReplaceAllString(m.value, "${1}iB")
				m.written = ""
			}
			found.offer(k.name, m, k.place)
		}
	}
	return found, isProducer
}

// keeps reports whether a setting is modelled, and notes what the client would not take.
func (p *Producer) keeps(name string, best candidate) bool {
	switch {
	case name == keyTransactionalID:
		return best.form == formNamed || best.value != ""
	case best.place == named:
		return isModelled(name) && !slices.Contains(p.Ignored, name)
	case otherNames[fold(name)] != "":
		p.Foreign = append(p.Foreign, name)
		return false
	case !isModelled(name):
		p.Others = append(p.Others, name)
		return false
	case delivery.RefusesCase(name, best.value):
		p.WrongCase = append(p.WrongCase, name)
	case best.form == formConfig && best.written != "" && withUnit.MatchString(best.value):
		p.Converted = append(p.Converted, name)
	}
	return true
}

// check lets the model spell the values, and lists those that it refuses as unread.
func (p *Producer) check(client string) {
	settings, _ := delivery.Settings{}.With([]forecast.Entry{{Name: delivery.Client, Text: client}})
	if i := slices.Index(p.Unread, keyTransactionalID); i >= 0 {
		p.Unread[i] = delivery.Transactional
	}
	for _, e := range p.Entries {
		if e.Name == keyTransactionalID {
			if e.Text == "null" {
				continue
			}
			e = forecast.Entry{Name: delivery.Transactional, Text: "true"}
		}
		if next, err := settings.With([]forecast.Entry{e}); err == nil {
			settings = next
		} else {
			p.Unread = append(p.Unread, e.Name)
		}
	}
	p.Entries = settings.Entries()
}
