package kafkaconfig

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"highwater/core/configvalue"
)

// Flow is what a config of MirrorMaker 2 says of its first flow from one cluster to another.
type Flow struct {
	// Selection has the wanted settings that are in effect.
	Selection
	// Others are the names of all other settings, sorted and without the clusters' aliases.
	// Unnamed counts the lines that are no settings; they may be a part of a secret.
	Others  []string
	Unnamed int
	// Flows counts the enabled flows.
	Flows int
	// PoliciesDiffer is set if the checkpoint connector has another replication policy.
	PoliciesDiffer bool
	// WrongWorker is set if Connect runs on another cluster than some flow's target, and
	// SameAddress if two clusters have one address.
	WrongWorker, SameAddress bool
	// Excerpt is set for a part of a resource.
	Excerpt bool

	// Loops is set if the flows copy some topic in a circle, under the same name. MayLoop
	// also counts those whose switch or filter could not be read.
	Loops, MayLoop bool

	wanted []string
	found  candidates
	routes []route
}

// ErrNoFlow says that a text is no config of MirrorMaker 2, or enables no flow.
var ErrNoFlow = errors.New("no flow of MirrorMaker 2 is enabled")

const (
	keyFlush        = "offset.flush.interval.ms"
	keySyncGroups   = "sync.group.offsets.enabled"
	keyLagMax       = "offset.lag.max"
	keyMirrorPolicy = "replication.policy.class"
)

var (
	flowPrefix    = regexp.MustCompile(`^.*->[^.]*\.`)
	flowSwitch    = regexp.MustCompile(`^[^.]*->[^.]*\.enabled$`)
	sourceSection = regexp.MustCompile(`\bsourceConnector["']?:`)
	makerName     = regexp.MustCompile(`^(topics|groups|[a-z][a-z-]*(\.[a-z][a-z\d-]*)+)$`)
	// listName matches the settings whose values are lists or addresses.
	listName = regexp.MustCompile(`(^|\.)(clusters|servers|topics|exclude|blacklist)$`)
)

// Flow selects from an mm2.properties or a Strimzi KafkaMirrorMaker2 resource. It keeps no values
// but those of the wanted settings. With an error, the flow is what could still be read.
func (t *Text) Flow(wanted []string) (*Flow, error) {
	f := &Flow{wanted: wanted, found: candidates{}}
	for _, p := range t.parts {
		for _, document := range p.documents {
			f.readDocument(document)
		}
	}
	err := t.invalidDocument()
	if f.Flows == 0 {
		f.readProperties(t.mentions)
		if f.Flows > 0 {
			err = nil
		}
	}
	f.readLoose(t.mentions)
	if f.Flows == 0 {
		f.Excerpt = true
		err = cmp.Or(err, ErrNoFlow)
		if sync, ok := f.found[keySyncGroups]; ok && t.Matches(sourceSection) {
			sync.place = named // it may stand in the connector that ignores it
			f.found[keySyncGroups] = sync
		}
	}
	f.Selection = f.found.selection()
	f.MayLoop = loops(f.routes)
	f.Loops = loops(slices.DeleteFunc(f.routes, route.isDoubtful))
	f.Others = slices.DeleteFunc(f.Others,
		func(name string) bool { return f.found[name].place > named })
	slices.Sort(f.Others)
	f.Others = slices.Compact(f.Others)
	f.Unread = slices.DeleteFunc(f.Unread,
		func(name string) bool { return slices.Contains(f.Others, name) })
	return f, err
}

// readLoose takes the wanted settings from prose and variables. In an excerpt, they count behind
// any prefix.
func (f *Flow) readLoose(mentions []mention) {
	names := spellingsOf(f.wanted)
	isExcerpt := f.Flows == 0
	for _, m := range mentions {
		name, p := names.find(m)
		switch {
		case p == elsewhere:
			other := flowPrefix.ReplaceAllString(m.name, "")
			if isExcerpt && m.form == formConfig && makerName.MatchString(other) {
				f.Others = append(f.Others, other)
			}
		case isExcerpt:
			f.found.offer(name, m, common)
		case m.form != formConfig && !flowPrefix.MatchString(m.name):
			f.found.offer(name, m, picked)
		}
	}
}

// readProperties follows MirrorMakerConfig: a flow's own value wins over the common one, and the
// worker's settings stand behind the target's alias.
func (f *Flow) readProperties(mentions []mention) {
	values, flows := f.properties(mentions)
	var enabled []route
	for _, flow := range flows {
		own := func(name string) string {
			return cmp.Or(values[flow+"."+name].value, values[name].value)
		}
		r := route{topics: own("topics"), keepsNames: isIdentity(own(keyMirrorPolicy)),
			exclude:  cmp.Or(own("topics.exclude"), own("topics.blacklist")),
			isUnsure: !configvalue.IsTrue(values[flow+".enabled"].value)}
		r.source, r.target, _ = strings.Cut(flow, "->")
		f.routes = append(f.routes, r)
		if values[flow+".enabled"].form != formNamed {
			enabled = append(enabled, r)
		}
		delete(values, flow+".enabled")
	}
	f.Flows = len(enabled)
	if f.Flows == 0 {
		return
	}
	first := enabled[0]
	address := values[first.source+".bootstrap.servers"].value
	f.SameAddress = address != "" && address == values[first.target+".bootstrap.servers"].value
	for _, name := range f.wanted {
		keys := []string{name, first.source + "->" + first.target + "." + name}
		if name == keyFlush {
			keys = []string{first.target + "." + name}
		}
		for _, key := range keys {
			if m, ok := values[key]; ok {
				delete(f.found, name)
				f.found.offer(name, m, common)
				delete(values, key)
			}
		}
	}
	aliases := strings.Fields(strings.ReplaceAll(values["clusters"].value, ",", " "))
	delete(values, "clusters")
	for key, m := range values {
		if name := withoutAliases(key, aliases); makerName.MatchString(name) {
			f.Others = append(f.Others, name)
		} else if m.form == formConfig {
			f.Unnamed++
		}
	}
}

// properties returns the last value of each key, and each A->B that is not switched off.
func (f *Flow) properties(mentions []mention) (values map[string]mention, flows []string) {
	values = map[string]mention{}
	names := spellingsOf(f.wanted)
	for _, m := range mentions {
		isRespelt := m.isVariable || !strings.Contains(m.name, ".")
		if name, p := names.find(m); isRespelt && p != elsewhere && name != keyFlush {
			m.name = name
		}
		if listName.MatchString(m.name) && m.form == formConfig {
			m.value = m.written
		}
		old, isSet := values[m.name]
		if isSet && old.form < m.form || m.form == formNamed && !flowSwitch.MatchString(m.name) {
			continue
		}
		values[m.name] = m
		if !isSet && flowSwitch.MatchString(m.name) {
			flows = append(flows, strings.TrimSuffix(m.name, ".enabled"))
		}
	}
	return values, slices.DeleteFunc(flows, func(flow string) bool {
		isOff := configvalue.IsFalse(values[flow+".enabled"].value)
		if isOff {
			delete(values, flow+".enabled")
		}
		return isOff
	})
}

func withoutAliases(key string, aliases []string) string {
	if alias, rest, _ := strings.Cut(key, "."); slices.Contains(aliases, alias) {
		return rest
	}
	return flowPrefix.ReplaceAllString(key, "")
}

// readDocument reads a resource, or kubectl's list of them.
func (f *Flow) readDocument(document *yaml.Node) {
	for _, root := range document.Content {
		for _, resource := range append([]*yaml.Node{root}, field(root, "items").Content...) {
			if kind := field(resource, "kind").Value; kind == "KafkaMirrorMaker2" || kind == "" {
				f.readResource(resource)
			}
			f.readConnector(resource)
		}
	}
}

// readConnector notes the route of a source connector on a Connect cluster.
func (f *Flow) readConnector(resource *yaml.Node) {
	spec := field(resource, "spec")
	configs := []*yaml.Node{resource, field(resource, "config"), field(spec, "config")}
	for _, config := range configs {
		class := cmp.Or(field(config, "connector.class").Value, field(spec, "class").Value)
		if strings.HasSuffix(class, "MirrorSourceConnector") {
			f.routes = append(f.routes, route{source: field(config, "source.cluster.alias").Value,
				target:     field(config, "target.cluster.alias").Value,
				topics:     field(config, "topics").Value,
				exclude:    field(config, "topics.exclude", "topics.blacklist").Value,
				keepsNames: isIdentity(policyIn(config))})
		}
	}
}

func policyIn(config *yaml.Node) string {
	return cmp.Or(field(config, keyMirrorPolicy).Value,
		field(field(config, "<<"), keyMirrorPolicy).Value)
}

// readResource also takes an excerpt: only its spec, its list of mirrors, or one of them.
func (f *Flow) readResource(resource *yaml.Node) {
	spec := field(resource, "spec")
	if spec.Kind == 0 {
		spec = resource
	}
	mirrors := field(spec, "mirrors").Content
	for _, n := range append([]*yaml.Node{spec}, spec.Content...) {
		if field(n, "sourceConnector", "checkpointConnector").Kind != 0 {
			mirrors = append(slices.Clip(mirrors), n)
		}
	}
	if f.Flows == 0 && len(mirrors) > 0 {
		f.Excerpt = field(resource, "kind").Value == ""
		f.readMirror(spec, mirrors[0])
	}
	f.Flows += len(mirrors)
	addresses := map[string]bool{}
	for _, cluster := range field(spec, "clusters").Content {
		address := field(cluster, "bootstrapServers").Value
		f.SameAddress = f.SameAddress || addresses[address]
		addresses[address] = address != ""
	}
	worker := field(spec, "connectCluster").Value
	for _, mirror := range mirrors {
		target := field(mirror, "targetCluster").Value
		f.WrongWorker = f.WrongWorker || worker != "" && target != "" && target != worker
		f.routes = append(f.routes, route{
			source: cmp.Or(field(mirror, "sourceCluster").Value,
				field(field(mirror, "source"), "alias").Value),
			target:     cmp.Or(target, field(field(spec, "target"), "alias").Value),
			topics:     field(mirror, "topicsPattern").Value,
			exclude:    field(mirror, "topicsExcludePattern", "topicsBlacklistPattern").Value,
			keepsNames: isIdentity(policyIn(field(field(mirror, "sourceConnector"), "config")))})
	}
}

// readMirror reads both of Strimzi's layouts: a list of clusters, or a target and sources. A
// setting counts only in the connector that uses it.
func (f *Flow) readMirror(spec, mirror *yaml.Node) {
	target := field(spec, "target")
	for _, cluster := range field(spec, "clusters").Content {
		if field(cluster, "alias").Value == field(spec, "connectCluster").Value {
			target = cluster
		} else {
			f.readSection(cluster)
		}
	}
	f.listFields(spec, "clusters", "connectCluster", "mirrors", "target", "sourceConnector",
		"checkpointConnector")
	f.listFields(mirror, "source", "sourceCluster", "targetCluster", "sourceConnector",
		"checkpointConnector")
	f.readSection(field(mirror, "source"))
	f.readSection(target, keyFlush)
	f.readSection(field(mirror, "sourceConnector"), keyLagMax, keyMirrorPolicy)
	ofCheckpoints := slices.DeleteFunc(slices.Clone(f.wanted), func(name string) bool {
		return name == keyFlush || name == keyLagMax || name == keyMirrorPolicy
	})
	f.readSection(field(mirror, "checkpointConnector"), ofCheckpoints...)
	checkpoints := field(mirror, "checkpointConnector")
	if checkpoints.Kind != 0 && field(mirror, "sourceConnector").Kind != 0 {
		own := policyIn(field(checkpoints, "config"))
		f.PoliciesDiffer = isIdentity(own) != isIdentity(f.found[keyMirrorPolicy].value)
	}
}

func isIdentity(class string) bool { return strings.HasSuffix(class, "IdentityReplicationPolicy") }

// readSection reads a cluster or a connector, which uses some of the settings in its config.
func (f *Flow) readSection(section *yaml.Node, uses ...string) {
	f.listFields(section, "alias", "config")
	config := field(section, "config")
	for _, part := range []*yaml.Node{field(config, "<<"), config} {
		for i := 0; part.Kind == yaml.MappingNode && i+1 < len(part.Content); i += 2 {
			switch name := part.Content[i].Value; {
			case slices.Contains(uses, name) && slices.Contains(f.wanted, name):
				value := cmp.Or(part.Content[i+1].Alias, part.Content[i+1])
				var m mention
				m.evaluate(value.Value)
				delete(f.found, name) // a field replaces the merged one
				f.found.offer(name, m, common)
			case name != "<<" || part != config || field(config, name).Kind != yaml.MappingNode:
				f.Others = append(f.Others, name)
			}
		}
	}
}

func (f *Flow) listFields(n *yaml.Node, except ...string) {
	for i := 0; n.Kind == yaml.MappingNode && i < len(n.Content); i += 2 {
		if name := n.Content[i].Value; !slices.Contains(except, name) {
			f.Others = append(f.Others, name)
		}
	}
}

// makerKeys are the settings of MirrorMaker 2 that people often write.
var makerKeys = strings.Fields(`tasks.max topics.exclude topics.blacklist groups.exclude
	groups.blacklist replication.factor replication.policy.class replication.policy.separator
	offset.lag.max sync.topic.configs.enabled sync.topic.acls.enabled sync.group.offsets.enabled
	sync.group.offsets.interval.seconds emit.checkpoints.enabled emit.heartbeats.enabled
	emit.checkpoints.interval.seconds emit.heartbeats.interval.seconds refresh.topics.enabled
	refresh.groups.enabled refresh.topics.interval.seconds refresh.groups.interval.seconds
	checkpoints.topic.replication.factor heartbeats.topic.replication.factor
	offset-syncs.topic.replication.factor offset-syncs.topic.location`)

// MeantOfMaker returns the setting of MirrorMaker 2 that a name is a misspelling of, or "".
func MeantOfMaker(name string) string {
	for _, known := range makerKeys {
		if name != known && strings.Contains(name, ".") && withinEdits(name, known, 2) {
			return known
		}
	}
	return ""
}
