package actions

import (
	"fmt"

	"highwater/viz/cluster"
)

// otherSources offers to point a mirror's bootstrap.servers at another cluster.
func (m *menu) otherSources(link *cluster.Mirror) {
	for in := range m.World.Clusters {
		if in != link.Addressed(m.World) && in != link.To {
			m.addLabelled(fmt.Sprint("mirror-connect-", in+1),
				m.Say("menu.mirror-connect", "n", cluster.Letter(in)),
				fmt.Sprintf("mirror %s connect from=%d", link.Name, in+1))
		}
	}
}
