package inspector

import (
	"cmp"
	"errors"
	"strings"

	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
)

// configure resolves pasted settings, and a policy chosen with a button, for the open partition.
// After an error, the previous settings stay in effect.
func (d *Desk) configure(text, policy string) error {
	s := &d.scene
	err := s.Care.resolve(text, policy)
	other, ok := errors.AsType[*kafkaconfig.TopicError](err)
	if s.overview.visible && (ok || err == nil) {
		s.Note, s.overview.pasted = "", text
		s.overview.forgetAgreements()
		return nil
	}
	if ok {
		s.Note = s.say("files.config-topic", "items", plain(other.Described))
	} else if err != nil {
		s.Note = s.say("files.config-error") + " " + plain(err.Error())
	} else {
		s.Note, s.Match = "", Match{Chosen: -1}
	}
	return err
}

// subject is what the open replicas say about their topic.
type subject struct {
	topic, saved string
	// keyless is the offset of a record without a key in a log that no cleaner has seen, or -1.
	keyless int64
}

// describe takes the topic from the first replica, and the saved settings from any.
func (c *Care) describe(copies []*Copy) {
	first := copies[0]
	c.subject = subject{topic: kafkaconfig.TopicOf(first.Name), keyless: inspect.NoOffset}
	if first.Beside.Clean < 0 {
		c.subject.keyless = first.keyless
	}
	for _, replica := range copies {
		c.subject.saved = cmp.Or(c.subject.saved, string(replica.saved))
	}
}

// selectTopic drops the settings of the previous topic, and applies those pasted in the overview.
func (d *Desk) selectTopic() {
	c := &d.scene.Care
	previous := c.subject
	c.describe(d.scene.Copies)
	if c.subject == previous && !c.reusable {
		return
	}
	text, reusable := c.pasted, c.reusable || c.subject.topic == previous.topic
	c.reusable = false
	c.forget()
	err := c.resolve("", "")
	if err == nil && reusable {
		err = c.resolve(text, "")
	}
	if err != nil {
		d.scene.Note = d.scene.say("files.config-error") + " " +
			plain(err.Error())
	}
}

const pastedName = "input"

func (c *Care) resolve(text, policy string) error {
	q := kafkaconfig.Request{Topic: c.subject.topic, Saved: []byte(c.subject.saved),
		GuessCompact: c.subject.keyless < 0}
	if strings.TrimSpace(text) != "" {
		file, err := kafkaconfig.Parse(pastedName, []byte(text))
		if err != nil {
			return err
		}
		q.Files = append(q.Files, file)
	}
	if policy != "" {
		q.Overrides = []string{"cleanup.policy=" + policy}
	}
	r, err := kafkaconfig.Resolve(q)
	if err != nil {
		return err
	}
	c.pasted, c.resolved = text, r
	c.Pass.Config, c.Pass.MapBytes = r.Config, r.MapBytes
	return nil
}

// policyGiven reports whether cleanup.policy is more than a guess.
func (c *Care) policyGiven() bool {
	return c.resolved != nil && c.resolved.PolicyKnown() && !c.guessedDelete()
}

// guessedDelete reports whether cleanup.policy=delete is assumed because a record has no key.
func (c *Care) guessedDelete() bool {
	return c.resolved != nil && c.subject.keyless >= 0 &&
		c.resolved.Get("cleanup.policy").Source == kafkaconfig.SourceDefault
}

// settings lists the settings behind an answer by their source, then the input that was not used.
func (p *pic) settings(use kafkaconfig.Use) []para {
	r := p.Care.resolved
	if r == nil {
		return nil
	}
	used, others := r.Used(use)
	var given, assumed, list []para
	for _, s := range used {
		row := para{text: plain(s.Key + "=" + s.Value), data: true}
		if line, ok := strings.CutPrefix(s.Source, pastedName+":"); ok {
			row.text += " " + p.say("files.config-line", "line", line)
		} else if strings.HasPrefix(s.Source, kafkaconfig.SavedName) {
			row.text += " " + p.say("files.config-saved")
		}
		if s.Assumed {
			assumed = append(assumed, row)
		} else {
			given = append(given, row)
		}
	}
	if len(others) > 0 {
		given = append(given, para{text: p.say("files.config-irrelevant", "items",
			kafkaconfig.Note{Items: others}.Summary())})
	}
	for _, n := range r.Notes {
		given = append(given, para{text: p.say("files.config-"+n.Kind, "items", plain(n.Summary())),
			pair: p.T.Wait})
	}
	if given != nil {
		list = append([]para{{text: p.say("files.config-given"), head: true}}, given...)
	}
	if assumed != nil {
		list = append(append(list, para{text: p.say("files.with"), head: true}), assumed...)
	}
	return list
}
