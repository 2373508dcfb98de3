// Package settings knows the names of Kafka's settings and whose they are, whether or not the
// simulator models them.
//
// names.go is generated from the ConfigDefs of Kafka 3.9 and 4.2 and from librdkafka's list of
// properties. Each of its rows is a word of Owner letters, then the names that those owners share.
//
// It knows nothing of types, defaults or valid values.
package settings
