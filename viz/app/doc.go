// Package app is the session of one reader: it takes lines of text, keeps the playhead and answers
// with frames and a status record.
//
//	keyboard, mouse, page, link, console, test
//	            │ a line of text
//	            ▼
//	    Session.Do ──▶ timeline, playhead, selection, language
//	                          │                 │
//	                  Session.Frame      Session.Status
//	                  (draw.Frame)       (plain record)
//
// What a click or a key does is a line that is found in the frame or in the table of keys, so it
// can be typed, sent or tested as well. Frame returns the same pointer until something that it
// shows has changed.
//
// # Who owns which state
//
// Put new state with the owner whose lifetime it shares.
//
//	Owner        Example                        Lasts until               Changed by
//	player.Run   the commands, the typed lines  Undo, or the next command only its running clock
//	playhead     the run on screen, the moment  (its speed stays)         commands and Tick
//	opened       selection, menu, replay, steps a lesson is opened        commands, pointer, Tick
//	figure       an author's range and parts    a lesson is opened        links and commands
//	preferences  language, theme, stops visited the session ends          commands, the front end
//	library      lessons, and their played runs the session ends          OpenLesson and links
//	sandbox      the lines behind its steps     those steps are closed    sandbox_lines.go
//	column       how far the text is scrolled   it has another topic      the front end, frames
//	notices      the console's last answer      the next replaces it      commands and links
//
// A figure keeps its layout, colours, caption and extent, which are the page's or the reader's.
// Everything else is a cache, under a key that names all that it depends on: layouts, terms,
// output, prepared, ahead, and the lines and stages of sandbox.
//
// A command is a method of Session, with a row in commands.go. A method of snapshot draws or
// describes, and writes only to caches. There is one exception: listing the goals or making a link
// keeps the step that has completed a task from being folded, because links depend on that step.
//
// # What is elsewhere
//
// These packages below this one cannot see a session. Those that describe a moment read a
// Moment that one small method here makes for them. The others take a link's keys or a run.
//
//	links    reads the links of every release
//	screens  draws and describes a moment
//	tasks    judges a run by its tasks
//	notes    chooses a picture's notes and countdowns
//	reasons  answers "Why?"
//
// The steps, the menus, the sandbox and the incident stay, since each needs most of the session.
// The package knows no window, browser, clock or file, and no rule of Kafka: core decides what
// happens in the log, and the screens and viz/scene how it looks.
package app
