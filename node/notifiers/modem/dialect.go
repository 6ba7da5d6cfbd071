package modem

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"
)

// dialect is a family's own commands. Firmware without them refuses them.
type dialect struct {
	settings    []string
	speak, stop string // speak has a verb for UCS-2 in hexadecimal
	canSpeak    string // refused by most firmware without speech
	longest     int    // characters in one command

	volte    string         // reads the state of VoLTE
	volteIs  *regexp.Regexp // its answer, with a 0 or 1 as the first group
	switchOn error          // what to do if it is off

	routes bool           // it sends announcements to the port that +QURCCFG names
	ports  map[int]string // the names of its ports there, by USB interface, if they are known
}

var (
	quectelEC2x = regexp.MustCompile(`(?i)\bE[CG]2\d(\D|$)`) // not the EC200, whose ports differ
	simcom7x00  = regexp.MustCompile(`(?i)SIM7[56]00`)
	simcomModel = regexp.MustCompile(`(?i)simcom|\bSIM\d{3}|\bA76\d\d`) // many A76xx name their maker "INCORPORATED"

	quectelIMS   = regexp.MustCompile(`"ims", *\d, *([01])`)
	volteSetting = regexp.MustCompile(`(?i)VOLTESETTING: *([01])`)
	imsState     = regexp.MustCompile(`\+CIREG: *\d, *([01])`) // 3GPP TS 27.007, 8.71
)

// dialectOf takes a module's answers to +CGMI and +CGMM.
func dialectOf(identification string) *dialect {
	d := &dialect{volte: "AT+CIREG?", volteIs: imsState, switchOn: errNoVoLTE}
	switch {
	case strings.Contains(strings.ToLower(identification), "quectel"):
		d.settings, d.routes = []string{"AT+QTONEDET=1"}, true
		d.speak, d.stop, d.canSpeak, d.longest = `AT+QWTTS=1,1,1,"%s"`, "AT+QWTTS=1,1,0", "AT+QWTTS=?", 240
		d.volte, d.volteIs, d.switchOn = `AT+QCFG="ims"`, quectelIMS, errNoVoLTEQuectel
		if quectelEC2x.MatchString(identification) {
			d.ports = map[int]string{notUSB: "uart1", 2: "usbat", 3: "usbmodem"}
		}
	case simcomModel.MatchString(identification):
		// +CDTAM sends speech to the far end, and +CATR announcements to all ports. Only the 2G modules have and need +DDET.
		d.settings = []string{"AT+CDTAM=1", "AT+CATR=0", "AT+DDET=1"}
		d.speak, d.stop, d.canSpeak, d.longest = `AT+CTTS=1,"%s"`, "AT+CTTS=0", "AT+CTTS=?", 120
		if simcom7x00.MatchString(identification) {
			d.volte, d.volteIs, d.switchOn = "AT+VOLTESETTING?", volteSetting, errNoVoLTESIM7600
		}
	}
	return d
}

// ask runs a command that a module may refuse, and returns its reply as one text.
func (l *line) ask(ctx context.Context, command string) (string, error) {
	reply, err := l.command(ctx, command)
	if errors.Is(err, errModem) {
		return "", nil
	}
	return strings.Join(reply, "\n"), err
}

// identify finds the module's dialect, and whether it claims to speak.
func (l *line) identify(ctx context.Context) error {
	maker, err := l.ask(ctx, "AT+CGMI")
	if err != nil {
		return err
	}
	model, err := l.ask(ctx, "AT+CGMM")
	if err != nil {
		return err
	}
	d := dialectOf(maker + "\n" + model)
	if d.canSpeak != "" {
		answer, err := l.ask(ctx, d.canSpeak)
		if err != nil {
			return err
		}
		l.speaks.Store(answer != "")
	}
	l.dialect.Store(d)
	return nil
}

// setUpCalls has callers and keys reported. A module without voice refuses all of it, and still sends texts.
func (l *line) setUpCalls(ctx context.Context) error {
	if l.dialect.Load() == nil {
		if err := l.identify(ctx); err != nil {
			return err
		}
		if calls, _ := l.calls(ctx); slices.ContainsFunc(calls, func(c listedCall) bool { return !c.rings() }) {
			l.hangUp(ctx) // left over from before the line was opened
		}
	}
	// With +COLP on, ATD would hold the line until the call is picked up.
	return l.try(ctx, append([]string{"AT+CLIP=1", "AT+CCWA=1", "AT+COLP=0"}, l.dialect.Load().settings...)...)
}

// routeAnnouncements has a Quectel module send rings, new texts and keys to this port: its other ports take commands just as
// well, and hear nothing. Modules keep the setting in flash memory, so it is written only if it is wrong. It returns errPort
// if they still go elsewhere.
func (l *line) routeAnnouncements(ctx context.Context) error {
	const setting = `AT+QURCCFG="urcport"`
	d := l.dialect.Load()
	if !d.routes {
		return nil
	}
	reply, _ := l.command(ctx, setting)
	now, own := strings.ToLower(fields(first(reply, "+QURCCFG:"), 2)[1]), ""
	if p, knows := l.port.(usbPort); knows {
		own = d.ports[p.USBInterface()]
	}
	if now == "" || now == "all" || now == own {
		return nil
	}
	if l.require(ctx, setting+`,"all"`) == nil || own == "" { // older firmware has no "all"
		return nil
	}
	if l.require(ctx, setting+`,"`+own+`"`) != nil {
		return errPort
	}
	return nil
}

// readVoLTE reports whether the module tells the state of VoLTE, and returns what to do if it is off.
func (l *line) readVoLTE(ctx context.Context) (known bool, off error) {
	d := l.dialect.Load()
	answer, _ := l.ask(ctx, d.volte)
	state := d.volteIs.FindStringSubmatch(answer)
	if state == nil || state[1] == "1" {
		return state != nil, nil
	}
	return true, d.switchOn
}
