package sim

import (
	"strings"

	"highwater/core/metadata"
)

// collidingTopic returns the existing topic whose name equals a new one if periods are read as
// underscores, or "" (ReplicationControlManager.validateNewTopicNames).
func collidingTopic(image *metadata.Image, name string) string {
	unify := func(name string) string { return strings.ReplaceAll(name, ".", "_") }
	for i := range image.Topics {
		topic := &image.Topics[i]
		if topic.Exists() && unify(topic.Name) == unify(name) {
			return topic.Name
		}
	}
	return ""
}
