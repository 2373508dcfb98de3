package delivery

import (
	"slices"
	"strconv"

	"highwater/core/producer"
	"highwater/explain/forecast"
)

// Lesson has a scene for each verdict.
const Lesson = "your-producer"

// The limits of the lesson's parameters, in milliseconds.
const (
	shortestTimeout = 200
	longestWait     = 10 * minute
	longestDelivery = 24 * 24 * 60 * minute
	shortestBackoff = 10
	longestBackoff  = 30 * second
)

const (
	// shownRetries is how many attempts an outage may take, so that its scene stays short.
	shownRetries = 130
	// attemptTime is what a rejected attempt takes in the lesson, in milliseconds.
	attemptTime = 10
)

// Scene is the history that shows a verdict: the damage, or the same failure without it. It is
// empty if the lesson has none: its cluster is fixed, and some broker always answers.
type Scene struct {
	// Stop is the first of the scene, and Params are the values for Lesson.
	Stop   string
	Params []forecast.Entry
	// Changed names the configs that lie outside the range of the lesson.
	Changed []string
}

func sceneOf(c producer.Config, v Verdict) Scene {
	if v.Kind == Unreachable || slices.Contains(ClusterSettings(), v.Decides) {
		return Scene{}
	}
	scene := Scene{Stop: string(v.Kind)}
	if v.Risk == Rare {
		scene.Stop = "late"
	}
	limit := func(name string, value *int64, low, high int64) {
		if within := min(max(*value, low), high); within != *value {
			*value = within
			scene.Changed = append(scene.Changed, name)
		}
	}
	limit(RequestTimeout, &c.RequestTimeoutMS, shortestTimeout, longestWait)
	limit(DeliveryTimeout, &c.DeliveryTimeoutMS, shortestTimeout, longestDelivery)
	limit(Backoff, &c.RetryBackoffMS, shortestBackoff, longestBackoff)
	limit(BackoffMax, &c.RetryBackoffMaxMS, shortestBackoff, longestBackoff)
	set := func(name, value string) {
		scene.Params = append(scene.Params, forecast.Entry{Name: name, Text: value})
	}
	for _, p := range sceneParams {
		value, _ := c.Get(p.config)
		set(p.name, value)
	}
	set("spare", strconv.FormatInt(c.DeliveryTimeoutMS-c.RequestTimeoutMS, 10))
	set("outage", strconv.FormatInt(shownOutage(c), 10))
	if c.Acks != 0 && pause(c, 0, longestPause)+shortestTimeout > c.DeliveryTimeoutMS {
		set("election", "true") // only a new leader ends the pause before the record expires
	}
	return scene
}

var sceneParams = []struct{ name, config string }{
	{"acks", Acks}, {"idempotence", Idempotence}, {"retries", Retries}, {"flight", InFlight},
	{"request", RequestTimeout}, {"backoff", Backoff}, {"ceiling", BackoffMax},
}

// shownOutage lasts just longer than the producer holds out, unless that takes too long to watch.
// Only acks=all has its writes rejected in the lesson, and so uses up its retries.
func shownOutage(c producer.Config) int64 {
	retries := int32(shownRetries)
	if c.Acks == -1 {
		retries = min(retries, c.Retries)
	}
	retrying := pauses(c, retries, usualPause) + int64(retries+1)*attemptTime
	return min(min(retrying, c.DeliveryTimeoutMS)/second*second+second, longestWait)
}
