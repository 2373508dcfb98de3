//go:build full

package tests

// fullLessonChecks are the checks of TestEveryLesson that only the full suite has.
var fullLessonChecks = []lessonCheck{
	{"NoRawKeyReachesAReader", checkNoRawKey},
	{"WhatLiesOverThePicture", checkOverlays},
}
