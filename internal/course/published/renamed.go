package published

import (
	"slices"
	"strings"
)

// renamedClients has, for each lesson, pairs of a client's name in version 2 and in version 3.
// Versions 3 to 5 wrote the newer names into an old link that was shared again. The list is final.
var renamedClients = map[string][][2]string{
	"lost-response":      {{"orders", "shop"}},
	"reorder":            {{"orders", "shop"}},
	"idempotence":        {{"orders", "shop"}},
	"first-sequence":     {{"orders", "shop"}},
	"five-in-flight":     {{"orders", "shop"}},
	"beyond-idempotence": {{"orders", "shop"}},
	"consumer-groups":    {{"bill-1", "billing-1"}, {"bill-2", "billing-2"}},
	"high-watermark":     {{"billing", "shop"}},
	"policies":           {{"checkout", "report"}},
	"tiers":              {{"analytics", "report"}},
}

// ExchangeNames returns a command with the older names of its clients in place of the newer ones,
// and the other way round, so that a client which the learner has added stays distinct.
func ExchangeNames(id, command string) string {
	words, depth := strings.Split(command, " "), 0
	for i, word := range words {
		if depth == 0 { // a list may hold records, and is left alone
			client := strings.TrimPrefix(word, "of=")
			ends := strings.Split(client, ">")
			for j := range ends {
				ends[j] = exchange(renamedClients[id], ends[j])
			}
			words[i] = strings.TrimSuffix(word, client) + strings.Join(ends, ">")
		}
		depth += strings.Count(word, "(") - strings.Count(word, ")")
	}
	return strings.Join(words, " ")
}

func exchange(pairs [][2]string, name string) string {
	for _, pair := range pairs {
		if at := slices.Index(pair[:], name); at >= 0 {
			return pair[1-at]
		}
	}
	return name
}
