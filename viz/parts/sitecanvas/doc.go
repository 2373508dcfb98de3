// Package sitecanvas has what the pictures of a mirror draw with: cards, frames, arrows and their
// sizes.
package sitecanvas
