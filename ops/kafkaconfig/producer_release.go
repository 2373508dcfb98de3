package kafkaconfig

import (
	"regexp"

	"highwater/core/configvalue"
	"highwater/explain/delivery"
)

var javaReleases = []struct {
	version *regexp.Regexp
	client  string
}{
	// Confluent's 5.0 is Kafka 2.0, its 7.0 is 3.0, and its 8.0 is 4.0.
	{regexp.MustCompile(`^([01]|[25]\.0)\.`), delivery.Java10},
	{regexp.MustCompile(`^[256]\.`), delivery.Java21},
	{regexp.MustCompile(`^[37]\.[0-6]\.`), delivery.Java30},
	{regexp.MustCompile(`^[37]\.`), delivery.Java37},
	{regexp.MustCompile(`^[48]\.`), delivery.Java40},
}

// release is the one that the log states, or that the configs which a whole dump lacks imply.
func (t *Text) release(found candidates) string {
	var version string
	if m := versionLine.FindStringSubmatch(t.plain); m != nil {
		version = m[1]
	}
	for _, release := range javaReleases {
		if release.version.MatchString(version) {
			return release.client
		}
	}
	has := func(name string) bool { return found[name].place > named }
	whole := t.Matches(producerDump) && has(delivery.Acks) &&
		has("metadata.max.age.ms") && has("value.serializer")
	switch {
	case !whole || has(delivery.BackoffMax):
		return ""
	case !has(delivery.DeliveryTimeout):
		return delivery.Java10
	case has("partitioner.ignore.keys") || has("sasl.oauthbearer.scope.claim.name"):
		return delivery.Java30
	}
	return delivery.Java21
}

// dropOverriddenDefaults removes the defaults that a client logs before it overrides them.
func dropOverriddenDefaults(found candidates, client string) {
	drop := func(name, standard string) {
		if found[name].value == standard {
			delete(found, name)
		}
	}
	drop(delivery.DeliveryTimeout, "120000")
	if client != delivery.Java10 && client != delivery.Java21 {
		return
	}
	id := found[keyTransactionalID].value
	if configvalue.IsTrue(found[delivery.Idempotence].value) || id != "" && id != "null" {
		drop(delivery.Idempotence, "false")
		drop(delivery.Acks, "1")
		drop(delivery.Retries, "0")
	}
}
