package kafkaconfig

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// routesMax and patternsMax bound the search for a loop.
const (
	routesMax   = 64
	patternsMax = 256
)

// route is one enabled flow. Its filters are lists of patterns, as MirrorMaker takes them.
type route struct {
	source, target  string
	topics, exclude string
	keepsNames      bool
	// isUnsure is set if its switch could not be read.
	isUnsure bool
}

func patternsIn(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return strings.ContainsRune(", |\"'", r) })
}

func (r route) isDoubtful() bool {
	return r.isUnsure || compileFilter(r.topics) == nil || compileFilter(r.exclude) == nil
}

// compileFilter is nil for a list with a variable, or with a pattern that only Java understands.
func compileFilter(list string) *regexp.Regexp {
	whole := strings.Join(strings.Fields(strings.ReplaceAll(list, ",", " ")), "|")
	pattern, err := regexp.Compile("^(?:" + whole + ")$")
	if err != nil || expansion.MatchString(list) {
		return nil
	}
	return pattern
}

// filter reports whether a list of patterns has a topic, which may be a pattern itself.
func filter(list string, ifUnknown bool) func(topic string) bool {
	pattern, patterns := compileFilter(list), patternsIn(list)
	return func(topic string) bool {
		if pattern == nil {
			return ifUnknown
		}
		return slices.Contains(patterns, topic) || pattern.MatchString(topic)
	}
}

// loops reports whether flows that keep the names of topics bring some topic back to a cluster.
func loops(routes []route) bool {
	routes = slices.DeleteFunc(slices.Clone(routes), func(r route) bool { return !r.keepsNames })
	routes = routes[:min(len(routes), routesMax)]
	var topics []string
	for _, r := range routes {
		topics = append(topics, patternsIn(cmp.Or(r.topics, ".*"))...)
	}
	topics = slices.Compact(slices.Sorted(slices.Values(topics)))
	topics = topics[:min(len(topics), patternsMax)]
	copying := map[string][]route{}
	for _, r := range routes {
		includes, excludes := filter(cmp.Or(r.topics, ".*"), true), filter(r.exclude, false)
		for _, topic := range topics {
			if includes(topic) && !excludes(topic) {
				copying[topic] = append(copying[topic], r)
			}
		}
	}
	return slices.ContainsFunc(topics, func(topic string) bool { return hasCycle(copying[topic]) })
}

// hasCycle removes the routes that lead nowhere, until none or only cycles are left.
func hasCycle(routes []route) bool {
	for {
		isSource := map[string]bool{}
		for _, r := range routes {
			isSource[r.source] = true
		}
		left := slices.DeleteFunc(slices.Clone(routes),
			func(r route) bool { return r.target == "" || !isSource[r.target] })
		if len(left) == len(routes) {
			return len(left) > 0
		}
		routes = left
	}
}
