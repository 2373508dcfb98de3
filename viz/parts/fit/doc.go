// Package fit divides a height or a width among the parts of a screen.
//
// A screen lists its parts in a Table, and fits it once for a scene. Parts first shrink, but never
// below the size in which they are whole. Then those that no stop names are dropped. A named part
// is dropped only if that is not enough, and the Plan reports it.
package fit
