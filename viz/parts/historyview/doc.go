// Package historyview shows a history to someone who will not open it: as one image, or as
// Markdown. Both are made from one Summary, which has the title, the note, the table of fates and
// the lines, and says that a simulator made them. Only the image has the verdict and the picture.
package historyview
