import { answersProposal } from '../../bulletin/who';
import type { Shown, Step } from '../../lib/api/api';
import type { Desk } from '../../lib/desk/desk.svelte';
import { callerAt, callFor } from '../../lib/desk/support';
import { metresTo, nearMetres } from '../../lib/desk/where';
import { isComing, ownStep, sentTo } from '../../lib/duty/ownactions';
import { pointOf } from '../../lib/geo/geo';
import { isClosed } from '../../lib/incident/closed';
import { isCommitted, isOver, participationOf, redoOf, referredToMe, releasedFor } from '../../lib/incident/participation';
import { openReferrals } from '../../lib/incident/village';
import { dispatchRoles, has, policeRoles } from '../../lib/session/session.svelte';
import { hasMessages } from '../../lib/talk/messages';
import { leads, leadsSearch } from '../../team/lead';
import { Searcher } from '../../team/searcher.svelte';
import { TeamMap } from '../../team/teammap.svelte';
import { departments } from '../../words/roles.svelte';
import { settles } from './closing.svelte';
import { isPaperwork, isSmall } from './small';

/** What can lie over an incident's screen. */
export type Sheet =
  | 'details' | 'messages' | 'people' | 'way' | 'timer' | 'ground'
  | 'seen' | 'unseen' | 'found' | 'decline' | 'stop'
  | 'step' | 'word' | 'outcome' | 'hazard' | 'cannot' | 'refer' | 'department';

/** The steps of a response, in their order. */
export const steps = ['accepted', 'en_route', 'on_scene', 'released'] as const;

/** The least height of the map's card that shows a map, and that has lines below it, in px. */
const [forMap, forFoot] = [230, 300];

/** Task is one person's part in the incident on his phone's screen, and what he has opened there. Create it while a component initialises. */
export class Task {
  sheet = $state<Sheet>();
  tab = $state<'map' | 'messages' | 'people'>('map');
  /** The map has been asked for, and takes the room of everything but the bar and the last row of buttons. */
  mapWanted = $state(false);
  /** The height of the map's card, in px. */
  room = $state(Infinity);
  /** A clue was sent, and no step has followed. */
  thanked = $state(false);
  readonly searcher: Searcher;
  readonly map: TeamMap;

  readonly desk = $derived.by(() => this.seat());
  readonly incident = $derived.by(() => this.shown());
  readonly me = $derived(this.desk.session.person?.id);
  readonly category = $derived(this.desk.county.category(this.incident.category));
  readonly part = $derived(participationOf(this.incident, this.me));
  readonly over = $derived(isOver(this.incident, this.me));
  readonly redo = $derived(redoOf(this.incident, this.me));
  readonly paperwork = $derived(isPaperwork(this.incident));
  readonly referred = $derived(this.over ? undefined : referredToMe(this.incident));
  readonly leads = $derived(leads(this.desk, this.incident));
  /** He may look up people's names. */
  readonly names = $derived(has(this.desk.session.person, [...policeRoles, ...dispatchRoles]));

  /** His last step, also if it is still on this phone. */
  readonly step = $derived(ownStep(this.desk, this.incident));
  readonly next = $derived(this.step && isComing(this.step) ? steps[steps.findIndex((s) => s === this.step) + 1] : 'accepted');
  readonly releasedFor = $derived(this.part.step && releasedFor(this.incident, this.me));
  /** He has 需要支援. 办完了 does not say that he has left; a release with a reason does. */
  readonly mayCall = $derived(!this.paperwork && (isComing(this.step) || (this.step === 'released' && !this.releasedFor)));
  /** His next step is about sectors. */
  readonly searching = $derived.by(() => isComing(this.step) && (this.searcher.busy || leadsSearch(this.desk, this.incident)));
  /** Whoever goes to help is led to the caller. */
  readonly caller = $derived.by(() => {
    const call = callFor(this.incident, this.me);
    return call && callerAt(this.desk.county, call);
  });
  /** Where he is led, if not to the incident's place. */
  readonly goal = $derived.by(() => this.caller ?? this.searcher.goal);
  /** His own position says that he is at his sector, or else at the incident's place. */
  readonly there = $derived.by(() => {
    const to = this.searcher.nearest ?? pointOf(this.goal ?? this.incident.place);
    return to !== undefined && (metresTo(this.desk, to) ?? Infinity) < nearMetres;
  });

  /** A small matter that he took in the village, also once a department or the township has it, or after handing up an answer. */
  readonly took = $derived.by(() => {
    const { incident: i, part } = this;
    const inVillage = Boolean(this.category?.village) && !i.timeline && !i.waves.length && !i.round;
    return inVillage && (isCommitted(part) || (part.step === 'released' && openReferrals(i).length > 0));
  });
  /** A task without an alarm needs a report of the work. A proposal is answered instead. */
  readonly works = $derived.by(() => {
    const { incident: i, part, category } = this;
    const inHand = part.assigned || ((Boolean(i.offered) || this.took) && isCommitted(part));
    return category !== undefined && !category.alarm && inHand && !answersProposal(i);
  });
  /** Police who were there and are done tell the desk what they found: it closes the incident upon their word. */
  readonly owesWord = $derived.by(() => {
    const { desk, incident: i, me } = this;
    const did = (kind: 'on_scene' | 'feedback'): boolean =>
      sentTo(desk, i.id, [kind]).some((s) => s.state !== 'refused') || Boolean(i.timeline?.some((l) => l.kind === kind && l.by === me));
    return this.names && Boolean(i.timeline) && !this.works && !isClosed(i) && (this.over || this.step === 'released') && did('on_scene') && !did('feedback');
  });
  readonly #withTownship = $derived(Boolean(this.incident.timeline) && !this.incident.in_village);
  /** A small matter that he reported and that is for others to settle. */
  readonly onlyReported = $derived(Boolean(this.incident.mine?.raised) && isSmall(this.incident, this.category) && !this.#withTownship && !this.incident.offered && !isCommitted(this.part));
  /** What somebody asked for on behalf of his own department, or what a department has, is not for him to answer, unless he is sent. */
  readonly answers = $derived.by(() => {
    const i = this.incident;
    if (this.redo && this.redo !== 'yours' && !this.part.assigned) return false; // the desk says who does it again
    const open = !openReferrals(i).length || Boolean(i.alarm?.open) || Boolean(i.offered);
    return (Boolean(this.part.order) || (!this.referred && open && !this.onlyReported)) && (i.may?.includes('accepted') ?? true);
  });
  /** Who has it in hand may ask a department, as the station says. */
  readonly refers = $derived(!this.incident.timeline && isCommitted(this.part) && Boolean(this.incident.may?.includes('referred')) && departments().length > 0);
  /** He takes and settles it as one of the village. */
  readonly inVillage = $derived(!this.part.assigned && (this.took || (Boolean(this.incident.offered) && this.answers)));
  /** A department has answered what he referred, and the answer may be wrong. */
  readonly disputes = $derived(isCommitted(this.part) && !this.incident.offered && openReferrals(this.incident).some((d) => d.step === 'answered'));
  /** Where his outcome closes the matter, he reports his way only if somebody counts the time until he arrives. */
  readonly reportsWay = $derived(!settles(this.desk, this.incident) || (this.step !== 'on_scene' && Boolean(this.incident.clocks?.some((c) => c.name === 'arrive'))));

  /** He has it before him as a department's work, and is not sent there. */
  readonly forDepartment = $derived(this.answers ? undefined : this.referred);
  /** The screen is a card and its messages. An alarm's is a map. */
  readonly matter = $derived(Boolean(this.forDepartment) || (this.category !== undefined && !this.category.alarm && !this.incident.chase));
  /** A leader has the messages and the people beside the map. */
  readonly tabbed = $derived(!this.matter && this.leads);
  readonly talks = $derived(hasMessages(this.desk, this.incident));
  /** A form needs the room that a matter's messages have otherwise. */
  readonly talksOnScreen = $derived(this.tabbed || (this.matter && !this.forDepartment && !answersProposal(this.incident)));
  readonly cramped = $derived(this.room < forMap);
  /** The safety line stands below the map. Otherwise it follows the description. */
  readonly roomy = $derived(this.room >= forFoot);
  /** The one link above the map. Who reads everything has the messages there, and the timer behind 更多; others the other way round. */
  readonly link = $derived.by(() => {
    if (this.matter || this.over || this.cramped || (this.leads && this.searching)) return undefined;
    return this.talks && !this.tabbed && this.incident.timeline ? 'messages' : 'timer';
  });

  constructor(
    private readonly seat: () => Desk,
    private readonly shown: () => Shown,
  ) {
    this.searcher = new Searcher(seat, () => shown().id);
    this.map = new TeamMap(seat, () => (this.over ? undefined : shown()), this.searcher);
  }

  readonly close = (): void => {
    this.sheet = undefined;
  };

  showMessages(): void {
    this.mapWanted = false;
    if (this.tabbed) this.tab = 'messages';
    else if (!this.talksOnScreen) this.sheet = 'messages';
  }

  /** Sends a step at once. A leader is asked before he leaves. */
  go(kind: Step, reason?: string): void {
    if (kind === 'released' && this.leads && this.sheet !== 'stop') {
      this.sheet = 'stop';
      return;
    }
    this.close();
    this.thanked = false;
    if (kind === 'released') this.searcher.stop();
    this.desk.alarms.answered(this.incident.id);
    void this.desk.respond(this.incident.id, kind, reason);
  }
}
