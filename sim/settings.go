package sim

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/consumer"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/mirrormaker"
	"highwater/core/producer"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/settings"
	"highwater/sim/world"
)

// unmodelled are the real settings of a command that the model does not read.
type unmodelled struct{ ignored, librdkafka, needAlias, noGroup []string }

// commandWithSettings carries out a command without its unmodelled settings, and warns of them.
func (s *step) commandWithSettings(c *world.Command) error {
	if err := s.applyTopicDefaults(c); err != nil {
		return err
	}
	modelled, err := s.modelledSettings(c)
	if err != nil {
		return err
	}
	rest, left := *c, &s.unmodelled
	rest.Settings = modelled
	onlyConfigures := c.Verb == world.Configure || c.Verb == world.Alter && c.Parts == 0
	changesNothing := len(modelled) == 0 && len(left.ignored) > 0 && onlyConfigures
	fixed := slices.DeleteFunc(slices.Clone(left.ignored), settings.RunningBroker.Has)
	switch {
	case c.Verb == world.Configure && len(fixed) > 0:
		s.refuseConfig(plain(event.ConfigRefused, cmp.Or(c.Node, s.speaker())), metadata.Setting{},
			&metadata.RefusedError{Code: errcode.InvalidRequest, Fixed: true, Text: "Cannot " +
				"update these configs dynamically: Set(" + strings.Join(fixed, ", ") + ")"})
	case !changesNothing:
		err = s.command(&rest)
	case c.Verb == world.Alter:
		_, err = s.topic(c.Topic)
	case c.Node != 0:
		_, err = s.aBroker(c.Node)
	}
	refused := func(e event.Event) bool { return e.Kind == event.ConfigRefused }
	if err == nil && !slices.ContainsFunc(s.events, refused) {
		s.warnAll(left.ignored, why.ConfigIgnored)
		s.warnAll(left.librdkafka, why.ConfigLibrdkafka)
		s.warnAll(left.needAlias, why.ConfigNeedsAlias)
		s.warnAll(left.noGroup, why.ConfigNoGroup)
		s.observeIgnored(modelled)
	}
	return err
}

// modelledSettings returns the settings that the command itself has to read, and notes the others.
func (s *step) modelledSettings(c *world.Command) (modelled []metadata.Setting, err error) {
	if len(c.Settings) == 0 {
		return nil, nil
	}
	owner, names := s.settingsOwner(c)
	librdkafka := map[settings.Owner]settings.Owner{settings.Producer: settings.LibrdkafkaProducer,
		settings.Consumer: settings.LibrdkafkaConsumer}[owner]
	for _, x := range c.Settings {
		switch {
		case owner == 0, slices.Contains(names, x.Key):
			modelled = append(modelled, x)
		case owner.Has(x.Key):
			s.unmodelled.ignored = append(s.unmodelled.ignored, x.Key)
		case owner == settings.Topic: // Kafka rejects it, which is an event
			modelled = append(modelled, x)
		case librdkafka.Has(x.Key) && owner.JavaName(x.Key) == "":
			s.unmodelled.librdkafka = append(s.unmodelled.librdkafka, x.Key)
		default:
			return nil, wrongSetting(owner, x.Key, names)
		}
	}
	return modelled, nil
}

// settingsOwner returns whose settings a command gives, and the names that the model reads. The
// owner is 0 if the command checks all names itself.
func (s *step) settingsOwner(c *world.Command) (settings.Owner, []string) {
	restarts := c.Verb == world.RestartClient
	switch {
	case c.Verb == world.MakeCluster:
		return settings.Broker, append(metadata.Names(), topicDefaults...)
	case c.Verb == world.Configure:
		return settings.Broker, metadata.Names()
	case c.Verb == world.MakeProducer, restarts && s.w.Producer(c.Who) != nil:
		return settings.Producer,
			slices.Concat(producer.SettingNames(), compressionLevels, []string{"client.id"})
	case c.Verb == world.MakeMember, c.Verb == world.RestartGroup,
		restarts && s.w.Member(c.Who) != nil:
		return settings.Consumer, append(slices.DeleteFunc(settings.Consumer.Names(),
			func(name string) bool { return !consumer.Models(name) }), consumer.CommitSyncKey,
			consumer.ListenerKey)
	case c.Verb == world.MakeTopic, c.Verb == world.Alter:
		// The model has every topic setting but those that Kafka 4.0 removed.
		if rules := s.home().Config.Log.Rules; rules.Version == log.V39 {
			return settings.Topic, rules.Keys()
		}
	}
	return 0, nil
}

// checkMakerSettings notes the lines of mm2.properties that are real and have no effect.
func (s *step) checkMakerSettings(source, target string, list []mirrormaker.Property) error {
	unread, read := mirrormaker.Ignored(source, target, list)
	for _, key := range unread {
		prefix, owner, name := settings.InMirrorMaker(key, source, target)
		switch {
		case slices.Contains(read, target+"."+key), slices.Contains(read, source+".consumer."+key),
			slices.Contains(read, source+"->"+target+"."+key):
			s.unmodelled.needAlias = append(s.unmodelled.needAlias, key)
		case owner.Has(name) && name == "group.id":
			s.unmodelled.noGroup = append(s.unmodelled.noGroup, key)
		case owner.Has(name):
			s.unmodelled.ignored = append(s.unmodelled.ignored, key)
		default:
			err := wrongSetting(owner, name, nil)
			err.Got = key
			if err.Hint != "" {
				err.Hint = prefix + err.Hint
			} else if err.Key == line.ErrUnknownArg {
				err.Hint = line.Nearest(key, read)
			}
			return err
		}
	}
	return nil
}

// wrongSetting says whose a setting is that the owner lacks, or what was probably meant.
func wrongSetting(owner settings.Owner, key string, modelled []string) *line.Error {
	err := &line.Error{Got: key}
	switch {
	case owner.JavaName(key) != "" && (owner == settings.Producer || owner == settings.Consumer):
		err.Key, err.Want = "librdkafka-setting", owner.JavaName(key)
	case settings.Topic.Has(key):
		err.Key = "topic-setting"
		if names := log.Synonyms(key); owner == settings.Broker && len(names) > 0 {
			err.Hint = names[0]
		}
	case settings.Producer.Has(key) && settings.Consumer.Has(key):
		err.Key = "client-setting"
	case settings.Broker.Has(key):
		err.Key = "broker-setting"
		if owner == settings.Topic {
			err.Hint = log.TopicKey(key)
		}
	case settings.Producer.Has(key):
		err.Key = "producer-setting"
	case settings.Consumer.Has(key):
		err.Key = "consumer-setting"
	case settings.LibrdkafkaProducer.Has(key) && !settings.LibrdkafkaConsumer.Has(key):
		err.Key = "producer-setting"
	case settings.LibrdkafkaConsumer.Has(key) && !settings.LibrdkafkaProducer.Has(key):
		err.Key = "consumer-setting"
	case settings.LibrdkafkaProducer.Has(key), settings.Admin.Has(key):
		err.Key = "client-setting"
	case settings.MirrorMaker.Has(key):
		err.Key = "mirrormaker-setting"
	default:
		err.Key = line.ErrUnknownArg
		err.Hint = line.Nearest(key, slices.Concat(modelled, owner.Names()))
	}
	return err
}

// topicSettingHint adds to Kafka's rejection of a name that topics do not have.
func topicSettingHint(rejection error) string {
	key, unknown := strings.CutPrefix(rejection.Error(), "Unknown topic config name: ")
	if !unknown || settings.Topic.Has(key) {
		return ""
	}
	switch err := wrongSetting(settings.Topic, key, nil); {
	case err.Key != line.ErrUnknownArg:
		return "; " + err.Error()
	case err.Hint != "":
		return "; did you mean " + err.Hint + "?"
	}
	return ""
}
