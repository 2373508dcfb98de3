// Package stagecheck finds what moves on the stage of a scene.
package stagecheck
