// Package stems respells a term in pictures and texts, as the setting rename asks with
// word:OLD=NEW. It replaces the beginning of a word, so that every ending stays.
package stems
