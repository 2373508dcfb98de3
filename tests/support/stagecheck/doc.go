// Package stagecheck finds what moves on the stage of a scene, and what its buttons cover.
package stagecheck
