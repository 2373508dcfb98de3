// Package desktop is the desktop app's interface around a lesson: the start screen, toolbar,
// console, side panels, dialogs and saved settings. On the web, HTML does this job.
//
// App takes input events and returns frames, so it runs without a window. Each frame embeds the
// frame of the lesson or the file inspector, and registers a function for each control it draws.
// The clipboard, native dialogs and the window itself are behind the System interface.
package desktop
