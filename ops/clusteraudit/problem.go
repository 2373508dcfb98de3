package clusteraudit

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
)

// Reason is why a replica or a partition was not checked. Scripts read its text, and docs/audit.md
// lists them all.
type Reason string

const (
	offline        Reason = "offline"
	outOfSync      Reason = "out-of-sync"
	lagging        Reason = "lagging"
	unreachable    Reason = "unreachable"
	authentication Reason = "authentication"
	unauthorized   Reason = "unauthorized"
	brokerTooOld   Reason = "broker-too-old"
	brokerError    Reason = "broker-error"
	unreadable     Reason = "unreadable"
	singleReplica  Reason = "single-replica"
	logStart       Reason = "log-start"
	changing       Reason = "changing"
	localError     Reason = "local-error"
	interrupted    Reason = "interrupted"
	metadataOnly   Reason = "metadata-only"
)

const noBroker = -1

// Problem says why a replica was not checked. Broker is -1 if it concerns the whole partition.
type Problem struct {
	Reason Reason `json:"reason"`
	Broker int32  `json:"broker"`
	Text   string `json:"text"`
}

// SingleReplica reports that the partition has nothing to compare.
func (p *Problem) SingleReplica() bool { return p.Reason == singleReplica }

// MetadataOnly reports that the audit was not asked to read records.
func (p *Problem) MetadataOnly() bool { return p.Reason == metadataOnly }

// Error describes the problem.
func (p *Problem) Error() string {
	if p.Broker == noBroker {
		return p.Text
	}
	return fmt.Sprintf("broker %d: %s", p.Broker, p.Text)
}

func problem(reason Reason, broker int32, format string, args ...any) *Problem {
	return &Problem{reason, broker, fmt.Sprintf(format, args...)}
}

// responseError converts an error code. acl is the permission that the request needs.
func responseError(broker int32, code int16, acl string) error {
	switch code {
	case kerr.TopicAuthorizationFailed.Code, kerr.ClusterAuthorizationFailed.Code:
		return problem(unauthorized, noBroker, "missing ACL: %s", acl)
	case kerr.OffsetOutOfRange.Code:
		return problem(changing, broker, "the log was truncated, or retention deleted its start, "+
			"while it was read")
	}
	return kerr.ErrorForCode(code)
}

// diagnose names the cause of a failed request.
func diagnose(broker int32, err error) *Problem {
	if p, ok := errors.AsType[*Problem](err); ok {
		return p
	}
	kafkaErr, fromKafka := errors.AsType[*kerr.Error](err)
	_, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
	_, closedAtOnce := errors.AsType[*kgo.ErrFirstReadEOF](err)
	text := err.Error()
	switch {
	case errors.Is(err, context.Canceled), errors.Is(err, kgo.ErrClientClosed):
		return problem(interrupted, noBroker, "the audit was interrupted")
	case kafkaErr == kerr.SaslAuthenticationFailed:
		// The broker's own message is left out, since it can repeat the credentials.
		return problem(authentication, broker, "SASL authentication failed: check the username "+
			"and password in sasl.jaas.config")
	case kafkaErr == kerr.UnsupportedSaslMechanism, kafkaErr == kerr.IllegalSaslState:
		return problem(authentication, broker, "the listener does not accept this sasl.mechanism "+
			"or security.protocol (%s)", kafkaErr.Message)
	case untrusted:
		return problem(authentication, broker, "%v; check ssl.truststore and the host name", err)
	case strings.Contains(text, "remote error: tls"):
		return problem(authentication, broker, "%v; check the client certificate in ssl.keystore",
			err)
	// franz-go does not export its version errors.
	case strings.Contains(text, "user defined min"), strings.Contains(text, "broker is too old"):
		return problem(brokerTooOld, broker, "the broker is too old: reading from followers "+
			"needs Kafka 2.4 or later")
	case strings.Contains(text, "invalid large response size") && !strings.Contains(text, "tls"):
		return problem(unreadable, broker, "a response is larger than %d MiB: a batch is too "+
			"large, or this is not a Kafka listener", maxResponseSize>>20)
	case fromKafka:
		return problem(brokerError, broker, "%v", kafkaErr)
	case closedAtOnce, errors.Is(err, io.EOF), strings.Contains(text, "reset by peer"),
		strings.Contains(text, "broken pipe"), strings.Contains(strings.ToLower(text), "tls"):
		return problem(unreachable, broker, "the connection was closed (%v); if the broker is "+
			"running, check security.protocol and ssl.keystore in -command-config", err)
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, os.ErrDeadlineExceeded):
		return problem(unreachable, broker, "no response within -timeout")
	}
	return problem(unreachable, broker, "%v", err)
}
