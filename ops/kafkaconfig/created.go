package kafkaconfig

import "regexp"

var (
	// createdTopic matches NAME:PARTITIONS:REPLICAS and a policy, which options may follow.
	createdTopic = regexp.MustCompile(
		`([\w.-]+):(\d+):(\d+)(?::(compact,delete|delete,compact|\w+))?` +
			`((?: +--config[= ][^\s,]+)*)`)
	createdOption = regexp.MustCompile(`--config[= ]([\w.]+)=(\S+)`)
)

// readCreatedTopics adds the topics that some images create from KAFKA_CREATE_TOPICS.
func (f *Fragment) readCreatedTopics() {
	for _, e := range f.entries {
		if e.key != "create.topics" {
			continue
		}
		for _, m := range createdTopic.FindAllStringSubmatch(e.value, -1) {
			topic, partitions, replicas, policy, options := m[1], m[2], m[3], m[4], m[5]
			f.topics[topic] = true
			f.count(topic, "partitions", partitions)
			f.count(topic, "replicas", replicas)
			if policy != "" {
				f.add(scope{topic: topic}, e.line, keyPolicy, policy)
			}
			for _, option := range createdOption.FindAllStringSubmatch(options, -1) {
				f.add(scope{topic: topic}, e.line, option[1], option[2])
			}
		}
	}
}
