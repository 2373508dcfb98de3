package main

import (
	"context"
	"fmt"
	"os"
	"slices"

	"github.com/twmb/franz-go/pkg/kadm"
)

// The users of the cluster. Each one's password is its name.
const (
	superUser   = "admin"    // the recorder and the brokers
	operator    = "operator" // may do everything, by ACLs
	application = "application"
	guest       = "guest" // has no ACL
)

const loginProperties = `authorizer.class.name=%s
super.users=User:admin
listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,BROKER:SASL_PLAINTEXT
sasl.enabled.mechanisms=PLAIN
sasl.mechanism.inter.broker.protocol=PLAIN
sasl.mechanism.controller.protocol=PLAIN
listener.name.broker.plain.sasl.jaas.config=%s;
listener.name.controller.plain.sasl.jaas.config=%s;
`

func loginModule(user string) string {
	return "org.apache.kafka.common.security.plain.PlainLoginModule required" +
		fmt.Sprintf(" username=%q password=%q", user, user)
}

func securityProperties() string {
	var accounts string
	for _, user := range []string{superUser, operator, application, guest} {
		accounts += fmt.Sprintf(" user_%s=%q", user, user)
	}
	return fmt.Sprintf(loginProperties, "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
		loginModule(superUser)+accounts, loginModule(superUser)+accounts)
}

func (r *run) clientFile(user string) string { return r.dir + "/" + user + ".properties" }

func (r *run) createLogins() {
	for _, user := range []string{superUser, operator, guest} {
		properties := "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n" +
			"sasl.jaas.config=" + loginModule(user) + ";\n"
		must(os.WriteFile(r.clientFile(user), []byte(properties), 0o600))
	}
	r.set("CLIENT", r.clientFile(operator))
	r.addACLs(allow(operator, kadm.OpAll).Topics("*").Groups("*").TransactionalIDs("*").Clusters())
	r.addACLs(allow(application, kadm.OpRead, kadm.OpWrite).Topics(topic).
		Groups(trafficID).TransactionalIDs(trafficID))
}

func allow(user string, operations ...kadm.ACLOperation) *kadm.ACLBuilder {
	return kadm.NewACLs().ResourcePatternType(kadm.ACLPatternLiteral).Allow("User:" + user).
		Operations(operations...)
}

func (r *run) addACLs(acls *kadm.ACLBuilder) {
	must(acls.ValidateCreate())
	r.retry("new ACLs", func(ctx context.Context) bool {
		results, err := r.admin.CreateACLs(ctx, acls)
		failed := func(c kadm.CreateACLsResult) bool { return c.Err != nil }
		return err == nil && !slices.ContainsFunc(results, failed)
	})
}
