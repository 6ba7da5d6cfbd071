package web

import (
	"hivemesh/alerts"
	"hivemesh/node/api"
)

// These names were released in this package and are now declared in package api. They stay for programs that use them;
// new code names package api.

type (
	AlarmFrame          = api.AlarmFrame
	AuthMethod          = api.AuthMethod
	BoardFrame          = api.BoardFrame
	Called110           = api.Called110
	CardText            = api.CardText
	CategoryView        = api.CategoryView
	CellView            = api.CellView
	Change              = api.Change
	ConfigError         = api.ConfigError
	ConfigFrame         = api.ConfigFrame
	ConfigView          = api.ConfigView
	Counts              = api.Counts
	Cursor              = api.Cursor
	DeliveryFrame       = api.DeliveryFrame
	DeliveryRow         = api.DeliveryRow
	DeliveryStatus      = api.DeliveryStatus
	DeliveryUpdate      = api.DeliveryUpdate
	DeviceView          = api.DeviceView
	DutyFrame           = api.DutyFrame
	ErasureView         = api.ErasureView
	ErrorFrame          = api.ErrorFrame
	Fault               = api.Fault
	Forecast            = api.Forecast
	ForecastQuery       = api.ForecastQuery
	GridError           = api.GridError
	HeardWave           = api.HeardWave
	HeldIncident        = api.HeldIncident
	HeldText            = api.HeldText
	HelloFrame          = api.HelloFrame
	IncidentDetail      = api.IncidentDetail
	IncidentFrame       = api.IncidentFrame
	Kept                = api.Kept
	KeptFrame           = api.KeptFrame
	ListedIncident      = api.ListedIncident
	Lost                = api.Lost
	MapError            = api.MapError
	MapInForce          = api.MapInForce
	MapSettings         = api.MapSettings
	MapUpload           = api.MapUpload
	MapView             = api.MapView
	MergedStatus        = api.MergedStatus
	MeshCell            = api.MeshCell
	MeshDisk            = api.MeshDisk
	MeshGone            = api.MeshGone
	MeshHeld            = api.MeshHeld
	MeshInfo            = api.MeshInfo
	MeshKey             = api.MeshKey
	MeshMember          = api.MeshMember
	MeshTraffic         = api.MeshTraffic
	MeshWeb             = api.MeshWeb
	MoveView            = api.MoveView
	OlderStationsError  = api.OlderStationsError
	PersonChange        = api.PersonChange
	PersonInfo          = api.PersonInfo
	PersonView          = api.PersonView
	PingFrame           = api.PingFrame
	PointForm           = api.PointForm
	PongFrame           = api.PongFrame
	Position            = api.Position
	PositionFrame       = api.PositionFrame
	PositionView        = api.PositionView
	PositionsFrame      = api.PositionsFrame
	Presence            = api.Presence
	Problem             = api.Problem
	Read                = api.Read
	ReadView            = api.ReadView
	ReceiptFrame        = api.ReceiptFrame
	ReceiptsFrame       = api.ReceiptsFrame
	Refusal             = api.Refusal
	RefusedFrame        = api.RefusedFrame
	RegisterError       = api.RegisterError
	RelatedIncident     = api.RelatedIncident
	RingForecast        = api.RingForecast
	RoleView            = api.RoleView
	ShownDesk           = api.ShownDesk
	ShownSlot           = api.ShownSlot
	StationInfo         = api.StationInfo
	StationName         = api.StationName
	StationView         = api.StationView
	StationsFrame       = api.StationsFrame
	StoodDownFrame      = api.StoodDownFrame
	Submitted           = api.Submitted
	TallyView           = api.TallyView
	TooFewStationsError = api.TooFewStationsError
	VoiceError          = api.VoiceError
	WaveReceipts        = api.WaveReceipts
	WelcomeFrame        = api.WelcomeFrame
	YearSpan            = api.YearSpan
)

const (
	Arriving     = api.Arriving
	AuthCard     = api.AuthCard
	AuthKey      = api.AuthKey
	AuthKiosk    = api.AuthKiosk
	AuthPassword = api.AuthPassword
	KeepWait     = api.KeepWait
)

var (
	ErrIncidentOpen    = api.ErrIncidentOpen
	ErrLeaving         = api.ErrLeaving
	ErrMapBusy         = api.ErrMapBusy
	ErrNoHistory       = api.ErrNoHistory
	ErrNoRoom          = api.ErrNoRoom
	ErrNoTexts         = api.ErrNoTexts
	ErrNotAPhoto       = api.ErrNotAPhoto
	ErrNotKept         = api.ErrNotKept
	ErrPhotoNotHere    = api.ErrPhotoNotHere
	ErrPhotoTooLarge   = api.ErrPhotoTooLarge
	ErrUnknownIncident = api.ErrUnknownIncident
)

// HeaderCursor is [api.HeaderCursor].
func HeaderCursor(b alerts.IncidentHeader) api.Cursor { return api.HeaderCursor(b) }

// KioskPerson is [api.KioskPerson].
func KioskPerson(st alerts.StationID) alerts.PersonID { return api.KioskPerson(st) }

// NewPersonID is [api.NewPersonID].
func NewPersonID() alerts.PersonID { return api.NewPersonID() }
