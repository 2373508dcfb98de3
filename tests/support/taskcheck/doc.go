// Package taskcheck presses the buttons of a lesson's tasks, as readers do.
package taskcheck
