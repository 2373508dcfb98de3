// Package actions is the table of what a user can do to each object of a simulated cluster. The web
// page and the desktop app show the same entries. Every entry is one command, a submenu, or a link
// to another object's menu.
package actions
