package kafkacli

import (
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/metadata"
	"highwater/sim/line"
	"highwater/sim/world"
)

const entity = " [--entity-type=topics|brokers] [--entity-name=NAME] [--entity-default] " +
	"[--topic=NAME] [--broker=ID] [--broker-defaults]"

var configsTool = tool{"kafka-configs", []action{
	{"--describe" + entity + " [--all]", describeConfigs},
	{"--alter" + entity + " [--add-config=KEY=VALUE,KEY=[A,B]] [--delete-config=KEY,KEY]",
		alterConfigs},
}}

// configEntity is whose configs are meant. Without a name it is every topic or broker, unless
// isDefault selects the brokers' default.
type configEntity struct {
	name               string
	isTopic, isDefault bool
}

func (r *request) entity() (e configEntity, err error) {
	kind, err := r.exactlyOne("--entity-type", "--topic", "--broker", "--broker-defaults")
	if err != nil {
		return e, err
	}
	name, err := r.atMostOne("--topic", "--broker", "--broker-defaults", "--entity-name",
		"--entity-default")
	e = configEntity{name: r.value(name), isDefault: strings.Contains(name, "default"),
		isTopic: kind == "--topic" || kind == "--entity-type" && r.value(kind) == "topics"}
	switch {
	case err != nil:
	case kind == "--entity-type" && !e.isTopic && r.value(kind) != "brokers":
		err = &line.Error{Key: line.ErrOption, Got: kind + " " + r.value(kind),
			Want: "topics, brokers"}
	case e.isTopic && e.isDefault:
		err = &line.Error{Key: line.ErrTogether, Got: name, Want: "--entity-type brokers"}
	}
	return e, err
}

// broker finds a broker of the cluster by its node.id.
func (r *request) broker(id string) (api.NodeID, error) {
	var ids []string
	for _, b := range r.cluster().InService() {
		ids = append(ids, strconv.Itoa(int(b.ID.Local())))
		if ids[len(ids)-1] == id {
			return b.ID, nil
		}
	}
	return 0, &line.Error{Key: line.ErrNoBroker, Got: id, Want: strings.Join(ids, ", ")}
}

// anyBroker is the broker that describes a topic's configs.
func (r *request) anyBroker() api.NodeID { return r.cluster().InService()[0].ID }

func describeConfigs(r *request) error {
	e, err := r.entity()
	describe := func(t *metadata.Topic, id api.NodeID) {
		lines := r.image().Describe(r.cluster().Config, t, id, r.has("--all"))
		r.Output = append(r.Output, lines...)
	}
	switch {
	case err != nil:
	case e.isDefault:
		describe(nil, 0)
	case e.isTopic && e.name != "":
		var index int32
		index, err = r.topic(e.name)
		if err == nil {
			describe(&r.image().Topics[index], r.anyBroker())
		}
	case e.isTopic:
		return r.forTopics(func(_ int32, t *metadata.Topic) error {
			describe(t, r.anyBroker())
			return nil
		})
	case e.name != "":
		var id api.NodeID
		id, err = r.broker(e.name)
		if err == nil {
			describe(nil, id)
		}
	default:
		for _, b := range r.cluster().InService() {
			describe(nil, b.ID)
		}
	}
	return err
}

func alterConfigs(r *request) error {
	e, err := r.entity()
	if err != nil {
		return err
	}
	c := world.Command{Verb: world.Configure}
	c.Settings, err = keyValues(splitConfigs(r.value("--add-config")))
	if err != nil {
		return err
	}
	for _, key := range splitConfigs(r.value("--delete-config")) {
		c.Settings = append(c.Settings, metadata.Setting{Key: strings.TrimSpace(key), Gone: true})
	}
	switch {
	case len(c.Settings) == 0:
		return r.missing("--add-config | --delete-config")
	case e.isDefault:
		r.printf("Completed updating default config for brokers in the cluster.")
	case e.name == "":
		return r.missing("--entity-name")
	case e.isTopic:
		c.Verb, c.Topic = world.Alter, e.name
		r.printf("Completed updating config for topic %s.", e.name)
	default:
		c.Node, err = r.broker(e.name)
		if err != nil {
			return err
		}
		r.printf("Completed updating config for broker %s.", e.name)
	}
	return r.give(c)
}

// splitConfigs cuts a list at the commas outside square brackets, and drops the brackets.
func splitConfigs(text string) (list []string) {
	item, inside := "", false
	for _, c := range text {
		switch {
		case c == '[' || c == ']':
			inside = c == '['
		case c == ',' && !inside:
			list, item = append(list, item), ""
		default:
			item += string(c)
		}
	}
	if item != "" {
		list = append(list, item)
	}
	return list
}

func keyValues(list []string) (settings []metadata.Setting, err error) {
	for _, text := range list {
		key, value, ok := strings.Cut(text, "=")
		if !ok {
			return nil, &line.Error{Key: line.ErrNoValue, Got: text, Want: "KEY=VALUE, KEY=[A,B]"}
		}
		settings = append(settings,
			metadata.Setting{Key: strings.TrimSpace(key), Value: strings.TrimSpace(value)})
	}
	return metadata.InForce(settings), nil
}
