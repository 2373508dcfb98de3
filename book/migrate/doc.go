// Package migrate is the one door for old data: it turns a form that an earlier release stored into
// today's, when it is opened. No code behind it knows one of our versions.
//
// A user's commands, moves and text are data, and keep their result. The book's words are not: a
// link or a block that names a place which has gone is led to the nearest one.
//
// # Adding a migration
//
//  1. If a link with commands or moves would change its result, raise Version. Add a step to Link
//     for the earlier versions, after the steps that are there, so that it sees only the latest
//     form before its own.
//  2. If the grammar drops a word, replace it in Lesson. Keep every line in its place, because
//     errors name lines. A lesson file has no version, so the old word must be unambiguous.
//  3. If the book drops a lesson, a scene, a stop, a variant or a value, add it to names.txt.
//  4. If a machine's setup or moves change, copy the former ones into machines, without the words.
//  5. If the steps of a scene get other numbers, list what the former ones were in steps.txt.
//  6. Test the old form beside the step. tests/testdata/released/frozen.txt must not change.
//
// Recordings and the browser's storage are read before any Go has loaded, so the page's scripts
// have their half of the door in web.
package migrate
