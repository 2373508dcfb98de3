package sim_test

import (
	"strings"
	"testing"
)

// mirrorRaces are schedules that random histories reach too rarely. Each follows the set-up of
// newWeather.
var mirrorRaces = []struct {
	name, lines  string
	old, unclean bool
}{
	{name: "a broker stopped while starting does not lead with its truncated log",
		lines: `kill b1 losing=3; start b1; mirrormaker maker from=1 on=2 topics=(orders);
			stop b1`},
	{name: "a restarted coordinator does not serve state from its truncated log",
		lines: `reassign orders replicas=(b3, b1, b2); mirror b-to-a start topics=(orders); kill b1;
			mirror b-to-a stop; wait 40s; mirror b-to-a start topics=(orders); wait 100ms;
			kill b2 losing=3`},
	{name: "a stop right after a restart does not make the partition writable early",
		lines: `stop b3; mirror a-to-b stop; stop b1; send late orders count=2 size=20; start b3;
			mirror a-to-b start topics=(orders); mirror a-to-b stop`},
	{name: "deleting a mirror makes the partition writable, whatever state was written last",
		lines: `mirror a-to-b stop; wait 1s; mirror a-to-b start topics=(orders);
			mirror a-to-b stop; mirror a-to-b delete; send late orders count=2 size=20`},
	{name: "a follower that missed the alignment drops its own records",
		lines: `alter orders cleanup.policy=compact; elect orders next count=2 on=2;
			mirror a-to-b stop; send app orders key=x size=20; wait 2m; isr 2b2 out orders;
			mirror a-to-b start topics=(orders)`},
	{name: "a leader elected during alignment truncates too", old: true, unclean: true,
		lines: `mirror a-to-b stop; kill 2b1 losing=1; wait 15s; cut 2b2 2b3;
			elect orders next count=9 on=2; mirror a-to-b start topics=(orders); wait 15s;
			elect orders next count=9 on=2; wait 30s; elect orders next count=9 on=2`},
	{name: "a follower let back in during alignment joins after truncating", old: true,
		lines: `mirror a-to-b stop; reassign orders replicas=(2b3, 2b1) on=2; wait 40s;
			isr 2b3 out orders; mirror a-to-b start topics=(orders)`},
	{name: "truncating a producer reset replays the log after the snapshot",
		lines: `reassign orders replicas=(b2, b3); mirror b-to-a start topics=(orders);
			kill 2b2 losing=3; mirror b-to-a stop; wait 15s; kill b3 losing=3; kill b2 losing=3`},
	{name: "a pause right after a restart still ends in PAUSED",
		lines: `mirror a-to-b stop; wait 1s; mirror a-to-b start topics=(orders);
			kill 2b1 losing=3; mirror a-to-b pause`},
	{name: "a leader may append a fetch until it learns of STOPPING", old: true,
		lines: `mirror a-to-b stop; wait 1ms; send app orders count=3 key=k%d size=20; suspend 2b1;
			stop 2b2; wait 1s`},
	{name: "a source that has deleted all its records has not diverged", unclean: true,
		lines: `wait 15s; kill b3 losing=1; elect orders next on=1; wait 1ms;
			reassign orders replicas=(b2, b3); delete-records orders before=-1 on=1;
			mirror b-to-a start topics=(orders); stop b2`},
	{name: "a 2.6 follower truncates before it joins the ISR", old: true, unclean: true,
		lines: `kill b1 losing=3; isr b3 out orders; cut b3 ctl; send app orders key=x size=20;
			wait 15s; kill b2 losing=3`},
}

func TestMirrorRaces(t *testing.T) {
	for _, c := range mirrorRaces {
		t.Run(c.name, func(t *testing.T) {
			source := "mirror.version=1"
			if c.old {
				source = "version=2.6"
			}
			w := newWeather(t, source, c.unclean)
			for text := range strings.SplitSeq(c.lines, ";") {
				before := len(w.lines)
				w.say(strings.TrimSpace(text))
				if len(w.lines) == before {
					t.Fatalf("rejected: %s", text)
				}
			}
			w.clears()
		})
	}
}
