package pasted

import "slices"

// The details that several kinds share. Each variation is a detail too. Links store these names.
const (
	detailFollower          = "follower"
	detailPeer              = "peer"
	detailProducer          = "producer"
	detailConsumer          = "consumer"
	detailOtherRole         = "other-role"
	detailTransaction       = "transaction-coordinator"
	detailEitherCoordinator = "either-coordinator"
	detailMetadataLog       = "metadata-log"
)

// Details names the ways in which the kind was fitted to a line, in order. The names come from
// the catalog, so they hold no text of the line.
func (k *Kind) Details() []string { return slices.Clone(k.details) }

// WithDetail returns the kind fitted to a line with that detail, or k if it does not apply.
func (k *Kind) WithDetail(name string) *Kind {
	fitted := *k
	if slices.Contains(k.details, name) || !fitted.fit(name) {
		return k
	}
	fitted.details = append(k.Details(), name)
	return &fitted
}

func (k *Kind) fit(detail string) (applies bool) {
	switch detail {
	case detailFollower:
		return k.fitFollower()
	case detailMetadataLog:
		return k.fitMetadataLog()
	case detailConsumer:
		hadForeign := k.fitCauses(detail)
		return k.fitRole(roleConsumer) || hadForeign
	case detailPeer, detailProducer:
		return k.fitCauses(detail)
	case detailOtherRole:
		return k.fitRole(roleOther)
	case detailTransaction:
		if k.Look == lookGroup {
			k.Look = nextCommands["txnlog"]
		}
		return slices.Contains(coordinatorKinds, k.Key)
	case detailEitherCoordinator:
		k.setExample(&Kind{})
		return slices.Contains(coordinatorKinds, k.Key)
	}
	for _, v := range variations {
		if v.key == k.Key && v.name() == detail {
			v.applyTo(k)
			return true
		}
	}
	return false
}
