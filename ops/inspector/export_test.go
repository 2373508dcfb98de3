package inspector

import "errors"

// Open lays files that are in memory on the desk, such as those of a simulated broker.
func Open(x Directory, o Options) (*Desk, error) {
	d, err := newDesk(o)
	if err != nil {
		return nil, err
	}
	if err := d.lay(&x); err != nil {
		return nil, err
	}
	d.turn(0)
	if len(d.scene.Map.Segments) == 1 {
		d.open(0, 0)
	}
	d.refresh()
	return d, nil
}

// Beside lays the same partition of another broker beside the one that is open.
func (d *Desk) Beside(x Directory) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.version++
	if err := d.lay(&x); err != nil {
		d.scene.Note = plain(err.Error())
		return err
	}
	d.turn(0)
	d.scene.Care.Tab, d.scene.Match = Copies, Match{Chosen: -1}
	d.refresh()
	return nil
}

// lay puts another directory on the desk.
func (d *Desk) lay(x *Directory) error {
	c, err := newCopy(x)
	if err != nil {
		return errors.New(d.describe(err))
	}
	d.addCopy(c)
	return nil
}
