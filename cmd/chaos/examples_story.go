//go:build linux

package main

import (
	"fmt"
	"slices"
)

// seats are the places at which the manual's reader types.
type seats struct {
	office, trial            seat // root and an ordinary user, on a computer that is not a station
	centre, post, box, spare seat // root
	dispatcher               seat // an ordinary user on the centre
}

// story returns all that the manual's reader does, in order. The first page builds the county that the others use.
func story() []act {
	root := func(host string) seat { return seat{host, "root", "yu"} }
	s := seats{
		office: root("office"), centre: root("centre"), post: root("post"), box: root("box"), spare: root("spare"),
		trial: seat{"office", "reader", "yu"}, dispatcher: seat{"centre", "reader", "li"},
	}
	return slices.Concat(s.firstTownship(), s.people(), s.rules(), s.inputs(), s.places(), s.upkeep(), s.upgrade(), s.repair(), s.lostCounty(), s.trialCounty())
}

const (
	isReady      = "curl -fsS http://127.0.0.1:8070/readyz"
	showsCode    = `curl -fsS http://127.0.0.1:8070/pairing.json | grep -oE '"code": ?"[0-9][^"]*' | grep -oE '[0-9].*' | tr ' ' -`
	printedToken = `grep -m 1 -oE '[^ ]{100,}' ` + printedFile
	bringKey     = "cp " + stickDir + "/release.pub ."
	bringCounty  = "cp " + stickDir + "/release.pub " + stickDir + "/county.json ."
	install      = "dpkg --install hive_VERSION_amd64.deb"
	signIn       = "hive login"
)

// enrol does what a browser does with the link that was printed last.
func enrol(port int, fields string) string {
	return fmt.Sprintf(`code=$(grep -oE '/enrol\S*#\w+' %s | tail -n 1)
		curl -sS --fail-with-body --json '{"code":"'"${code#*#}"'","password":"%s",%s}' http://127.0.0.1:%d/v1/enrolments`, printedFile, password, fields, port)
}

const firstAdmin = `"login":"yu","name":"于工","phone":"13800138000"`

// sees returns a script that succeeds if the machine's station shows another one as alive.
func sees(station string) string {
	return fmt.Sprintf("hive status >status.txt; grep -E '%s .*alive' status.txt", station)
}

// inTheBrowser enters what the first page has the admin enter in /admin.
const inTheBrowser = `hive stations add 东村站 --id dongcun --township 联合镇 --place 116.51,39.33 --datum wgs84
	hive people add 李静 --home lianhe-post --role dispatcher --phone 13800138001
	hive people add 林晓 --home dongcun --role volunteer --phone 13800138002`

func (s seats) firstTownship() []act {
	const page = "first-township"
	return []act{
		s.office.newMachine(), s.centre.newMachine(), s.post.newMachine(), s.box.newMachine(),
		s.office.example(page, "hive release key"),
		s.office.does("cp county-key/release.pub " + stickDir),
		s.centre.does(bringKey),
		s.centre.example(page, "apt update\napt install ./hive_VERSION_amd64.deb\ninstall -D -m 644 release.pub /etc/hive/release.pub"),
		s.centre.example(page, "hive init").prints("https://lianhe-centre.lianhe.example"),
		s.centre.awaits(isReady),
		s.centre.does("if grep -r '^demo: true' /var/lib/hive/*.yaml; then exit 1; fi"),
		s.centre.example(page, "hive status").prints("No backups are set up"),
		s.centre.example(page, "first-admin"),
		s.centre.does(enrol(8070, firstAdmin)),
		s.centre.example(page, "hive token"),
		s.centre.notes("TOKEN", printedToken),
		s.centre.does(inTheBrowser),
		s.post.does(bringKey),
		s.post.example(page, "hive join").prints("joined county lianhe as lianhe-post"),
		s.post.awaits(isReady + "; " + sees("lianhe-centre") + " | grep directly"),
		s.centre.awaits("hive preparation | grep lianhe-post.lianhe.example"), // the post tells its name once it runs
		s.centre.example("boxes", "hive preparation > county.json"),
		s.centre.does("grep lianhe-centre.lianhe.example county.json; grep lianhe-post.lianhe.example county.json; cp county.json " + stickDir),
		s.box.does(bringCounty),
		s.box.example("boxes", "reboot").reboots(), // a container cannot boot the image
		s.box.awaits(showsCode),
		s.box.notes("123-456-789", showsCode),
		s.centre.example("boxes", "hive stations pair"),
		s.centre.awaits(sees("dongcun")), s.box.awaits(isReady),
		s.centre.example(page, "hive backup setup").prints("The backup is whole and can be restored. Nothing was written."),

		s.spare.newMachine(),
		s.spare.does(bringCounty),
		s.spare.example("boxes", "reboot").reboots(),
		s.spare.does(bringKey),
		s.spare.example("upgrade", "apt-get install"),
		s.spare.switchOff(),
	}
}

func (s seats) people() []act {
	return []act{
		s.centre.does("hive people invite 李静 >" + printedFile + "; " + enrol(8070, `"login":"li"`)),
		s.dispatcher.does(signIn),
		s.dispatcher.example("course", "hive matters raise").prints("为漏水争吵"),
		s.centre.example("people", "--until"),
		s.centre.example("people", "hive people invite 林晓").prints("/enrol"),
		s.centre.example("people", "hive people slips"),
		s.centre.does("grep -q 林晓 dongcun.html && grep -q 林晓 lin.html"),
		s.centre.example("people", "--lifeline"),
		s.centre.example("people", "hive people export"),
		s.centre.example("history", "hive audit report"),
	}
}

func (s seats) rules() []act {
	const page = "rules"
	return []act{
		s.centre.example(page, "--add 溺水"),
		s.centre.example(page, "--add 燃气泄漏"),
		s.centre.example(page, "refers.about.lamp").prints("请派人检修"),
		s.centre.example(page, "hive rules hear"),
		s.centre.example(page, "hive rules offers"),
		s.centre.example(page, "hive rules show > rules.yaml"),
		s.centre.does("grep -q 已关阀 rules.yaml; sed -i s/已关阀/阀门已关/ rules.yaml"),
		s.centre.example(page, "hive rules set"),
		s.centre.does("hive rules show | grep 阀门已关"),
		s.centre.example("privacy", "hive rules explain missing"),
		s.dispatcher.does("hive matters raise fire place.lon=116.51 place.lat=39.33 note=村口有烟 >raised.txt"),
		s.dispatcher.notes("INCIDENT", "cut -c1-9 raised.txt"),
		s.dispatcher.does(`hive matters do "INCIDENT" resolved code=unfounded words=烧秸秆`),
		s.centre.example("privacy", "hive erase").prints("本人申请"),
	}
}

// printedInput returns a script that gives the input's URL that was printed last, at a port of the machine itself.
func printedInput(port int) string {
	return fmt.Sprintf(`echo "http://127.0.0.1:%d$(grep -oE '/in/\w{20,}' %s | tail -n 1)"`, port, printedFile)
}

// inputs has neither a button nor a broker: a request to the box's port for cameras stands for the press.
func (s seats) inputs() []act {
	const page = "inputs"
	return []act{
		s.box.does(`printf '\ninputs:\n  listen: 127.0.0.1:8071\n' >>/var/lib/hive/station.yaml; systemctl restart hive`),
		s.box.awaits(isReady), s.centre.awaits(sees("dongcun")),
		s.centre.example(page, "hive inputs add 厂门按钮").prints("/in/"),
		s.centre.notes("INPUT_URL", printedInput(8071)),
		s.box.awaits("curl -fsS -X POST INPUT_URL/alive"),
		s.centre.example(page, "hive inputs test"),
		s.centre.awaits(`hive inputs --json | grep -E '"current": ?true'`),
		s.box.does(`curl -fsS -X POST INPUT_URL | tee ` + printedFile + ` | grep -E '"drill": ?true'`),
		s.centre.notes("INCIDENT", `grep -oE '"incident": ?"[^"]+' `+printedFile+` | cut -d '"' -f 4`),
		s.dispatcher.awaits(`hive matters do "INCIDENT" resolved code=unfounded words=测试按钮`),
		s.centre.example(page, "hive inputs --station").prints("厂门按钮"),
		s.centre.example(page, "hive inputs revoke"),
		s.box.awaits("curl -sS -X POST INPUT_URL/alive | grep unknown_input"),

		s.centre.example(page, "hive inputs add 县热线"),
		s.centre.notes("INPUT_URL", printedInput(8070)),
		s.centre.example(page, "curl").prints(`"state":"open"`),
		s.centre.does("if grep dropped " + printedFile + "; then exit 1; fi"),
	}
}

// mapFiles writes a pond and a house, and brings the other files from the stick. The shapefile has areas, not roads.
const mapFiles = `cp ` + stickDir + `/village.osm.pbf county.osm.pbf; cp ` + stickDir + `/utf8.zip 道路.zip
	echo '<kml><Placemark><name>东塘</name><Polygon><outerBoundaryIs><LinearRing><coordinates>116.511,39.331 116.512,39.331 116.512,39.332 116.511,39.331</coordinates></LinearRing></outerBoundaryIs></Polygon></Placemark></kml>' >水系.kml
	echo '{"type":"FeatureCollection","features":[{"type":"Feature","properties":{},"geometry":{"type":"Polygon","coordinates":[[[116.51,39.33],[116.5101,39.33],[116.5101,39.3301],[116.51,39.33]]]}}]}' >房屋.geojson`

func (s seats) places() []act {
	return []act{
		s.centre.does("cp " + stickDir + "/utf8.zip villages.zip; cp " + stickDir + "/villages.geojson ."),
		s.centre.example("territory", "hive territory check"),
		s.centre.example("territory", "hive territory export"),
		s.centre.does(mapFiles),
		s.centre.example("territory", "hive map import").prints("联合县自然资源和规划局"),
	}
}

func (s seats) upkeep() []act {
	return []act{
		s.centre.example("watching", "systemctl reload"),
		s.centre.example("https", "hive certs").prints("mesh"),
		s.centre.example("https", "hive authority web"),
		s.dispatcher.example("watching", "hive top").prints("lianhe-post"),
		s.dispatcher.example("watching", "/readyz").prints("dongcun"),
		s.post.example("repair", "reset-password").prints("/enrol#"),
		s.post.example("repair", "hive debug").prints("hive-debug-"),
		s.post.example("repair", "hive drain"),
		s.post.does("systemctl restart hive"), s.post.awaits(isReady),
	}
}

func (s seats) upgrade() []act {
	const page = "upgrade"
	return []act{
		s.centre.example(page, "hive backup").prints("is written and checked"),
		s.post.example(page, "hive drain"),
		s.post.notes("VERSION", "echo "+manualVersion),
		s.post.example(page, "dpkg -i hive_VERSION"),
		s.post.awaits(isReady + "; hive top --url http://127.0.0.1:8070 --json | grep -F " + manualVersion),
		s.post.example(page, "hive top").prints(manualVersion),
		s.post.example(page, "hive downgrade"),
		s.post.example(page, "hive_OLDER"),
		s.post.notes("VERSION", "echo "+firstVersion),
		s.post.awaits(isReady + "; " + sees("dongcun")),

		s.trial.example("upgrade", "hive release key"),
		s.office.example("upgrade", "hive release sign"),
		s.office.does("rm hive*.deb; cp hive-1.2.0.release " + stickDir), // tar must not write through the links to the stick
		s.office.example("upgrade", "minisign").prints("verified"),
	}
}

func (s seats) repair() []act {
	return []act{
		s.centre.does("mv " + stickDir + "/backup.key old.key"), // the first page has made one, so this changes the key
		s.centre.example("backup", "hive backup setup"),
		s.centre.does("cat old.key >>" + stickDir + "/backup.key"),
		s.centre.example("backup", "--check").prints("The backup is whole"),
		s.centre.notes("BACKUP.tar.age", "ls /mnt/backup/hive/*T??????.tar.age | tail -n 1"),
		s.office.example("backup", "age --decrypt"),
		s.office.does("cat snapshot/* >snapshot.hive; test -s snapshot.hive -a -s backup.json"),
		s.centre.does("echo '" + password + "' >passphrase.txt"),
		s.centre.does("hive snapshot save snapshot.hive && hive authority export --to authority.key --passphrase-file passphrase.txt && hive erase --json >erasures.json"),
		s.centre.does("cp snapshot.hive authority.key erasures.json passphrase.txt " + stickDir),

		s.centre.newMachine(), s.centre.does(install),
		s.post.awaits("hive recover --voters lianhe-post,dongcun >survey.txt 2>&1 || grep 'nothing was changed' survey.txt || { cat survey.txt; false; }"),
		s.post.example("repair", "hive recover").refuses("nothing was changed"),
		s.centre.example("repair", "backup.key\nsystemctl restart"),
		s.centre.awaits(isReady + "; " + sees("dongcun")),

		// make boxes follows a rollout to its end.
		s.centre.does("install -m 0644 " + stickDir + "/release.pub /etc/hive; cp " + stickDir + "/hive-1.2.0.release ."),
		s.centre.awaits(signIn + "; hive stations add 西村站 --id xicun --township 联合镇 --place 116.507,39.33 --datum wgs84 || hive stations | grep xicun"),
		s.centre.does("hive upgrade upload hive-1.2.0.release && hive upgrade start dongcun && hive upgrade | grep -F " + manualVersion),
		s.centre.does("hive upgrade withdraw"),
		s.post.switchOff(), s.box.switchOff(),
	}
}

func (s seats) lostCounty() []act {
	return []act{
		s.centre.newMachine(), s.centre.does(install),
		s.centre.example("backup", "hive restore /mnt/backup/hive --key /media/stick/backup.key"),
		s.centre.example("backup", "systemctl restart"),
		s.centre.awaits("curl -fsS http://127.0.0.1:8070/healthz"),

		s.centre.newMachine(), s.centre.does(install),
		s.centre.example("repair", "backup.key --yes-the-others-are-gone"),
		s.centre.awaits(isReady),
		s.centre.example("repair", "--replaces"),
		s.centre.notes("TOKEN", printedToken),
		s.box.newMachine(), s.box.does(install),
		s.box.example("repair", "hive join").prints("dongcun-2"),
		s.centre.awaits(sees("dongcun-2")),
		s.box.switchOff(),
		s.centre.example("repair", "hive expel").prints("is expelled"),

		s.centre.newMachine(),
		s.centre.does(install + "; cp " + stickDir + "/{snapshot.hive,authority.key,erasures.json,passphrase.txt} ."),
		s.centre.example("repair", "hive snapshot restore"),
		s.centre.awaits(isReady),
		s.centre.switchOff(),
	}
}

// twoTownships gives the trial county a running station in each of two more townships.
const twoTownships = `k=3
	for township in 河西乡 河东乡; do
		hive stations add "${township}派出所" --id post$k --kind police_post --township $township --place 116.${k}5,39.33 --datum wgs84
		hive join "$(hive token --dir post --station post$k 2>/dev/null)" --dir post$k --http 127.0.0.1:808$k --mesh 127.0.0.1:908$k
		hive serve --config post$k/station.yaml >post$k.log 2>&1 &
		k=$((k + 1))
	done`

func (s seats) trialCounty() []act {
	const page = "begin"
	ready := func(port int) act { return s.trial.awaits(fmt.Sprintf("curl -fsS http://127.0.0.1:%d/readyz", port)) }
	return []act{
		s.trial.example(page, "hive init"),
		s.trial.example(page, "post/station.yaml").staysAfter("8080"), ready(8080),
		s.trial.example(page, "first-admin"),
		s.trial.does(enrol(8080, firstAdmin)),
		s.trial.example(page, "hive login"),
		s.trial.example(page, "hive token"),
		s.trial.notes("TOKEN", printedToken),
		s.trial.example(page, "hive join").staysAfter("8081"), ready(8081),
		s.trial.example(page, "hive people add").prints("/enrol"),
		s.trial.example(page, "hive matters"),
		s.trial.example("boxes", "box/station.yaml").staysAfter(""),
		s.trial.awaits("curl -fsS http://127.0.0.1:8072/pairing.json | grep -E '\"code\": ?\"[0-9]'"),
		s.trial.example("networks", "hive cells").prints("home cell"),
		s.trial.does(twoTownships), ready(8083), ready(8084),
		s.trial.example("networks", "hive cells form").prints("merged into lianhe"),
	}
}
