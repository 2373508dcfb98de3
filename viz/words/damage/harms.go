package damage

import (
	"fmt"

	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/words/incident"
)

// Harms announces all damage for the event list, except blocked records: they are known only while
// they are blocked, and an entry must stay.
func Harms(texts *i18n.Texts, lang i18n.Lang, w *world.World) (harms []incident.Harm) {
	for _, d := range w.Damage() {
		if d.Kind != "blocked" {
			h := incident.Harm{At: d.At, Subject: fmt.Sprintf("%s-%s-%d-%d", d.Kind,
				essence(d).Cause.Reason, d.Cluster, d.Topic)}
			h.Text, h.Cause = Announce(texts, lang, w, d)
			harms = append(harms, h)
		}
	}
	return harms
}
