//go:build !full

package tests

var fullLessonChecks []lessonCheck
