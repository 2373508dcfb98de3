package cluster

import (
	"slices"
	"strconv"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/text/sorting"
)

// Partitions lists the partitions of the users' topics. A mirrored partition counts once.
func Partitions(w *world.World) (list []api.TP) {
	for i := range w.Clusters {
		for id, topic := range TopicList(w, i) {
			for n := 0; topic.Exists() && !topic.Internal() && n < len(topic.Parts); n++ {
				list = append(list, api.TP{Topic: int32(id), Partition: int32(n)})
			}
		}
	}
	sorting.Stable(list, api.TP.Compare)
	return slices.Compact(list)
}

// InCluster is the suffix of a topic's, partition's or group's name in a select command.
func InCluster(index int) string {
	if index == 0 {
		return ""
	}
	return "@" + strconv.Itoa(index+1)
}

// Offset formats an offset that may be unknown.
func Offset(n int64) string {
	if n < 0 {
		return "–"
	}
	return strconv.FormatInt(n, 10)
}
