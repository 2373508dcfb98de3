package migrate

import (
	"cmp"
	"strings"

	"highwater/book/link"
)

// BoxLink brings a link of the box into today's form. Such a link has no version: the open cause
// was under the key likely, and two symptoms have become one.
func BoxLink(l link.Link) link.Link {
	merged := map[string]string{"gone-early": "lost", "skipped": "lost"}
	for _, key := range []string{"ask", "symptom"} {
		symptoms := strings.Split(l.Get(key), ",")
		for i, name := range symptoms {
			symptoms[i] = cmp.Or(merged[name], name)
		}
		l = l.WithOptional(key, strings.Join(symptoms, ","))
	}
	return l.WithOptional("cause", cmp.Or(l.Get("cause"), l.Get("likely"))).Without("likely")
}
