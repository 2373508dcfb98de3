package kafkacli

import (
	"fmt"
	"strings"

	"highwater/core/world"
)

// Address is a bootstrap address that names a cluster, such as site-b:9092.
func Address(cluster int) string { return "site-" + clusterWords[cluster][0] + port }

// Lines writes a command on a mirror for a shell. For any other command, it returns nil.
func Lines(w *world.World, c world.Command) []string {
	at := max(c.On-1, 0)
	if c.Verb != world.Mirror || c.How == "connect" {
		return nil
	}
	for i := range w.Clusters {
		if w.Clusters[i].Image().Mirror(c.Who) != nil {
			at = i
		}
	}
	text := fmt.Sprintf("kafka-cluster-mirrors.sh --bootstrap-server %s --%s --mirror %s",
		Address(at), c.How, c.Who)
	switch file := c.Who + ".properties"; {
	case c.How == "create":
		return []string{"echo bootstrap.servers=" + Address(int(c.Count)-1) + " > " + file,
			text + " --mirror-config " + file}
	case c.How != "delete" && c.Topic != "":
		text += " --topics '" + strings.ReplaceAll(c.Topic, "'", `'\''`) + "'"
	}
	return []string{text}
}
