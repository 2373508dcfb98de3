package kafkacli

import (
	"strconv"
	"strings"

	"highwater/core/metadata"
	"highwater/sim/line"
	"highwater/sim/world"
)

const mirrorTopics = " --mirror=NAME [--topics=PATTERN,PATTERN]"

var mirrorsTool = tool{"kafka-cluster-mirrors", []action{
	{"--list", listMirrors},
	{"--describe [--mirror=NAME]", describeMirrors},
	{"--create --mirror=NAME [--mirror-config=FILE]", createMirror},
	{"--start" + mirrorTopics, changeMirror},
	{"--stop" + mirrorTopics, changeMirror},
	{"--pause" + mirrorTopics, changeMirror},
	{"--resume" + mirrorTopics, changeMirror},
	{"--recover" + mirrorTopics, changeMirror},
	{"--delete --mirror=NAME", changeMirror},
}}

// createMirror takes the first other cluster as the source, which the unread file would name.
func createMirror(r *request) error {
	if len(r.w.Clusters) == 1 {
		return &line.Error{Key: line.ErrNoCluster, Got: "2",
			Want: "cluster brokers=3 mirror.version=1"}
	}
	c := world.Command{Verb: world.Mirror, Who: r.value("--mirror"), How: "create", Count: 1}
	if r.at == 0 {
		c.Count = 2
	}
	r.Unread = r.value("--mirror-config")
	return r.give(c)
}

func (r *request) checkMirror() error {
	if name := r.value("--mirror"); name != "" && r.image().Mirror(name) == nil {
		return &line.Error{Key: line.ErrNoMirror, Got: name}
	}
	return nil
}

func changeMirror(r *request) error {
	if err := r.checkMirror(); err != nil {
		return err
	}
	return r.give(world.Command{Verb: world.Mirror, Who: r.value("--mirror"),
		How: strings.TrimPrefix(r.action.optionNames()[0], "--"), Topic: r.value("--topics")})
}

func listMirrors(r *request) error {
	var rows [][]string
	for _, m := range r.image().Mirrors {
		topics := 0
		for _, t := range r.image().Topics {
			if t.Exists() && t.Mirror == m.Name {
				topics++
			}
		}
		rows = append(rows, []string{m.Name, strconv.Itoa(topics), m.Bootstrap[0].String() + port})
	}
	r.table([]column{{"MIRROR", 15}, {"TOPICS", 10}, {"SOURCE-BOOTSTRAP", 0}}, rows)
	return nil
}

func describeMirrors(r *request) error {
	if err := r.checkMirror(); err != nil {
		return err
	}
	var rows [][]string
	err := r.forTopics(func(index int32, t *metadata.Topic) error {
		if t.Mirror == "" || r.has("--mirror") && t.Mirror != r.value("--mirror") {
			return nil
		}
		for i := range int32(len(t.Parts)) {
			source, destination, lag := int64(-1), int64(-1), int64(-1)
			if leader := r.cluster().LeaderReplica(index, i); leader != nil {
				destination = leader.Log.HW
				if leader.Mirror != nil && leader.Mirror.Epoch >= 0 {
					source, lag = leader.Mirror.HW, max(leader.Mirror.HW-destination, 0)
				}
			}
			rows = append(rows, []string{t.Mirror, t.Name, orDash(i), orDash(source),
				orDash(destination), orDash(lag), r.cluster().Copy(index, i).State.String()})
		}
		return nil
	})
	r.table([]column{{"MIRROR", 15}, {"TOPIC", 15}, {"PARTITION", 10}, {"SOURCE-OFFSET", 15},
		{"DESTINATION-OFFSET", 19}, {"LAG", 10}, {"STATE", 0}}, rows)
	return err
}
