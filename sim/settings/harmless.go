package settings

import "regexp"

// harmless finds the settings of addresses, security, formats, threads and monitoring. The
// simulator assumes that these work, and then they decide no record's fate.
var harmless = regexp.MustCompile(
	`(^|\.)(ssl|sasl|security|listeners?|metrics?|jmx|telemetry)\.|` +
		`(^|\.)(listeners|bootstrap\.servers|client\.id|client\.dns\.lookup|(node|broker)\.id|` +
		`(key|value)\.(de)?serializer|log\.dirs?|preallocate|process\.roles|` +
		`controller\.quorum\.voters|num\.(io|network)\.threads|background\.threads|` +
		`(send|receive)\.buffer\.bytes)$`)

// IsHarmless reports whether a setting that is not modelled cannot change a result.
func IsHarmless(name string) bool { return harmless.MatchString(name) }
