import { command } from './zh/command';
import { zhChanges } from './zh/changes';
import { zhHealth } from './zh/health';
import { zhPairing } from './zh/pairing';
import { zhVillages } from './zh/villages';
import { zhLists } from './zh/lists';
import { zhBell } from './zh/bell';
import { zhSlips } from './zh/slips';
import { zhAccess } from './zh/access';
import { zhSpeaker } from './zh/speaker';
import { zhInputs } from './zh/inputs';
import { zhUpgrade } from './zh/upgrade';
import { month } from './zh/month';
import { notice } from './zh/notice';
import { opening } from './zh/opening';
import { start } from './zh/start';
import { zhPhone } from './zh/phone';
import { zhGallery } from './zh/gallery';
import { zhTeam } from './zh/team';
import { zhChannel } from './zh/channel';
import { zhCovered } from './zh/covered';
import { zhWarning } from './zh/warning';
import { zhNearby } from './zh/nearby';
import { zhCheckIn } from './zh/checkin';
import { zhLastSeen } from './zh/lastseen';
import { zhCommon } from './zh/common';
import { zhWork } from './zh/work';
import { zhTalk } from './zh/talk';
import { zhEnding } from './zh/ending';
import { zhStreets } from './zh/streets';
import { zhBoard } from './zh/board';
import { zhLedger } from './zh/ledger';
import { zhChecks } from './zh/checks';
import { zhRoll } from './zh/roll';
import { zhReview } from './zh/review';
import { zhOffers } from './zh/offers';
import { zhBox } from './zh/box';
import { zhSettings } from './zh/settings';
import { zhKiosk } from './zh/kiosk';
import { zhReceipt } from './zh/receipt';
import { zhReport } from './zh/report';
import { zhRules } from './zh/rules';
import { zhReach } from './zh/reach';
import { desk } from './zh/desk';
import { duty } from './zh/duty';
import { history } from './zh/history';
import { daily } from './zh/daily';
import { departments } from './zh/departments';
import { dispatch } from './zh/dispatch';
import { zhAreas } from './zh/areas';
import { zhTerritory } from './zh/territory';
import { zhMap } from './zh/map';
import { zhClues } from './zh/clues';
import { zhEnrol } from './zh/enrol';
import { zhPeople } from './zh/people';

// The Chinese texts of the screens, the default language. {name} marks a value to fill in.
export const zh = {
  ...month,
  ...zhChanges,
  ...zhLists,
  ...zhVillages,
  ...zhHealth,
  ...zhPairing,
  ...zhBell,
  ...zhSlips,
  ...zhAccess,
  ...zhSpeaker,
  ...zhInputs,
  ...zhUpgrade,
  ...notice,
  ...opening,
  ...command,
  ...start,
  ...zhClues,
  ...zhGallery,
  ...zhTeam,
  ...zhChannel,
  ...zhCovered,
  ...zhNearby,
  ...zhWarning,
  ...zhCheckIn,
  ...zhLastSeen,
  ...zhBox,
  ...zhSettings,
  ...zhKiosk,
  ...zhReceipt,
  ...zhReport,
  ...zhEnrol,
  ...zhPeople,
  ...zhRules,
  ...zhReach,
  ...desk,
  ...zhPhone,
  ...duty,
  ...daily,
  ...departments,
  ...dispatch,
  ...history,
  ...zhTerritory,
  ...zhAreas,
  ...zhMap,
  ...zhCommon,
  ...zhWork,
  ...zhTalk,
  ...zhEnding,
  ...zhStreets,
  ...zhBoard,
  ...zhLedger,
  ...zhChecks,
  ...zhRoll,
  ...zhReview,
  ...zhOffers,
} as const;
