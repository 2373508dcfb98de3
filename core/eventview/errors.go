package eventview

import (
	"highwater/core/errcode"
	"highwater/core/why"
)

// ErrorName is what an application gets: the exception that its client throws by itself, or else
// the broker's error code.
func ErrorName(c errcode.Code, reason why.Why) string {
	switch reason {
	case why.TxnWrongState, why.TxnCallPending, why.FailClosed:
		return "IllegalStateException"
	case why.FailDeadline, why.MaxBlockMetadata, why.PartitionUnknown, why.TxnCallTimeout,
		why.CommitTimedOut, why.OffsetsTimedOut:
		return "TimeoutException"
	case why.PollIntervalExceeded, why.MemberFenced, why.GenerationStale:
		return "CommitFailedException"
	case why.TxnAbortableError:
		if c == errcode.UnknownMemberID || c == errcode.IllegalGeneration {
			return "CommitFailedException"
		}
	case why.NoCommittedOffset:
		return "NoOffsetForPartitionException"
	case why.PositionOutOfRange:
		return "OffsetOutOfRangeException"
	case why.PositionTruncated:
		return "LogTruncationException"
	case why.InstanceUnreleased:
		return "UNRELEASED_INSTANCE_ID"
	case why.MaxBlockMemory:
		return "BufferExhaustedException"
	case why.RecordOverRequestSize, why.RecordOverBuffer:
		return "RecordTooLargeException"
	case why.FailBesideInvalid:
		return "KafkaException"
	case why.FailSeveralInvalid:
		return errcode.InvalidRecord.String()
	case why.TxnDropped:
		return "TransactionAbortedException"
	case why.TxnInError: // the client wraps the earlier error, unless it has been fenced
		if c != errcode.ProducerFenced && c != errcode.InvalidProducerEpoch {
			return "KafkaException"
		}
	}
	return c.String()
}

// Exception is the Java class in which an error arrives.
func Exception(c errcode.Code, reason why.Why) string {
	switch name := ErrorName(c, reason); {
	case reason == why.FailSeveralInvalid:
		return errcode.InvalidRecord.Exception()
	case name != c.String():
		return name
	}
	return c.Exception()
}
