//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

type examplesCmd struct {
	Folder string `arg:"" type:"existingdir" help:"Holds debian.tar, a root file system with systemd, and the packages in 1.0.0/ and 1.2.0/."`
	Source string `default:"." type:"existingdir" help:"The source tree, which has the manual and the files that its reader brings."`
}

// manualVersion is the release that the manual's examples name. The county begins with firstVersion.
const manualVersion = "1.2.0"

// seat says who types, and on which machine.
type seat struct {
	host  string
	user  string // of Debian
	login string // in the county
}

// act is one thing that the manual's reader does: an example, or what the text asks for between the examples.
type act struct {
	quote
	at seat
	// says is what the example must print. With refused, it must also fail. With stays, it keeps running.
	says           string
	refused, stays bool

	do func(context.Context, *reader) error // instead of an example
}

// reader follows the manual on Debian machines. They have no route out of the run's namespaces, no name server and no
// package mirror, so the certificates of --acme are asked for but never arrive.
type reader struct {
	*boxCounty
	blocks []block
	hosts  map[string]*netns
	on     map[string]*machine // by host
	values map[string]string   // of the manual's placeholders
}

// Run runs the manual's shell examples as they are written.
func (cmd examplesCmd) Run(ctx context.Context) error {
	return withBoxCounty(cmd.Folder, func(c *boxCounty) error { return cmd.followManual(ctx, c) })
}

func (cmd examplesCmd) followManual(ctx context.Context, c *boxCounty) (err error) {
	r := &reader{
		boxCounty: c,
		hosts:     map[string]*netns{"centre": c.post.ns, "post": c.second.ns, "box": c.east.ns, "spare": c.west.ns, "office": c.street},
		on:        map[string]*machine{},
		values:    map[string]string{"VERSION": firstVersion, "OLDER": firstVersion},
	}
	if r.blocks, err = readBlocks(cmd.Source); err != nil {
		return err
	}
	if err := r.prepareDebian(cmd.Source); err != nil {
		return err
	}
	for _, a := range story() {
		if err := r.perform(ctx, a); err != nil {
			return err
		}
	}
	fmt.Printf("%5.0f s  %d of the manual's %d examples ran\n", time.Since(r.begun).Seconds(), len(r.blocks)-len(notRun()), len(r.blocks))
	return nil
}

// debianScript makes a fresh Debian into the image of every machine. In place of a mirror, one empty package provides what
// the examples would fetch. The kiosk's screen therefore cannot start: .ci/kiosk tests it.
const debianScript = `cd ` + stickDir + `
	rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*; : >/etc/resolv.conf
	systemctl mask hive-kiosk.service apt-daily.timer apt-daily-upgrade.timer
	printf '%s lianhe-centre.lianhe.example\n%s lianhe-post.lianhe.example\n127.0.0.1 localhost\n' >/etc/hosts
	useradd --create-home reader
	stub() { mkdir -p stub/DEBIAN; printf 'Package: %%s\nVersion: %%s\nArchitecture: %%s\nMaintainer: nobody\nDescription: stub\n%%s\n' "$1" "$2" "$3" "$4" >stub/DEBIAN/control; dpkg-deb --build stub "$1_$2_$3.deb"; }
	wanted=$(dpkg-deb --field hive-kiosk_1.0.0_all.deb Depends | sed -E 's/ \([^)]*\)//g; s/^hive, //')
	stub mirror 1 all "Provides: unattended-upgrades, $wanted"; dpkg --install mirror_1_all.deb
	stub hive 1.2.0 arm64 "Hive-Format: $(dpkg-deb --field hive_1.2.0_amd64.deb Hive-Format)"
	ln -s "$PWD"/hive*.deb /root/
	: >/etc/machine-id`

// prepareDebian makes the image, and puts the packages and the reader's own files on the stick.
func (r *reader) prepareDebian(source string) error {
	debian, err := r.unpackDebian()
	if err != nil {
		return err
	}
	var files []string
	for _, version := range []string{firstVersion, manualVersion} {
		files = append(files, filepath.Join(r.folder, version, "hive_"+version+"_amd64.deb"), filepath.Join(r.folder, version, "hive-kiosk_"+version+"_all.deb"))
	}
	for _, name := range []string{"utf8.zip", "villages.geojson", "village.osm.pbf"} {
		files = append(files, filepath.Join(source, "node/internal/formats/geofile/testdata", name))
	}
	if err := errors.Join(run("cp", append(files, stick(""))...), os.Mkdir(backupDisk(), 0o755)); err != nil {
		return err
	}
	m, err := newMachine("image", r.street, debian)
	if err != nil {
		return err
	}
	r.image = m.root
	return m.prepare(fmt.Sprintf(debianScript, address(r.post.k), address(r.second.k)))
}

// printedFile has what the latest example printed, for the acts that follow it.
const printedFile = stickDir + "/printed"

func (r *reader) perform(ctx context.Context, a act) error {
	if a.do != nil {
		return a.do(ctx, r)
	}
	b, err := a.find(r.blocks)
	if err != nil {
		return err
	}
	fmt.Printf("%5.0f s  %s, as %s at the %s\n", time.Since(r.begun).Seconds(), b, a.at.user, a.at.host)
	// Empty lines make the shell count lines as the page does.
	script := `trap 'echo "line $LINENO of the page failed"' ERR` + strings.Repeat("\n", b.line-1) + r.fillIn(b.text)
	t, err := openTerminal(r.on[a.at.host], a.at.user, a.at.login, script)
	if err != nil {
		return fmt.Errorf("%s: %w", b, err)
	}
	if err := a.judge(ctx, t); err != nil {
		return fmt.Errorf("%s: %w\n%s--- it printed:\n%s", b, err, b.text, t.screen())
	}
	return os.WriteFile(stick(filepath.Base(printedFile)), []byte(t.screen()+"\n"), 0o644)
}

// fillIn replaces the placeholders.
func (r *reader) fillIn(text string) string {
	var pairs []string
	for _, name := range slices.Sorted(maps.Keys(r.values)) {
		pairs = append(pairs, name, r.values[name])
	}
	return strings.NewReplacer(pairs...).Replace(text)
}

// judge waits for the example, and says how it differs from what the page promises.
func (a act) judge(ctx context.Context, t *terminal) error {
	for limit := time.After(machineWait); ; {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-limit:
			return fmt.Errorf("it still runs after %v", machineWait)
		case <-time.After(pollEvery):
			if a.stays && strings.Contains(t.screen(), a.says) {
				return nil
			}
		case err := <-t.ended:
			switch {
			case err != nil && !a.refused:
				return err
			case err == nil && (a.refused || a.stays):
				return errors.New("it ended with success, which it should not")
			case !strings.Contains(t.screen(), a.says):
				return fmt.Errorf("it did not print %q", a.says)
			}
			return nil
		}
	}
}

// shell runs a script that is no example, and returns what it printed.
func (r *reader) shell(ctx context.Context, at seat, script string) (string, error) {
	t, err := openTerminal(r.on[at.host], at.user, at.login, r.fillIn(script))
	if err != nil {
		return "", err
	}
	if err := (act{}).judge(ctx, t); err != nil {
		return "", fmt.Errorf("between the examples, at the %s: %s: %w\n%s", at.host, script, err, t.screen())
	}
	return t.screen(), nil
}

// example returns the act that runs the block of a page that has these words.
func (at seat) example(page, words string) act {
	return act{quote: quote{page: page, words: words}, at: at}
}

func (a act) prints(words string) act     { a.says = words; return a }
func (a act) refuses(words string) act    { a.says, a.refused = words, true; return a }
func (a act) staysAfter(words string) act { a.says, a.stays = words, true; return a }

// does runs a script once.
func (at seat) does(script string) act {
	return act{do: func(ctx context.Context, r *reader) error {
		_, err := r.shell(ctx, at, script)
		return err
	}}
}

// awaits runs a script until it succeeds.
func (at seat) awaits(script string) act {
	return act{do: func(ctx context.Context, r *reader) error {
		return eventually(ctx, machineWait, func() error { return at.does(script).do(ctx, r) })
	}}
}

// notes takes what a script prints as the value of a placeholder.
func (at seat) notes(placeholder, script string) act {
	return act{do: func(ctx context.Context, r *reader) (err error) {
		r.values[placeholder], err = r.shell(ctx, at, script)
		return err
	}}
}

// newMachine puts a machine with a fresh Debian in the place of the host's present one.
func (at seat) newMachine() act {
	return act{do: func(ctx context.Context, r *reader) error {
		if err := at.switchOff().do(ctx, r); err != nil {
			return err
		}
		m, err := newMachine(fmt.Sprintf("%s-%d", at.host, len(r.machines)), r.hosts[at.host], r.image)
		if err != nil {
			return err
		}
		m.mounts, r.on[at.host], r.machines = []string{backupMount()}, m, append(r.machines, m)
		return m.boot(ctx)
	}}
}

func (at seat) switchOff() act {
	return act{do: func(_ context.Context, r *reader) error {
		if m := r.on[at.host]; m != nil {
			return m.pullPlug()
		}
		return nil
	}}
}

// reboots runs an example that ends with reboot. That may end the shell too, so the example holds if the machine goes down.
func (a act) reboots() act {
	example := a
	a.do = func(ctx context.Context, r *reader) error {
		m := r.on[a.at.host]
		failure := r.perform(ctx, example)
		err := eventually(ctx, machineWait, func() error {
			if childNamed(m.nspawn.Process.Pid, "systemd") != 0 || childNamed(m.nspawn.Process.Pid, "systemd-shutdow") != 0 {
				return fmt.Errorf("%s.md: the %s does not reboot", a.page, a.at.host)
			}
			return nil
		})
		if err != nil {
			return errors.Join(failure, err)
		}
		_ = m.nspawn.Wait() // its status asks for the restart
		m.nspawn, m.init = nil, 0
		return m.boot(ctx)
	}
	return a
}
