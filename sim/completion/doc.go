// Package completion says which words may follow in a command that is being typed. The window's
// console and the page's editor of histories both ask it.
//
// Verbs and arguments come from the grammar's table, and settings from the simulator's. The caller
// gives the names: the console those of its cluster, and a history those of its earlier lines.
package completion
