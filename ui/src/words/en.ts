import { command } from './en/command';
import { enChanges } from './en/changes';
import { enHealth } from './en/health';
import { enPairing } from './en/pairing';
import { enVillages } from './en/villages';
import { enLists } from './en/lists';
import { enBell } from './en/bell';
import { enSlips } from './en/slips';
import { enAccess } from './en/access';
import { enInputs } from './en/inputs';
import { enSpeaker } from './en/speaker';
import { enUpgrade } from './en/upgrade';
import { month } from './en/month';
import { notice } from './en/notice';
import { opening } from './en/opening';
import { start } from './en/start';
import { desk } from './en/desk';
import { enPhone } from './en/phone';
import { enGallery } from './en/gallery';
import { enTeam } from './en/team';
import { enChannel } from './en/channel';
import { enCovered } from './en/covered';
import { enWarning } from './en/warning';
import { enNearby } from './en/nearby';
import { enCheckIn } from './en/checkin';
import { enLastSeen } from './en/lastseen';
import { enCommon } from './en/common';
import { enWork } from './en/work';
import { enTalk } from './en/talk';
import { enEnding } from './en/ending';
import { enStreets } from './en/streets';
import { enBoard } from './en/board';
import { enLedger } from './en/ledger';
import { enRoll } from './en/roll';
import { enChecks } from './en/checks';
import { enReview } from './en/review';
import { enOffers } from './en/offers';
import { enBox } from './en/box';
import { enSettings } from './en/settings';
import { enKiosk } from './en/kiosk';
import { enReceipt } from './en/receipt';
import { enReport } from './en/report';
import { duty } from './en/duty';
import { enRules } from './en/rules';
import { enReach } from './en/reach';
import { enAreas } from './en/areas';
import { enTerritory } from './en/territory';
import { enMap } from './en/map';
import { enClues } from './en/clues';
import { enEnrol } from './en/enrol';
import { enPeople } from './en/people';
import type { zh } from './zh';
import { history } from './en/history';
import { daily } from './en/daily';
import { departments } from './en/departments';
import { dispatch } from './en/dispatch';

export { problemsInEnglish } from './en/problems';

export const en: Record<keyof typeof zh, string> = {
  ...month,
  ...enChanges,
  ...enLists,
  ...enVillages,
  ...enHealth,
  ...enPairing,
  ...enBell,
  ...enSlips,
  ...enAccess,
  ...enSpeaker,
  ...enInputs,
  ...enUpgrade,
  ...notice,
  ...opening,
  ...command,
  ...start,
  ...desk,
  ...enPhone,
  ...duty,
  ...enRules,
  ...enReach,
  ...daily,
  ...departments,
  ...dispatch,
  ...history,
  ...enTerritory,
  ...enAreas,
  ...enMap,
  ...enClues,
  ...enGallery,
  ...enTeam,
  ...enChannel,
  ...enCovered,
  ...enNearby,
  ...enWarning,
  ...enCheckIn,
  ...enLastSeen,
  ...enBox,
  ...enSettings,
  ...enKiosk,
  ...enReceipt,
  ...enReport,
  ...enEnrol,
  ...enPeople,
  ...enCommon,
  ...enWork,
  ...enTalk,
  ...enEnding,
  ...enStreets,
  ...enBoard,
  ...enLedger,
  ...enRoll,
  ...enChecks,
  ...enReview,
  ...enOffers,
};
