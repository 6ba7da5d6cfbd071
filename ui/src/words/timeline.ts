// What the events of an incident's timeline say.
import type { Category, Coded, Grade, Line, Place } from '../lib/api/api';
import { dayOf, hourOf } from '../lib/time/times';
import { letterFacts } from './conversation';
import { wordedAt } from './former.svelte';
import { categoryWords, codeWords, codedWords, doneWords, headingWords, partyWords, placeWords, reasonWords, ringWords, spanWords, travelWords, wayWords } from './phrases';
import { roleName } from './roles.svelte';
import { levelReason } from './village';
import { isKey, say, sayName } from './words.svelte';

const text = (v: unknown): string => (typeof v === 'string' ? v : '');

const replyStep = (step: unknown): 'accepted' | 'answered' | 'returned' => (step === 'accepted' || step === 'answered' ? step : 'returned');

const count = (v: unknown): number => (Array.isArray(v) ? v.length : 0);

/** What an event means by which an alarm is led; undefined for all others. */
function teamWords({ kind, body = {} }: Line, personName: (id: string) => string): string | undefined {
  switch (kind) {
    case 'led':
      return body['person'] ? say('kind.led.person', { person: personName(text(body['person'])) }) : say('kind.led.nobody');
    case 'meeting_set':
      return say(body['place'] ? 'kind.meeting_set' : 'kind.meeting_set.none');
    case 'sectors_drawn': {
      const [added, dropped] = [count(body['outlines']), count(body['drop'])];
      return say(`kind.sectors_drawn.${!added ? 'dropped' : dropped ? 'again' : 'added'}`, { n: added || dropped });
    }
    case 'sector_marked': {
      const key = `kind.sector_marked.${text(body['step'])}`;
      return say(isKey(key) ? key : 'kind.sector_marked');
    }
    case 'sector_given':
      return say('team.give.to', { name: personName(text(body['person'])) });
    case 'struck_out':
      return say(body['undo'] ? 'kind.struck_out.undo' : 'kind.struck_out');
    case 'announced':
    case 'reported_back':
    case 'way_given':
    case 'last_seen':
      return say(`kind.${kind}`);
  }
  return undefined;
}

/** What an event of the timeline means. */
export function lineWords(line: Line, personName: (id: string) => string, cellName: (id: string) => string, skills: readonly Coded[] = []): string {
  const body = line.body ?? {};
  switch (line.kind) {
    case 'emergency_called':
      return say('kind.emergency_called', { service: text(body['service']) });
    case 'registered':
      return body['void'] ? say('kind.void') : say('kind.registered');
    case 'wave':
      if (Array.isArray(body['to']) && body['to'].length) return say('kind.wave.named', { who: body['to'].map((p) => personName(text(p))).join(' ') });
      if (Array.isArray(body['skills']) && body['skills'].length) return say('kind.wave.skills', { skills: body['skills'].map((s) => codedWords(skills, text(s))).join(' '), ring: ringWords(Number(body['ring'] ?? 0)) });
      if (body['repeat']) return say('kind.wave.repeat', { ring: ringWords(Number(body['ring'] ?? 0)) });
      return say(body['continues'] ? 'kind.wave.continues' : 'kind.wave', { ring: ringWords(Number(body['ring'] ?? 0)) });
    case 'clue':
      return say(body['seen'] ? 'kind.clue.seen' : 'kind.clue.unseen');
    case 'assigned':
      return say('kind.assigned', { person: personName(text(body['person'])) });
    case 'transferred':
      return say(line.by ? 'kind.transferred' : 'kind.transferred.directory', { cell: cellName(text(body['to'])) });
    case 'level_changed':
      return say('kind.level_changed', { level: sayName('level', text(body['level'])) });
    case 'village_found':
      return say('kind.village_found', { name: text(body['name']) });
    case 'street_found':
      return say('kind.street_found', { street: text(body['name']) });
    case 'escalated':
      if (Number(body['coming']) >= Number(body['wanted'])) return say(body['level'] ? 'kind.escalated.police.level' : 'kind.escalated.police', { level: sayName('level', text(body['level'])) });
      return say(body['level'] ? 'kind.escalated.level' : 'kind.escalated', {
        wanted: Number(body['wanted'] ?? 0),
        coming: Number(body['coming'] ?? 0),
        level: sayName('level', text(body['level'])),
      });
    case 'feedback':
      return say(body['done'] ? 'kind.feedback.done' : 'kind.feedback');
    case 'referred':
      return say(line.by ? 'kind.referred' : 'kind.referred.rules', { department: roleName(text(body['department'])) });
    case 'replied':
      return say(`kind.replied.${replyStep(body['step'])}`, { department: roleName(text(body['department'])) });
    case 'relieved':
      if (body['department']) return say('kind.relieved.department', { department: roleName(text(body['department'])) });
      return say(body['question'] ? 'kind.relieved.chosen' : 'kind.relieved', { person: personName(text(body['person'])) });
    case 'cancel_requested':
      return say(body['reason'] === 'found' ? 'desk.found.said' : 'kind.cancel_requested');
    case 'support_requested':
      return say(line.missed_check_in ? 'checkin.line.missed' : 'kind.support_requested');
    case 'checked_in':
      if (body['person'] === 'station:restored') return say('held.line');
      if (body['person']) return say('checkin.line.stopped', { person: personName(text(body['person'])) });
      return body['minutes'] ? say('checkin.line.set', { n: Math.ceil(Number(body['minutes'])) }) : say('checkin.line.ended');
    case 'published':
      return say(body['withdrawn'] ? 'proposal.line.withdrawn' : body['words'] ? 'proposal.line.released' : 'proposal.line.private');
    case 'reopened':
      return say(body['reason'] === 'mistake' ? 'kind.reopened.mistake' : 'kind.reopened');
    case 'supervised':
      return say(body['lifted'] ? 'kind.supervised.lifted' : 'kind.supervised');
    case 'verified':
      return say(body['passed'] ? 'kind.verified' : 'kind.verified.not');
    case 'followed_up':
      return say(body['reached'] ? 'kind.followed_up' : 'kind.followed_up.not');
    case 'call_waived':
      return say(line.by ? 'course.nonumber' : 'kind.call_waived');
    case 'rated':
      return say('kind.rated', { verdict: sayName('rating', text(body['satisfaction'])) });
    case 'incident_read':
      return say('kind.incident_read', { why: sayName('reads.why', text(body['why'])) });
    case 'accepted':
    case 'declined':
    case 'en_route':
    case 'on_scene':
    case 'released':
      return sayName('stepped', line.kind);
    case 'acknowledged':
    case 'asked':
    case 'returned':
    case 'mediator_asked':
    case 'travel_chosen':
    case 'stepped':
    case 'wished':
    case 'appointed':
    case 'affected':
    case 'judged':
    case 'taken_back':
    case 'reopen_asked':
    case 'reopen_declined':
    case 'archived':
    case 'merged':
    case 'unmerged':
    case 'raised':
    case 'graded':
    case 'corrected':
    case 'concluded':
    case 'receipts':
    case 'card_updated':
    case 'note':
    case 'support_settled':
    case 'found_reported':
    case 'end_withdrawn':
    case 'end_declined':
    case 'resolved':
    case 'cancelled':
    case 'stood_down':
    case 'handed_over':
    case 'briefed':
    case 'taken_on':
    case 'described':
    case 'caller_given':
    case 'messaged':
    case 'confirmed':
      return say(`kind.${line.kind}`);
    default:
      return teamWords(line, personName) ?? say('kind.other');
  }
}

/** The reason that stations record for a wave of a search that they call themselves; see alerts/chase.go. */
const aheadReason = 'ahead of whoever is looked for';

/** The details of a timeline event. */
export function lineDetail(line: Line, gridName: (id: string) => string, c?: Category, where = (p: Place) => placeWords(p, gridName)): string {
  const body = line.body ?? {};
  const parts = [text(body['words']), text(body['note']), text(body['number']), text(body['outside_number'])];
  const code = line.kind === 'resolved' ? body['code'] : (line.kind === 'feedback' || line.kind === 'replied') && body['done'];
  const outcome = code ? codeWords(wordedAt(c, line.at), text(code)) : '';
  if (outcome !== parts[0]) parts.unshift(outcome); // an outcome that is reported with one touch has its name as words
  if (line.kind === 'messaged') parts.unshift(...letterFacts(body), body['visit'] ? spanWords(text(body['visit']), undefined, Date.parse(line.at)) : '');
  if (line.kind === 'stepped') parts.unshift(...doneWords(c, { step: text(body['step']), result: text(body['result']), at: line.at }));
  if (line.kind === 'cancel_requested' && body['reason'] === 'found') return '';
  if (line.kind === 'cancel_requested' && body['reason'] === 'mistake') return say('kiosk.false');
  if (line.kind === 'travel_chosen') return sayName('phone.travel', text(body['travel']));
  if (line.kind === 'affected' || line.kind === 'rated') parts.unshift(partyWords(text(body['party'])));
  if (line.kind === 'declined' || line.kind === 'released' || body['reason'] === 'support') parts.push(reasonWords(text(body['reason'])));
  else if (line.kind === 'wave' && body['reason'] === aheadReason) parts.push(say('chase.ahead.wave'));
  else if (line.kind === 'supervised' && !line.by) parts.push(sayName('clock', text(body['reason'])));
  else if (line.kind === 'wave' && body['reason'] === 'run card') parts.push(say('runcard.wave'));
  else if (body['reason'] === 'mistake') parts.push(line.kind === 'reopened' ? '' : say('reason.mistake'));
  else if (line.kind !== 'wave' || line.by || !body['continues']) parts.push(levelReason(text(body['reason'])));
  if (line.kind === 'clue') {
    const heading = text(body['heading']);
    if (heading) parts.push(`${say('patrol.clue.heading')} ${headingWords(heading)}`);
    parts.push(text(body['towards']), travelWords(text(body['travel'])), text(body['vehicle']));
    parts.push(where(body['place'] ?? {}));
  }
  if (line.kind === 'way_given') parts.push(wayWords({ travel: text(body['travel']), heading: text(body['heading']) }) || say('way.unknown'));
  if (line.kind === 'last_seen') parts.push(`${dayOf(text(body['at'])).slice(5)} ${hourOf(text(body['at']))}`);
  if ((line.kind === 'last_seen' || line.kind === 'meeting_set') && body['place']) parts.push(where(body['place']));
  if (line.kind === 'corrected' || line.kind === 'concluded') parts.unshift(body['category'] ? categoryWords(c, text(body['category'])) : '', body['place'] ? placeWords(body['place'], gridName) : '');
  if (line.kind === 'concluded' && !body['category'] && body['grade']) parts.unshift(say('kind.concluded.grade', { grade: say(`grade.${body['grade'] as Grade}`) }));
  const card = body['card'] as { what?: string } | undefined;
  if (line.kind === 'card_updated') parts.push(text(card?.what));
  return parts.filter(Boolean).join(' · ');
}
