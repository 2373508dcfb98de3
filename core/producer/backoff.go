package producer

import "highwater/core/connection"

// jitterMillionths is CommonClientConfigs.RETRY_BACKOFF_JITTER and RECONNECT_BACKOFF_JITTER, 0.2.
const jitterMillionths = 200000

// jittered is a delay times a random factor in [0.8, 1.2), at most the maximum. As in Kafka, a
// constant delay (maximum not above the initial one) has no jitter.
func (c *Client) jittered(initialMS, maxMS int64, attempt int32) int64 {
	delay := connection.ExponentialMS(initialMS, maxMS, attempt)
	if !c.Config.Jitter || maxMS <= initialMS {
		return delay
	}
	factor := 1000000 - jitterMillionths + c.Rand.Below(2*jitterMillionths)
	return min(delay*factor/1000000, maxMS)
}

// retryBackoffMS is the wait before attempt+1 of a batch. The Java client draws a new factor each
// time it looks; drawing once keeps a run repeatable and changes nothing that a broker sees.
func (c *Client) retryBackoffMS(attempts int32) int64 {
	return c.jittered(c.Config.RetryBackoffMS, c.Config.RetryBackoffMaxMS, attempts-1)
}
