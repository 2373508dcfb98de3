// Package advice holds what Highwater's advice refers to: the procedures, other products'
// documentation, and the basis of an answer.
//
// A repair that can lose data is explained once, as a Procedure. Only rebuild-replica has steps:
// tests/record/procedures runs them on Kafka, and testdata holds those recordings. Other texts say
// when a repair applies, with a placeholder:
//
//	{procedure-NAME}   the title of a procedure
//	{docs-NAME}        the name of a product, or of a page of Kafka's manual
//
// A block KEY.source beside a text names the place in Kafka's source that it was read against.
// Notes fills in the placeholders, and collects what they and the sources add to an answer.
package advice
