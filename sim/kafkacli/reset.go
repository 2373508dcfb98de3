package kafkacli

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/sim/line"
	"highwater/sim/world"
	"highwater/text/sorting"
)

const offsetMax = 1 << 61

// resetOffsets is ConsumerGroupCommand.resetOffsets. Without --execute it only prints the plan.
func resetOffsets(r *request) error {
	to, err := r.exactlyOne("--to-earliest", "--to-latest", "--to-current", "--to-offset",
		"--shift-by")
	if err != nil {
		return err
	}
	mode, err := r.atMostOne("--dry-run", "--execute")
	if err != nil {
		return err
	}
	if mode == "" {
		r.printf("WARN: No action will be performed as the --execute option is missing.")
	}
	groups, err := r.selectedGroups(true)
	if err != nil {
		return err
	}
	var rows [][]string
	for i := range groups {
		g := &groups[i]
		if r.w.HasMembers(r.at, g.name) {
			if len(groups) == 1 {
				return &line.Error{Key: line.ErrActiveGroup, Got: g.name}
			}
			r.printf("\nError: Assignments can only be reset if the group '%s' is inactive, but "+
				"the current state is %s.", g.name, g.state)
			continue
		}
		partitions, err := r.partitionsToReset(g)
		if err != nil {
			return err
		}
		for _, tp := range partitions {
			topic := r.image().Topics[tp.Topic].Name
			committed := g.offset(topic, tp.Partition).Offset
			offset, err := r.newOffset(to, tp, committed)
			isKept := to == "--to-current" && committed >= 0
			if err == nil && mode == "--execute" && !isKept {
				err = r.give(world.Command{Verb: world.ResetOffsets, Group: g.name, Topic: topic,
					Part: tp.Partition, Offset: offset})
			}
			if err != nil {
				return err
			}
			rows = append(rows, []string{g.name, topic, orDash(tp.Partition), orDash(offset)})
		}
	}
	r.printf("")
	r.table([]column{{"GROUP", 15}, {"TOPIC", 15}, {"PARTITION", 10}, {"NEW-OFFSET", 0}}, rows)
	return nil
}

func (r *request) partitionsToReset(g *consumerGroup) (list []api.TP, err error) {
	which, err := r.exactlyOne("--topic", "--all-topics")
	for _, o := range g.committed {
		tp := api.TP{Topic: r.image().TopicIndex(o.Topic), Partition: o.Partition}
		if which == "--all-topics" && r.image().Partition(tp) != nil {
			list = append(list, tp)
		}
	}
	for i := 0; i < len(r.values["--topic"]) && err == nil; i++ {
		topic, numbers, _ := strings.Cut(r.values["--topic"][i], ":")
		var found []api.TP
		found, err = r.partitions(topic, strings.Fields(strings.ReplaceAll(numbers, ",", " ")))
		list = append(list, found...)
	}
	sorting.Stable(list, api.TP.Compare)
	return slices.Compact(list), err
}

// newOffset is the offset that an option stands for. Only the current one may lie outside the log.
func (r *request) newOffset(to string, tp api.TP, committed int64) (int64, error) {
	name := r.w.PartName(tp.Topic, tp.Partition)
	_, leader := r.w.ActiveLeader(r.at, tp)
	wanted, err := int64(offsetMax), error(nil)
	switch {
	case leader == nil:
		return 0, &line.Error{Key: line.ErrLeaderless, Got: name}
	case to == "--to-earliest":
		return leader.Log.LogStart, nil
	case to == "--to-current" && committed >= 0:
		return committed, nil
	case to == "--shift-by" && committed < 0:
		return 0, &line.Error{Key: line.ErrNoCommit, Got: name}
	case to == "--shift-by":
		wanted, err = number(r.value(to), -offsetMax, offsetMax)
		wanted += committed
	case to == "--to-offset":
		wanted, err = number(r.value(to), -offsetMax, offsetMax)
	}
	offset, code := leader.OffsetInLog(wanted)
	return offset, cmp.Or(err, listingError(code, name))
}

// listingError is that of an admin client, which retries ListOffsets until it times out.
func listingError(code errcode.Code, partition string) error {
	if code != errcode.None {
		return &line.Error{Key: "no-latest-offset", Got: partition}
	}
	return nil
}
