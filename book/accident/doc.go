// Package accident lends the search for accidents to the book.
//
// Against attacks a level: its moves are those of a machine, each after a pause, and its goal is a
// broken promise. What it finds is a script that the machine plays. Lesson writes the commands that
// break an invariant as a lesson file.
package accident
