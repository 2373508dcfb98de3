// Package inset is what the diagrams have in common that stand in a broker, beside or over its
// files. Each asks the stage for room, and draws into that once the stage has been painted.
package inset
