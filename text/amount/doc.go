// Package amount writes numbers, lengths and times as a person says them, in Russian and English.
//
// Lessons and pictures both do, and side by side: one function each, so that they cannot differ.
package amount
