package controller

import "highwater/core/key"

// Mix hands everything that the controller is to a key.
func (c *Controller) Mix(k *key.Key) {
	k.Two(int64(c.ID), c.NextProducerID)
	c.Config.Mix(k)
	c.Image.Mix(k)
	k.Two(int64(len(c.Sessions)), int64(len(c.Waiting)))
	for i := range c.Sessions {
		s := &c.Sessions[i]
		k.Two(int64(s.Broker)<<8|key.Flag(s.Steady)|key.Flag(s.Closed)<<1, s.Incarnation)
		k.Two(s.MetadataOffset, s.ShutdownOffset)
		k.Time(int64(s.Contact))
		if s.amendedAt != 0 {
			k.Int(s.amendedAt)
		}
	}
	for i := range c.Waiting {
		f := &c.Waiting[i]
		k.Two(int64(f.Broker), f.Offset)
		k.ID(key.Messages, f.Msg)
		k.Time(int64(f.Deadline))
	}
	k.Times(int64(c.ActiveSince), int64(c.UncleanAt))
	k.Time(int64(c.RebalanceAt))
	k.Bool(c.Imbalanced)
	if c.NoQuorum {
		k.Bool(true)
	}
}
