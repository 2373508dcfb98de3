// Package readlog lists what the consumers of a run have read. The screens' cards, tables and
// actions are views of that list.
package readlog
