// Package incidentview draws the "What happened" panel of a running cluster in frames that have no
// page around them: the desktop app and saved pictures.
package incidentview
