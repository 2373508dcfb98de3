package kafkacli

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"highwater/sim/line"
)

// clusterWords name the first, second and third cluster in an address.
var clusterWords = [][]string{
	{"a", "src", "source", "primary"},
	{"b", "dst", "dest", "destination", "target", "secondary"},
	{"c"},
}

// namedCluster returns the index of the cluster that an address names, or -1.
func namedCluster(address string) int {
	first, _, _ := strings.Cut(strings.ToLower(address), ",")
	separates := func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsDigit(c) }
	words := strings.FieldsFunc(first, separates)
	if len(words) > 0 && line.IsNode(words[0]) {
		if words[0][0] == '2' || words[0][0] == '3' {
			return int(words[0][0] - '1')
		}
		return 0
	}
	for _, word := range words {
		for i, list := range clusterWords {
			if slices.Contains(list, word) {
				return i
			}
		}
	}
	return -1
}

// addressedCluster applies the rule of docs/reference/sandbox-reference.md to --bootstrap-server.
func (r *request) addressedCluster() (int, error) {
	address, clusters := r.value("--bootstrap-server"), len(r.w.Clusters)
	named, mirrors := namedCluster(address), r.tool.name == "kafka-cluster-mirrors"
	first, _, _ := strings.Cut(address, ",")
	host, _, _ := strings.Cut(first, ":")
	switch {
	case named >= clusters && (clusters > 1 || line.IsNode(host)):
		return 0, &line.Error{Key: line.ErrNoCluster, Got: strconv.Itoa(named + 1)}
	case clusters == 1:
		return 0, nil
	case named >= 0:
		return named, nil
	case mirrors:
		for i := range r.w.Clusters {
			if r.w.Clusters[i].Image().Mirror(r.value("--mirror")) != nil {
				return i, nil
			}
		}
		return 1, nil
	case slices.Contains([]string{"", ":9092", "localhost:9092", "127.0.0.1:9092"}, first):
		return 0, nil
	}
	return 0, &line.Error{Key: line.ErrAddress, Got: address, Want: "b1:9092, 2b1:9092"}
}
