//go:build !full

package suite

// Full is whether tests cover everything, and not a sample.
const Full = false
