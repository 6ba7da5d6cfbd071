// The types of the HTTP API and websocket under the names that the screens use. All come from the station's generated
// schema (api.gen.ts). No other file imports api.gen.ts, so that a renamed schema changes this file alone.
import type {
  AccessLogResponse,
  AlarmFrame,
  CandidateView,
  CandidatesResponse,
  CategoryView,
  CellView,
  ChaseResponse,
  DeviceView,
  EntryResponse,
  HeardWave,
  HelloFrame,
  IncidentDetail,
  InvitationResponse,
  InvitationInfoResponse,
  MapView,
  MediatorView,
  MeshInfo,
  MoveView,
  PersonInfo,
  HeldResponse,
  PersonResponse,
  PersonView,
  PhraseList,
  PhraseView,
  PlaceForm,
  PositionView,
  Problem,
  Question as AskedQuestion,
  RaiseRequest,
  ReadsResponse,
  RoleView,
  Coded,
  Forecast,
  DeliveryRow,
  SessionBody,
  RosterResponse,
  HandoverResponse,
  ShownAnswer,
  ShownDesk,
  ShownChase,
  ShownLine,
  ShownReferral,
  ShownResponder,
  ShownSlot,
  ShownSupport,
  ShownTurn,
  SimilarIncident,
  SimilarResponse,
  StationView,
  Territory,
  Shown as ShownIncident,
} from './api.gen';

export type { Action, AlarmFrame, Card, ClientFrame, Dropped, DueView, EventResponse, Evidence, Grant, HandoverIncident, Kept, Landmark, Outline, Point, ServerFrame, Submitted, TallyView as Tally, Text, Unit } from './api.gen';

export type { Cost, ShownConversation as Conversation, ShownHandler as Handler, ShownProgress as Progress } from './api.gen';

export type { SectorOffer, ShownMessage as Message, ShownSector as Sector, ShownTeam as Team } from './api.gen';

export type { Conclusion, Division } from './api.gen';

export type { ShownCheckIn } from './api.gen';

export type { Review, ReviewsResponse } from './api.gen';
export type { ChangeAreaRequest, Ledger, NamedArea } from './api.gen';
export type { DutyVillage, WarningConflict, WarningDoor, WarningDraft, WarningForecast, WarningList, WarningNumbers } from './api.gen';
export type { WarningNumbersRequest, WarningPerson, WarningReply, WarningReplyStep, WarningRoll, WarningRow, WarningStep, WarningTerms, WarningTotal, WarningView, WarningVillage } from './api.gen';
export type { HomeCount, NamesResponse, RegisterResponse, StaffingResponse } from './api.gen';
export type { Bulletin, BulletinItem, ShownProposal as Proposal } from './api.gen';
export type { ShownLandmark as NearbyLandmark, ShownNearby as Nearby } from './api.gen';
export type { CoveredGround, WalkedReceipt } from './api.gen';
export type { CountyHealth, ModemTest, StationHealth, StationReport } from './api.gen';
export type { BrokerLogin, CellVotes, SettingsForm, StationSettings } from './api.gen';
export type { BoxLog, BoxRestart, BoxStatus, SetBoxDevices } from './api.gen';
export type { ListChoices, ListHeader, ListPreview, ListProgress, ListQuestion, ListRow, ListWord } from './api.gen';
export type { NotJoinedPerson, NotJoinedResponse, NotJoinedVillage, SlipsResponse, VoidSlipsResponse } from './api.gen';

/** A mediator whom a reporter may choose. */
export type Mediator = MediatorView;
/** A turn of some of a village's people to take an incident. */
export type Turn = ShownTurn;
/** The base map in force. */
export type BaseMapInfo = MapView;
export type { MapPreview } from './api.gen';
export type { Upgrade, UpgradeOrder, UpgradeStation } from './api.gen';
export type { Hearers, Hearing, HearingResponse, RuleEdit, RuleField, RuleMistake, RuleOffer, RuleOffers, RuleRow, RulesForm } from './api.gen';
/** Buttons, sensors and programs that raise alerts. */
export type { InputChange, InputChanged, InputList, InputSettings, InputView } from './api.gen';
export type Phrase = PhraseView;
export type Phrases = PhraseList;
/** A person who could be sent; the response lists the best first. */
export type Candidate = CandidateView;
export type Candidates = CandidatesResponse;
export type Category = CategoryView;
/** A department's part in an incident. */
export type Referral = ShownReferral;
/** Who may take one kind of action, as the rules say. */
export type Move = MoveView;
/** A role of the county's own. */
export type RoleOfCounty = RoleView;
export type Chase = ShownChase;
/** The places that the ring of a search reaches next. */
export type ChaseForecast = ChaseResponse;
export type Cell = CellView;
export type Grade = AlarmFrame['grade'];
export type Grids = Territory;
export type NearbyKind = NonNullable<Category['nearby']>[number];
export type DeskNow = ShownDesk;
export type HandoverSheet = HandoverResponse;
export type Heard = HeardWave;
export type Hello = HelloFrame;
export type Kind = ShownLine['kind'];
export type Line = ShownLine;
export type Mesh = MeshInfo;
export type Person = PersonInfo;
export type Place = PlaceForm;
export type ProblemBody = Partial<Problem>;
export type RaiseBody = RaiseRequest;
export type Question = AskedQuestion;
export type Responder = ShownResponder;
export type Roster = RosterResponse;
export type RosterSlot = ShownSlot;
/** How far an alarm came with one person. */
export type DeliveryStatus = DeliveryRow;
export type { Coded, Forecast };
/** How a person's telephone is rung, when it is not, and a new push address. */
export type { BellView, NewPushAddressResponse as PushAddresses, PushAddressView, RestView as Rest, Unrung, UnrungRequest, UnrungResponse } from './api.gen';
export type { ChangeStationRequest, Paired, Retirement, StationChanged } from './api.gen';
/** Who changed what, a step back, and what a change takes away. */
export type { ConfigLosses, CountyChange, CountyChanges, Loss, UndoPreview, WaitingChange, WaitingChanges } from './api.gen';
/** A file of areas before it is saved. */
export type { TerritoryChoices, TerritoryPreview } from './api.gen';
export type { Route, SilenceMap, SilentSpot, TestResponse as TestSheet } from './api.gen';
/** Types for the history page. */
export type { Figures, Grouping, HistoryIncident, HistoryResponse as HistoryPage, HistoryStep, HistoryStepsResponse as HistorySteps, Report } from './api.gen';
export type { MonthVillagesResponse as VillageReport, VillageMonth } from './api.gen';
/** The response to signing in. GET /v1/session omits the token. */
export type SessionAnswer = SessionBody & { token: string };
/** What a station says about itself before anybody has signed in. */
export type Entry = EntryResponse;
/** Whom an invitation is for, and which ways of signing in it allows. */
export type Invited = InvitationInfoResponse;
/** An invitation as a link and as digits. */
export type Invitation = InvitationResponse;
/** A person as an admin sees them; the detail adds login and devices. */
export type Member = PersonView;
/** What a station holds about one person. */
export type Held = HeldResponse;
export type AccessLog = AccessLogResponse;
/** Who opened what. */
export type Reads = ReadsResponse;
export type MemberDetail = PersonResponse;
export type DeviceInfo = DeviceView;
/** An incident as this person may see it. Requested alone, it has more fields than in frames and lists. */
export type Shown = ShownIncident & Partial<Pick<IncidentDetail, 'kept' | 'jurisdiction' | 'goes_on' | 'led_to' | 'open_here'>>;
export type StationInfo = StationView;
export type Similar = SimilarIncident;
/** Possible duplicates of an incident, and those merged into it. */
export type SimilarFound = SimilarResponse;
export type Status = ShownIncident['status'];
export type Step = ShownAnswer['step'];
export type Support = ShownSupport;

/** A shared position. */
export type Position = Omit<PositionView, 'name'> & { place: NonNullable<PositionView['place']>; name?: string | undefined; lag?: number | undefined };

/** The fields that decisions set. */
export type Field =
  | 'report'
  | 'registration'
  | 'grade'
  | 'assignment'
  | 'card'
  | 'outcome'
  | 'alarm'
  | 'home'
  | 'level'
  | 'appointment'
  | 'supervision'
  | 'verification'
  | 'follow_up'
  | 'judgement'
  | 'archive'
  | 'duplicate';
