// Package verdict draws the outcome of a scene.
package verdict
