package configs_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/configs"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/text/i18n"
)

func loadTexts(t *testing.T) *i18n.Texts {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	return texts
}

func TestEveryRuleExistsAndCanBeTold(t *testing.T) {
	texts := loadTexts(t)
	others := []string{string(decision.Blocked), string(decision.Filtered),
		string(decision.Unstable), event.Appended.String(), event.ClientDrained.String(),
		configs.RolledByLag}
	for c := range configs.All() {
		for _, rule := range slices.Concat(c.Decides.Words(), c.Explains.Words()) {
			assert.True(t, why.Parse(rule) != why.None || slices.Contains(others, rule), rule)
			assert.True(t, !c.Decides.Has(rule) || texts.Has("decided."+rule), "%s has no text",
				rule)
		}
		name := strings.ReplaceAll(c.Key, ".", "-")
		assert.True(t, c.Believed == "" || texts.Has("rule."+name),
			"nothing says why %s does not help", c.Key)
	}
}

// A reason whose text compares with a setting must stand in that setting's row.
func TestEveryReasonThatNamesASettingHasOne(t *testing.T) {
	texts := loadTexts(t)
	var without []string
	for _, reason := range why.All() {
		text := texts.Say(i18n.EN, "why."+reason.Key())
		for c := range configs.All() {
			if strings.Contains(text, "`"+c.Key+"`") && configs.Behind(reason.Key()) == nil {
				without = append(without, reason.Key())
				break
			}
		}
	}
	assert.ElementsMatch(t, strings.Fields("config-below-minimum config-fetch-wait consumer-hung "+
		"follower-slowed mirror-follows mirror-not-stopped offsets-under-min-isr "+
		"producer-id-given quorum-regained ready-flush ready-full ready-txn-end txn-expired "+
		"txn-fenced txn-foreign-pid txn-invalid txn-not-coordinator"), without,
		"these only mention a setting, or that of an internal topic")
}

func TestEveryReasonHasCuresAndEveryCureItsTexts(t *testing.T) {
	texts := loadTexts(t)
	obstacles := regexp.MustCompile(`(?m)^obstacle\.(\S+)`).FindAllStringSubmatch(assets.Texts, -1)
	source, err := os.ReadFile("../../sim/audit/damage.go")
	require.NoError(t, err)
	damage := regexp.MustCompile(`Reason = "(\S+)"`).FindAllStringSubmatch(string(source), -1)
	require.NotEmpty(t, obstacles)
	require.NotEmpty(t, damage)
	var withoutCure []string
	for _, match := range append(obstacles, damage...) {
		if (configs.Cause{Reason: match[1]}).Cures() == nil &&
			!slices.Contains(withoutCure, match[1]) {
			withoutCure = append(withoutCure, match[1])
		}
	}
	assert.ElementsMatch(t, strings.Fields("cut clusters-cut source-offline target-offline "+
		"maker-failed maker-not-found maker-no-copy maker-blocked "+
		"no-metadata dropped-metadata previous-transaction no-txn-coordinator retry-backoff "+
		"no-producer-id "+
		"maker-down mirror-paused paused no-coordinator no-remote-storage unstable-offset "+
		"slow-remote-storage stale-leader-epoch offset-not-available instance-in-use "+
		"other-protocol old-metadata watermark-idle initial-delay unassigned"),
		withoutCure, "these need a repair, and no change")
	for _, c := range configs.AllCures() {
		assert.True(t, texts.Has("cure-price."+c.ID), c.ID)
		assert.Equal(t, c.Config == nil, texts.Has("cure-name."+c.ID), c.ID)
	}
}
