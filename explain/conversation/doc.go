// Package conversation opens steps of a trace into turns: the messages and decisions that a reader
// goes through. A turn that is told gets one press of "Next step".
//
// Read replays the steps, and makes a turn of each message, event and decision that the core
// reports. It then chooses the turns that answer a Question, and folds the others. Package fate
// says how each record ends. Neither knows a picture.
//
// The choice has only rules that hold everywhere. What serves one scene is an Edit in that scene.
//
//   - A question about a record tells the turns that carry it, and those that decide its fate.
//   - A scene tells what its play= and why= name, within its cast and its subject.
//   - An error that reaches an application, or changes what a node does next, is told.
//   - In a history, so is every fault and recovery that its author has typed.
//   - A told turn brings its causes, from explain/chain, back to a command.
//   - A told decision brings the message whose field it tests.
//   - The messages of a rebalance are told as the causes of what it assigns and revokes, unless
//     the group has one member, or the question is about something else.
//   - What several replicas do alike is told of the leader. Of repeats, only the first few are
//     told, and of a loop only its first round.
//   - A message is told as it leaves if something else is told on its way. For a response, that
//     must be a fault or a mishap.
//   - A long wait, and folded turns that write or remove a record, get one press.
package conversation
