// Package answer makes the one answer of a run: a list of findings, the gravest first. The sandbox,
// an image, a try, the steps and the CLI all show that list, or its beginning.
//
// It counts nothing by itself. The harms come from the world, what became of each record from the
// table of fates, and what a setting has decided from that table's rulings.
package answer
