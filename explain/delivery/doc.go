// Package delivery derives from the configs of a Java producer whether it can lose, duplicate or
// reorder records, and how long an outage it survives. The lesson your-producer plays each verdict.
package delivery
