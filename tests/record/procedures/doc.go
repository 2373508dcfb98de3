// Command procedures runs the printed commands of rebuild-replica on a real Kafka cluster, and
// writes the recordings to the testdata of ops/advice. Run it from the repository's root:
//
//	go run ./tests/record/procedures [SITUATION...]
//
// Every situation has a new cluster on 127.0.0.1.
package main
