package desktop

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestARefusedLineStopsPressesAndSharingUntilItIsMended(t *testing.T) {
	const reason = "Correct or delete line 3 first"
	u := launch(t, Options{Lang: "en"})
	u.pasteText("cluster brokers=3\ntopic t replicas=3")
	u.press("Control+KeyE", "Control+End", "Enter")
	u.Type("kil b2")
	u.press("Escape")

	u.click("Broker 3: Switch off")
	assert.NotContains(t, u.pictured(), "b3")
	assert.Contains(t, u.text(), reason)
	u.click("Share")
	assert.Nil(t, u.dialog)

	u.click("Replace the line and run")
	u.click("Broker 3: Switch off")
	assert.Regexp(t, `(?s)kill b2.*kill b3`, u.lines())
	u.click("Share")
	assert.NotNil(t, u.dialog)
}
