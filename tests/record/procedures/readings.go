package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

func matches(pattern string, args ...any) reading {
	return regexp.MustCompile("(?m)" + fmt.Sprintf(pattern, args...)).MatchString
}

func not(holds reading) reading { return func(out string) bool { return !holds(out) } }

func all(readings ...reading) reading {
	return func(out string) bool {
		return !slices.ContainsFunc(readings, func(holds reading) bool { return !holds(out) })
	}
}

// lacks holds if a tool printed neither a text nor an error.
func lacks(text string) reading { return not(matches(`%s|Exception`, text)) }

// brokersUnder reads a field of partition 0, such as Isr, from kafka-topics.sh --describe.
func brokersUnder(field, out string) []string {
	found := regexp.MustCompile(`Partition: 0\t(?:.*\t)?` + field + `: ([\d,]+)`).
		FindStringSubmatch(out)
	if found == nil {
		return nil
	}
	return strings.Split(found[1], ",")
}

func isUnder(field string, ids ...int32) reading {
	return func(out string) bool {
		return !slices.ContainsFunc(ids, func(id int32) bool {
			return !slices.Contains(brokersUnder(field, out), fmt.Sprint(id))
		})
	}
}

var isConsistent = matches(`\b1 consistent|%s-0: consistent`, topic)
