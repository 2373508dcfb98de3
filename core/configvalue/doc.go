// Package configvalue reads the value of a Kafka config as ConfigDef.parseType does, so that all
// readers of configs agree with Kafka and with each other.
package configvalue
