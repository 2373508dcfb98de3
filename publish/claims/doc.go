// Package claims tells an author where a lesson differs from what a reader may expect: the claims
// of articles that it contradicts, and the rules of Kafka that it switches off.
package claims
