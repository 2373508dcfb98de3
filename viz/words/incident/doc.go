// Package incident puts a running cluster's history into words: what happened, what will happen
// next unless the user acts, and the report of both.
package incident
