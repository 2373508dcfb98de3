// Package fateview holds the table of fates in words, and shows it: drawn, as plain text or as
// Markdown. A page builds its own table from the same words.
package fateview
