//go:build full

package kafka

import (
	"context"
	"fmt"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kmsg"
	"software.sslmate.com/src/go-pkcs12"

	"highwater/tests/support/testcert"
)

const overTLS = "security.protocol=SSL\nssl.truststore.type=PEM\nssl.truststore.location=ca.pem\n"

func login(mechanism, password string) string {
	return overTLS + fmt.Sprintf("security.protocol=SASL_SSL\nsasl.mechanism=%s\n"+
		"sasl.jaas.config=LoginModule required username=\"auditor\" password=%q;\n",
		mechanism, password)
}

func (c *cluster) grant(acl *kadm.ACLBuilder, resource kmsg.ACLResourceType, op kadm.ACLOperation) {
	created, err := c.admin.CreateACLs(c.t.Context(), acl.Allow("User:auditor").AllowHosts("*").
		ResourcePatternType(kadm.ACLPatternLiteral).Operations(op))
	require.NoError(c.t, err)
	require.NoError(c.t, created[0].Err)
	req := &kmsg.DescribeACLsRequest{ResourceType: resource, Operation: op,
		ResourcePatternType: kadm.ACLPatternAny, PermissionType: kmsg.ACLPermissionTypeAny}
	c.onEveryBroker("the ACL", req, func(resp kmsg.Response) bool {
		return len(resp.(*kmsg.DescribeACLsResponse).Resources) > 0
	})
}

// checkACLs grants the documented ACLs one by one. The audit must name the next missing one.
func (c *cluster) checkACLs() {
	// Brokers apply metadata in order, so waiting for the ACLs also waits for these credentials.
	for _, mechanism := range []kadm.ScramMechanism{kadm.ScramSha256, kadm.ScramSha512} {
		altered, err := c.admin.AlterUserSCRAMs(c.t.Context(), nil, []kadm.UpsertSCRAM{
			{User: "auditor", Mechanism: mechanism, Iterations: 4096, Password: password}})
		require.NoError(c.t, err)
		require.NoError(c.t, altered.Error())
	}
	expect := func(status int, message string) {
		r := c.audit("SASL", login("PLAIN", password))
		assert.Equal(c.t, status, r.status, r.output)
		assert.Contains(c.t, r.output, message)
	}
	expect(2, "Describe on the topic is missing")
	c.grant(kadm.NewACLs().Topics("*"), kmsg.ACLResourceTypeTopic, kadm.OpRead)
	expect(3, "missing ACL: DescribeConfigs on the topic")
	c.grant(kadm.NewACLs().Topics("*"), kmsg.ACLResourceTypeTopic, kadm.OpDescribeConfigs)
	expect(1, "missing ACL: Describe on the cluster")
	c.grant(kadm.NewACLs().Clusters(), kmsg.ACLResourceTypeCluster, kadm.OpDescribe)
}

func (c *cluster) checkSecurityProtocols() {
	user := testcert.New(c.t, "auditor", c.ca)
	c.write("user.pem", user.KeyPEM+user.CertPEM)
	for _, client := range []struct{ listener, properties string }{
		{"TLS", overTLS},
		{"MTLS", overTLS + "ssl.keystore.type=PEM\nssl.keystore.location=user.pem"},
		{"MTLS", c.keytoolStores("JKS", user)},
		{"MTLS", c.keytoolStores("PKCS12", user)},
		{"SASL", login("PLAIN", password)},
		{"SASL", login("SCRAM-SHA-256", password)},
		{"SASL", login("SCRAM-SHA-512", password)},
	} {
		r := c.audit(client.listener, client.properties)
		assert.Equal(c.t, wantVerdicts, r.verdicts(), "%s\n%s", client.properties, r.output)
		assert.Positive(c.t, r.EstimatedBytes)
	}
}

// keytoolStores has Java write both stores. As is usual, the key store also holds the CA.
func (c *cluster) keytoolStores(kind string, user *testcert.Identity) (properties string) {
	source, err := pkcs12.Modern2023.Encode(user.Key, user.Cert, nil, password)
	require.NoError(c.t, err)
	keytool := func(format string, args ...any) {
		c.run(c.command("keytool", strings.Fields("-J-XX:TieredStopAtLevel=1 -noprompt "+
			fmt.Sprintf(format, args...))...))
	}
	c.write("source.p12", string(source))
	keytool("-importkeystore -srckeystore source.p12 -srcstorepass %s -deststorepass %[1]s "+
		"-destkeystore keystore.%s -deststoretype %[2]s", password, kind)
	for _, store := range []string{"keystore", "truststore"} {
		keytool("-importcert -alias CARoot -file ca.pem -keystore %s.%s -storetype %[2]s "+
			"-storepass %s", store, kind, password)
		properties += fmt.Sprintf("ssl.%s.location=%[1]s.%s\nssl.%[1]s.password=%[3]s\n",
			store, kind, password)
	}
	return properties + "security.protocol=SSL"
}

func (c *cluster) checkConnectionErrors() {
	for _, client := range []struct{ listener, properties, message string }{
		{"SASL", login("SCRAM-SHA-512", password+"?"), "SASL authentication failed"},
		{"SASL", overTLS, "security.protocol"},
		{"TLS", login("PLAIN", password), "security.protocol"},
		{"TLS", "", "security.protocol"},
		{"PLAINTEXT", overTLS, "security.protocol"},
		{"TLS", "security.protocol=SSL", "ssl.truststore"},
		{"MTLS", overTLS, "ssl.keystore"},
		{"CONTROLLER", "", "a controller's listener"},
	} {
		r := c.audit(client.listener, client.properties)
		assert.Equal(c.t, 2, r.status, r.output)
		assert.Contains(c.t, r.output, client.message)
	}
}

// checkNonASCIIPassword logs in from a file in ISO-8859-1, and from one in UTF-8.
func (c *cluster) checkNonASCIIPassword() {
	altered, err := c.admin.AlterUserSCRAMs(c.t.Context(), nil, []kadm.UpsertSCRAM{
		{User: "auditor", Mechanism: kadm.ScramSha256, Iterations: 4096, Password: "grün1"}})
	require.NoError(c.t, err)
	require.NoError(c.t, altered.Error())
	utf8 := login("SCRAM-SHA-256", "grün1")
	for _, properties := range []string{strings.Replace(utf8, "ü", "\xfc", 1), utf8} {
		c.waitFor("the login", func(context.Context) bool {
			return c.audit("SASL", properties, "-topic", healthy).status == 0
		})
	}
}

// checkQuota audits until the brokers throttle. Every audit must still read everything.
func (c *cluster) checkQuota() {
	const size = 400_000
	c.create(1, "", "quota")
	c.produce(c.client, "quota", "K="+strings.Repeat("v", size))
	altered, err := c.admin.AlterClientQuotas(c.t.Context(), []kadm.AlterClientQuotaEntry{{
		Entity: kadm.ClientQuotaEntity{{Type: "client-id", Name: new("limited")}},
		Ops:    []kadm.AlterClientQuotaOp{{Key: "consumer_byte_rate", Value: size / 8}}}})
	require.NoError(c.t, err)
	require.NoError(c.t, altered[0].Err)
	c.waitFor("throttling", func(context.Context) bool {
		r := c.audit("PLAINTEXT", "client.id=limited", "-topic", "quota")
		require.Equal(c.t, 0, r.status, r.output)
		require.Greater(c.t, r.BytesRead, int64(3*size))
		return r.ThrottledMs > 0
	})
}
