package modemsim

import "fmt"

// Make is a family of modules.
type Make int

// The families. A Plain module has neither speech nor keys.
const (
	Quectel Make = iota // EC2x
	SIMCom              // SIM7600
	Plain
	SIMComA76 // A76xx
)

// profile is what sets a family apart. The answers are those of the makers' AT manuals and of logs that users have published.
type profile struct {
	maker, model string
	usbInterface int // of its AT port

	speech         string // the command
	start, stop    string // its values
	longest        int    // hexadecimal digits in one command
	began, ended   string // the lines before its OK, and after the speech
	feignsSpeech   bool   // firmware without speech still answers the test command with OK
	volte          string // the command that reads the state of VoLTE
	volteOn, noIMS string // its answers
}

var profiles = map[Make]profile{
	Quectel: {
		maker: "Quectel", model: "EC20F", usbInterface: 2,
		speech: "+QWTTS", start: `1,1,1,"`, stop: "1,1,0", longest: 960, ended: "+QWTTS: 0",
		volte: `+QCFG="ims"`, volteOn: `+QCFG: "ims",1,1`, noIMS: `+QCFG: "ims",0,0`,
	},
	SIMCom: {
		maker: "SIMCOM INCORPORATED", model: "SIMCOM_SIM7600CE-T", usbInterface: 2,
		speech: "+CTTS", start: `1,"`, stop: "0", longest: 512, ended: "+CTTS: 0",
		volte: "+VOLTESETTING?", volteOn: "+VOLTESETTING: 1", noIMS: "+VOLTESETTING: 0",
	},
	SIMComA76: {
		maker: "INCORPORATED", model: "A7670C-LASC", usbInterface: 4,
		speech: "+CTTS", start: `1,"`, stop: "0", longest: 512, began: "+CTTS:", ended: "+CTTS:0", feignsSpeech: true,
		volte: "+CIREG?", volteOn: "+CIREG: 0,1", noIMS: "+CIREG: 0,0",
	},
	Plain: {maker: "Generic", model: "Modem"},
}

func (m *Module) bySIMCom() bool { return m.make == SIMCom || m.make == SIMComA76 }

// quectelPorts are the values of +QURCCFG, by USB interface; 0 stands for an adapter on the UART.
var quectelPorts = map[int]string{0: `"uart1"`, 2: `"usbat"`, 3: `"usbmodem"`}

// announceLocked sends unsolicited lines, if they go to the port that is open.
func (m *Module) announceLocked(lines ...string) {
	here := m.announcesTo == "" || m.announcesTo == `"all"` || m.announcesTo == quectelPorts[m.usbInterface]
	if here {
		m.sayLocked(lines...)
	}
}

// routeLocked runs Quectel's +QURCCFG="urcport", whose value outlasts a restart.
func (m *Module) routeLocked(to string) []string {
	switch to {
	case "":
		return ok(fmt.Sprintf(`+QURCCFG: "urcport",%s`, m.announcesTo))
	case `"all"`:
		if m.onePort {
			return refused()
		}
	case quectelPorts[0], quectelPorts[2], quectelPorts[3]:
	default:
		return refused()
	}
	m.announcesTo = to
	return ok()
}

// registrationLocked answers +CREG?, +CEREG? and +CGREG?. Without LTE, a module calls its state there unknown.
func (m *Module) registrationLocked(name string) []string {
	switch {
	case m.reachableLocked():
		return ok(name + ": 0,1")
	case name == "+CEREG":
		return ok(name + ": 0,4")
	}
	return ok(name + ": 0,2")
}
