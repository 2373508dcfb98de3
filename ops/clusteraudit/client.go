package clusteraudit

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"net"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"
)

// allowedRequests lists all that the client can send; franz-go refuses anything else.
var allowedRequests = map[kmsg.Key]struct{ min, max int16 }{
	kmsg.ApiVersions:      {0, 3},
	kmsg.SASLHandshake:    {0, 1},
	kmsg.SASLAuthenticate: {0, 2},
	kmsg.Metadata:         {4, 12}, // Before v4, a request cannot forbid topic creation.
	kmsg.DescribeConfigs:  {0, 4},
	kmsg.DescribeLogDirs:  {0, 4},
	kmsg.ListOffsets:      {1, 8},
	kmsg.Fetch:            {11, 12}, // Before v11, followers reject consumers.
}

const (
	retryPause = 100 * time.Millisecond
	// maxResponseSize fits a batch of 256 MiB. It must stay below 336 MiB, as which a TLS alert
	// reads on a plaintext connection.
	maxResponseSize = 257 << 20
)

// client sends requests to chosen brokers. It has one franz-go client per address, because a
// shared one looks brokers up through any other broker, including one that hangs.
type client struct {
	options []kgo.Opt
	timeout time.Duration
	seeds   []*endpoint

	mu        sync.Mutex
	endpoints map[string]*endpoint
	brokers   map[int32]*endpoint
	// responsive gave the last answer to a request that any broker can answer.
	responsive *endpoint
	closed     bool
}

// endpoint is one address. All fields but turn are guarded by client.mu.
type endpoint struct {
	address string
	kafka   *kgo.Client
	// turn allows one request at a time, so that none is in flight when the broker throttles the
	// connection. franz-go then delays the next one.
	turn sync.Mutex
	// failure is returned without a request until retryAt. Otherwise a dead broker would cost a
	// timeout for each of its partitions.
	failure *Problem
	retryAt time.Time
}

func newClient(opt Options) (*client, error) {
	c := &client{timeout: opt.Timeout, endpoints: map[string]*endpoint{},
		brokers: map[int32]*endpoint{}}
	for seed := range strings.SplitSeq(opt.Bootstrap, ",") {
		seed = strings.TrimSpace(seed)
		if _, address, ok := strings.Cut(seed, "://"); ok {
			seed = address
		}
		host, port, err := net.SplitHostPort(seed)
		number, badPort := strconv.ParseUint(port, 10, 16)
		isPort := badPort == nil && number != 0
		isHost := host != "" && !strings.Contains(host, "@")
		if err != nil || !isPort || !isHost {
			return nil, fmt.Errorf("-bootstrap-server: address %d is not HOST:PORT", len(c.seeds)+1)
		}
		c.seeds = append(c.seeds, c.endpointAt(seed))
	}
	var oldest, newest kversion.Versions
	for key, versions := range allowedRequests {
		oldest.SetMaxKeyVersion(int16(key), versions.min)
		newest.SetMaxKeyVersion(int16(key), versions.max)
	}
	c.options = []kgo.Opt{kgo.DisableClientMetrics(),
		kgo.ClientID(cmp.Or(opt.Client.ClientID, "highwater-audit")),
		kgo.MinVersions(&oldest), kgo.MaxVersions(&newest),
		kgo.BrokerMaxReadBytes(maxResponseSize),
		kgo.DialTimeout(max(opt.Timeout/3, time.Second)),
		kgo.RequestTimeoutOverhead(max(opt.Timeout, time.Second))}
	if opt.Client.TLS != nil {
		c.options = append(c.options, kgo.Dialer(
			opt.Client.DialTLS(max(opt.Timeout/3, time.Second))))
	}
	if opt.Client.SASL != nil {
		c.options = append(c.options, kgo.SASL(opt.Client.SASL))
	}
	return c, nil
}

func (c *client) endpointAt(address string) *endpoint {
	if c.endpoints[address] == nil {
		c.endpoints[address] = &endpoint{address: address}
	}
	return c.endpoints[address]
}

// learn notes the brokers' addresses.
func (c *client) learn(brokers []kmsg.MetadataResponseBroker) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, b := range brokers {
		c.brokers[b.NodeID] = c.endpointAt(net.JoinHostPort(b.Host, fmt.Sprint(b.Port)))
	}
}

func (c *client) close() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.closed = true
	for _, e := range c.endpoints {
		if e.kafka != nil {
			e.kafka.Close()
		}
	}
}

// open returns the connection to an endpoint, unless that has failed recently.
func (c *client) open(e *endpoint) (_ *kgo.Broker, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case c.closed:
		return nil, context.Canceled
	case time.Now().Before(e.retryAt):
		return nil, e.failure
	case e.kafka == nil:
		options := append([]kgo.Opt{kgo.SeedBrokers(e.address)}, c.options...)
		e.kafka, err = kgo.NewClient(options...)
		if err != nil {
			return nil, err
		}
	}
	return e.kafka.SeedBrokers()[0], nil
}

// request sends a request to an endpoint. It reconnects until the timeout, or until it has made
// the given number of attempts. An endpoint that has used up the timeout is avoided for a while.
func (c *client) request(ctx context.Context, e *endpoint, req kmsg.Request, attempts int,
) (kmsg.Response, error) {
	e.turn.Lock()
	defer e.turn.Unlock()
	for began := time.Now(); ; pause(ctx, retryPause) {
		broker, err := c.open(e)
		if err != nil {
			return nil, err
		}
		resp, err := broker.Request(ctx, req)
		if err == nil {
			return resp, nil
		}
		failure := diagnose(noBroker, cmp.Or(ctx.Err(), err))
		timedOut := failure.Reason == unreachable && time.Since(began) >= c.timeout
		if timedOut || failure.Reason == authentication {
			c.mu.Lock()
			e.failure, e.retryAt = failure, time.Now().Add(4*c.timeout)
			c.mu.Unlock()
		}
		attempts--
		if failure.Reason != unreachable || timedOut || attempts == 0 {
			return nil, failure
		}
	}
}

// send sends a request to one broker, and reconnects until the timeout.
func (c *client) send(ctx context.Context, broker int32, req kmsg.Request) (kmsg.Response, error) {
	c.mu.Lock()
	e := c.brokers[broker]
	c.mu.Unlock()
	if e == nil {
		return nil, problem(unreachable, broker, "the metadata has no address for the broker")
	}
	resp, err := c.request(ctx, e, req, math.MaxInt)
	if p, ok := errors.AsType[*Problem](err); ok && p.Reason != interrupted {
		err = &Problem{Reason: p.Reason, Broker: broker, Text: p.Text}
	}
	return resp, err
}

// retry repeats a call until the timeout while Kafka calls its error retriable, as it does during
// a leader change.
func (c *client) retry(ctx context.Context, call func() error) error {
	for began := time.Now(); ; pause(ctx, retryPause) {
		if err := call(); !kerr.IsRetriable(err) || time.Since(began) > c.timeout {
			return err
		}
	}
}

func pause(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}
