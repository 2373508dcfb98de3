package stepper

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/explain/conversation"
)

func TestTheCoordinatorIsNamedAndRemovesASilentMemberOnItsOwnLine(t *testing.T) {
	s := stepsOf(t, "cluster; topic t; consumer c t group=g; wait 4s; crash c; wait 50s")
	s.Finish()
	s.goToFirst(t, conversation.MemberLeft)
	v := s.View(inputOf(s))
	assert.Equal(t, "b1", v.Rows[v.At].From.Name)
	assert.NotEmpty(t, v.Rows[v.At].From.Role)

	s = stepsOf(t, "cluster; topic t; consumer c t group=g; wait 4s; producer p; produce p t key=a")
	s.Finish()
	s.goToFirst(t, conversation.Append)
	v = s.View(inputOf(s))
	assert.Empty(t, v.Rows[v.At].From.Role, "no step shows it as a coordinator")
}
