package main

import "highwater/ops/inspect"

type jsonUnchecked struct {
	Key   string `json:"key"`
	First int64  `json:"first"`
	Last  int64  `json:"last"`
	Text  string `json:"text"`
}

func uncheckedJSON(list []inspect.Unchecked) []jsonUnchecked {
	out := []jsonUnchecked{}
	for _, u := range list {
		out = append(out, jsonUnchecked(u))
	}
	return out
}

func findingJSON(f *inspect.Finding) jsonFinding {
	return jsonFinding{f.Level.String(), f.Key, f.File, f.Position, f.First, f.Last, f.What,
		f.Kafka}
}
