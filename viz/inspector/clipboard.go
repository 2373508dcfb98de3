package inspector

// clipboard returns the function that copies, or nil if there is none.
func (o *Options) clipboard() func(text string) error {
	if o.Clipboard != nil || o.Copy == nil {
		return o.Clipboard
	}
	return func(text string) error {
		o.Copy(text)
		return nil
	}
}

// copyText copies what the screen says, and tells whether that worked.
func (d *Desk) copyText(withRecords bool) error {
	s := &d.scene
	s.Note = ""
	if err := d.copy(s.Text(withRecords)); err != nil {
		s.Note = s.say("files.not-copied", "error", plain(err.Error()))
		return err
	}
	s.Note = s.say("files.copied")
	return nil
}
