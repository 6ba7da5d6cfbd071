package api

import "hivemesh/alerts"

// EntryResponse is the answer of GET /v1/entry: the ways to sign in at a station.
type EntryResponse struct {
	County    string       `json:"county"`
	Title     string       `json:"title,omitempty" doc:"what people call the county"`
	Station   StationName  `json:"station"`
	Demo      bool         `json:"demo" doc:"sign in as anybody of GET /v1/people, without credentials"`
	Kiosk     bool         `json:"kiosk" doc:"this page may open the session of the station's own kiosk"`
	Secure    bool         `json:"secure" doc:"the connection is encrypted or local; otherwise sign-in is refused"`
	Methods   []AuthMethod `json:"ways" enum:"card,password,key"`
	Challenge string       `json:"challenge" doc:"for the card's device to sign"`
	Expires   alerts.Stamp `json:"expires" doc:"when the challenge expires"`

	Controller *alerts.Controller `json:"controller,omitempty" doc:"who is responsible for the county's personal data; absent: the county has not filled it in"`
	KeepYears  YearSpan           `json:"keep_years" doc:"for how many years after an incident is archived its texts are kept, by category"`
	Board      bool               `json:"board,omitempty" doc:"the county shows the public board, GET /board"`
}

// EnrolRequest is the body of POST /v1/enrolments.
type EnrolRequest struct {
	Code     string `json:"code" minLength:"8" maxLength:"100"`
	Key      []byte `json:"key,omitempty" maxLength:"400" doc:"public key of the device: ECDSA on P-256, SPKI"`
	Device   string `json:"device_name,omitempty" maxLength:"60" doc:"a name for the device, shown in the list of devices"`
	Login    string `json:"login,omitempty" maxLength:"40" pattern:"^[^\\s]*$"`
	Password string `json:"password,omitempty" maxLength:"200"`
	Name     string `json:"name,omitempty" maxLength:"60" doc:"required for the first admin"`
	Phone    string `json:"phone,omitempty" maxLength:"20" doc:"required for the first admin"`

	OTP       string `json:"otp,omitempty" maxLength:"12" doc:"with a password, if the county demands a second factor: the code from the authenticator app"`
	OTPSecret string `json:"otp_secret,omitempty" pattern:"^[A-Z2-7]{32}$" doc:"with otp, to set the second factor up: the secret of the problem otp_setup"`

	PassOver []alerts.StationID `json:"pass_over,omitempty" maxItems:"100" doc:"with a login: stations with an older version that are gone for good and are not waited for"`
}

// EnrolResponse is the answer of POST /v1/enrolments.
type EnrolResponse struct {
	Card    string      `json:"card,omitempty" doc:"store it on the device and sign in with it"`
	Session SessionBody `json:"session"`
}

// YearSpan is the range of a number of years.
type YearSpan struct {
	Least int `json:"least"`
	Most  int `json:"most"`
}

// SignInForm is the body of POST /v1/session. It holds one way to sign in.
type SignInForm struct {
	Person    alerts.PersonID `json:"person,omitempty" maxLength:"64" doc:"demo: id of a person of GET /v1/people"`
	Kiosk     bool            `json:"kiosk,omitempty" doc:"open the session of this station's own kiosk"`
	Key       []byte          `json:"key,omitempty" maxLength:"400" doc:"with kiosk: the page's public key (SPKI); the page gets a card, to use another station while this one is down"`
	Resident  string          `json:"resident,omitempty" minLength:"32" maxLength:"64" pattern:"^[A-Za-z0-9-]+$" doc:"open the session of a resident's phone, without an account: a random secret that the phone made and keeps. The same secret finds the phone's reports again"`
	Login     string          `json:"login,omitempty" maxLength:"64" doc:"or phone number, or a unique name"`
	Password  string          `json:"password,omitempty" maxLength:"200"`
	OTP       string          `json:"otp,omitempty" maxLength:"12" doc:"with a password, if the county demands a second factor: the code from the authenticator app"`
	OTPSecret string          `json:"otp_secret,omitempty" pattern:"^[A-Z2-7]{32}$" doc:"with otp, to set the second factor up: the secret of the problem otp_setup"`
	Assertion map[string]any  `json:"assertion,omitempty" doc:"with login: result of navigator.credentials.get, see POST /v1/session/key"`
	Card      string          `json:"card,omitempty" maxLength:"4000"`
	Challenge string          `json:"challenge,omitempty" maxLength:"100" doc:"of GET /v1/entry"`
	Signature []byte          `json:"signature,omitempty" maxLength:"100" doc:"r and s, 64 bytes, as WebCrypto returns them"`

	Visit string `json:"visit,omitempty" minLength:"32" maxLength:"64" pattern:"^[A-Za-z0-9-]+$" doc:"for a kiosk: a random secret. Sessions with the same one share their reports, at any station. Default: that of the token in Authorization, else a new one"`
}

// SessionBody describes a session. Only the answer that opens the session has its token.
type SessionBody struct {
	Token   string           `json:"token,omitempty" doc:"bearer token. Valid at the issuing station; those of police posts and centres also at other posts and centres, in the demo everywhere"`
	Person  PersonInfo       `json:"person"`
	Station alerts.StationID `json:"station" doc:"the station that answers"`
	Kiosk   bool             `json:"kiosk"`
	Expires alerts.Stamp     `json:"expires" doc:"sign in again before then; alarms continue to sound"`
	Method  AuthMethod       `json:"way,omitempty" enum:"card,password,key,kiosk" doc:"how the session was opened; absent in the demo"`
	Idle    int              `json:"idle_seconds,omitempty" doc:"after this time without use, the password is required again; alarms continue to sound"`
	Card    string           `json:"card,omitempty" doc:"store it, in place of the device's previous card"`

	IdleLocks bool `json:"idle_locks,omitempty" doc:"idle_seconds is the county's own rule: an idle session gets the problem locked, and its page hides"`
	ShutOut   bool `json:"shut_out,omitempty" doc:"another device of the person has ended this one: it only raises reports and follows its own"`
}

// FactorSetup is a new second factor (RFC 6238), for the person's authenticator app.
type FactorSetup struct {
	Secret string `json:"secret" doc:"in base32, to type"`
	URI    string `json:"uri" doc:"otpauth://totp/…, for a QR code"`
}
