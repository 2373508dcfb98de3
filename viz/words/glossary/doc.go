// Package glossary finds Kafka terms in a text and supplies their definitions.
//
// The entries are the interface texts term.ID ("Name: definition") and term-match.ID (spellings).
package glossary
