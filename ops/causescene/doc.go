// Package causescene lists the figures that the box plays in its answers. The site records each,
// and the desktop app plays it live. Package symptom says which cause has which.
package causescene
