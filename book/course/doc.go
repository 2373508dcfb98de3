// Package course holds the routes through the lessons and a learner's progress on them. The
// player, the site and the desktop app share it.
package course
