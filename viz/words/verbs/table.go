package verbs

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim/world"
)

// row describes how a verb plays.
type row struct {
	// sentence says what the command itself did. It may also set the hint.
	sentence func(*action) string
	// lookAhead is how long the consequences can take with Kafka's default timeouts.
	lookAhead api.Span
	// trial replaces a command that lets time pass with an instant one that has the same
	// preconditions. It is nil if the command can be tried as it is.
	trial func(*world.Command)
	// complete is set if the sentence and hint cover all events of the command's own step.
	complete bool
}

const (
	roundTrips    = api.Second
	metadataSync  = 5 * api.Second
	brokerSession = 15 * api.Second // or a few heartbeats
	replicaLag    = 55 * api.Second // or the consumer session timeout
)

// table has a row for every world verb of sim/line.
var table = map[string]row{
	"cluster":        {sentence: createCluster},
	"add-broker":     {sentence: addBroker, lookAhead: roundTrips},
	"stop":           {sentence: stopBroker, lookAhead: roundTrips, trial: suspendInstead},
	"kill":           {sentence: killBroker, lookAhead: brokerSession},
	"start":          {sentence: text("acted.start"), lookAhead: brokerSession},
	"suspend":        {sentence: text("event.paused"), lookAhead: brokerSession},
	"resume":         {sentence: text("event.resumed"), lookAhead: brokerSession},
	"wipe":           {sentence: text("acted.wipe"), lookAhead: roundTrips},
	"outage":         {sentence: textByChoice, lookAhead: brokerSession},
	"store":          {sentence: textByChoice, lookAhead: roundTrips},
	"configure":      {sentence: configure},
	"topic":          {sentence: createTopic},
	"alter":          {sentence: alter},
	"delete-topic":   {sentence: text("acted.delete-topic"), lookAhead: roundTrips},
	"delete-records": {sentence: textAbout(event.LogStartMoved), lookAhead: roundTrips},
	"offsets":        {sentence: textAbout(event.OffsetsListed)},
	"lookup":         {sentence: lookup},
	"clean":          {sentence: clean, complete: true},
	"elect":          {sentence: elect, lookAhead: roundTrips, complete: true},
	"reassign":       {sentence: reassign, lookAhead: metadataSync},
	"isr":            {sentence: changeISR, lookAhead: replicaLag, complete: true},
	"acl":            {sentence: textByChoice, lookAhead: roundTrips},
	"raw":            {sentence: rawBatch, lookAhead: roundTrips, complete: true},

	"producer": {sentence: startProducer},
	"produce":  {sentence: send, lookAhead: roundTrips, trial: sendOne, complete: true},
	"send":     {sentence: send, lookAhead: roundTrips, trial: sendOne},
	"traffic":  {sentence: traffic},
	"flush":    {sentence: text("acted.flush"), lookAhead: roundTrips},
	"txn":      {sentence: transaction, lookAhead: roundTrips, trial: withoutWaiting},
	"crash":    {sentence: text("event.client-gone"), lookAhead: replicaLag},
	"close":    {sentence: text("event.down"), lookAhead: brokerSession},
	"restart":  {sentence: restart, lookAhead: brokerSession},

	"abort-transaction": {sentence: textAbout(event.Appended), lookAhead: roundTrips},

	"consume":         {sentence: consume, complete: true},
	"consumer":        {sentence: text("acted.consumer"), lookAhead: brokerSession},
	"poll":            {sentence: textByChoice, lookAhead: roundTrips},
	"processing-time": {sentence: processingTime},
	"restart-group":   {sentence: restartGroup, lookAhead: brokerSession},
	"commit":          {sentence: commit, lookAhead: roundTrips},
	"reset-offsets":   {sentence: resetOffsets, lookAhead: roundTrips},

	"bandwidth":   {sentence: setBandwidth},
	"add-mirror":  {sentence: addMirror, lookAhead: metadataSync},
	"mirror":      {sentence: mirror, lookAhead: metadataSync},
	"mirrormaker": {sentence: startMirrorMaker, lookAhead: roundTrips},

	"drop":          {sentence: faultMessage, lookAhead: roundTrips},
	"delay":         {sentence: faultMessage, lookAhead: roundTrips},
	"drop-request":  {sentence: dropRequest, lookAhead: roundTrips},
	"drop-response": {sentence: dropResponse, lookAhead: roundTrips},
	"stall":         {sentence: textAbout(event.Faulted), lookAhead: roundTrips},
	"disconnect":    {sentence: textAbout(event.Faulted), lookAhead: roundTrips},
	"cut":           {sentence: textAbout(event.Faulted), lookAhead: replicaLag},
	"heal":          {sentence: textAbout(event.Faulted), lookAhead: replicaLag},
	"network":       {sentence: splitNetwork, lookAhead: replicaLag},

	"zone":            {sentence: setZone, lookAhead: brokerSession},
	"slow":            {sentence: slowFollower},
	"split":           {sentence: splitCluster, lookAhead: replicaLag},
	"quorum":          {sentence: setQuorum, lookAhead: brokerSession},
	"elect-preferred": {sentence: electPreferred, lookAhead: roundTrips, complete: true},
	"spread-replicas": {sentence: spreadReplicas, lookAhead: metadataSync},
	"rolling-restart": {sentence: maintain, lookAhead: replicaLag, trial: withoutWaiting},
	"remove-broker":   {sentence: maintain, lookAhead: brokerSession, trial: withoutWaiting},

	"wait": {sentence: wait, trial: skipTrial},
	"jump": {sentence: jump, trial: skipTrial},
}

// Trial returns an instant command with the same preconditions as c, which the verb produced. It
// returns false if there is nothing to try.
func Trial(verb string, c world.Command) (world.Command, bool) {
	if replace := table[verb].trial; replace != nil {
		replace(&c)
	}
	return c, c.Verb != world.NoVerb
}

func sendOne(c *world.Command)        { c.Verb, c.Count, c.Span = world.Send, 1, 0 }
func suspendInstead(c *world.Command) { c.Verb = world.PauseBroker }
func withoutWaiting(c *world.Command) { c.Async = true }
func skipTrial(c *world.Command)      { c.Verb = world.NoVerb }
