package inspector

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
