package access

import "errors"

// Service bundles what a station needs to authenticate people and devices.
type Service struct {
	Challenges  *Challenges
	Passwords   *Passwords
	Invitations *Invitations
	Devices     *Devices
}

// Open reads the stored invitations and devices of the station in dir. With an error the service works, without what could
// not be read.
func Open(dir string, write Write) (*Service, error) {
	invitations, err := OpenInvitations(dir, write)
	devices, err2 := OpenDevices(dir, write)
	return &Service{NewChallenges(), NewPasswords(), invitations, devices}, errors.Join(err, err2)
}

// NewInMemory returns a service that stores nothing: its state ends with the process.
func NewInMemory() *Service {
	nowhere := func(string, []byte) error { return nil }
	return &Service{NewChallenges(), NewPasswords(), &Invitations{open: newInvitationList(), slips: newInvitationList(), write: nowhere}, &Devices{write: nowhere}}
}
