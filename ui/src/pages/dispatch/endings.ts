import type { Action, Category, Shown } from '../../lib/api/api';
import { factsOf } from '../../lib/api/earlier';
import { lackingEvidence } from '../../lib/incident/outcomes';
import { photoPlaceholder } from '../../lib/outbox/item';
import { findsOf } from '../../lib/talk/endrequests';
import { chosen, say, type Key } from '../../words/words.svelte';
import { zh } from '../../words/zh';
import { may } from './buttons';

// Why an incident or its alarm ends. The reason decides the event.

export interface Reason {
  kind: 'resolved' | 'cancelled' | 'stood_down';
  /** The outcome of a resolved incident. */
  code?: string;
  label: string;
  /** What follows, where the label does not say it. */
  means?: Key;
  /** What the record keeps if a station requires words and none were typed. */
  words: string;
}

const unfounded = 'unfounded';

const named = (key: Key): Pick<Reason, 'label' | 'words'> => ({ label: say(key), words: zh[key] });

/** Whether somebody went, or said that he would. Reopening drops the answers, and the timeline keeps them. */
function wasAttended(i: Shown): boolean {
  const arrived = factsOf(i).some((l) => l.kind === 'on_scene' && l.verdict === 'accepted');
  return arrived || Boolean(i.coming || i.claimed || i.answers?.some((a) => a.step !== 'declined'));
}

/** A false alarm that somebody went to is resolved, so that it is checked. So is one that this person may not cancel. */
function falseAlarm(i: Shown, c: Category): Reason {
  const checked = c.codes?.some((k) => k.id === unfounded) && (wasAttended(i) || !may(i, 'cancelled'));
  return checked ? { kind: 'resolved', code: unfounded, means: 'desk.end.false.checked', ...named('desk.end.false') } : { kind: 'cancelled', ...named('desk.end.false') };
}

function outcomes(i: Shown, c: Category | undefined): Reason[] {
  if (!c?.codes?.length) return [{ kind: 'resolved', code: i.claimed ?? zh['desk.end.settled'], ...named('desk.end.settled') }];
  const finds = findsOf(i);
  const witness = finds.length ? zh[finds.some((q) => q.field) ? 'desk.end.found.scene' : 'desk.end.found.reporter'] : '';
  return c.codes
    .filter((k) => !c.alarm || k.id !== unfounded)
    .map((k) => ({ kind: 'resolved', code: k.id, label: k.name[chosen.language], words: (k.id.startsWith('found') && witness) || k.name.zh }));
}

/** The reasons that this person may give, the outcomes first. */
export function reasonsOf(i: Shown, c: Category | undefined): Reason[] {
  const all = outcomes(i, c);
  all.push(c?.alarm ? falseAlarm(i, c) : { kind: 'cancelled', ...named('desk.end.dropped') });
  if (i.alarm.open) all.push({ kind: 'stood_down', ...named('desk.end.goes_on') });
  return all.filter((r) => may(i, r.kind));
}

export function endingAction(i: Shown, c: Category | undefined, reason: Reason, typed: string, hasPhoto: boolean): Action {
  if (reason.kind !== 'resolved') return { kind: reason.kind, reason: typed || reason.words };
  const lacksWords = c?.evidence?.includes('words') && !i.evidence?.some((e) => e.kind === 'words');
  const words = typed || (lacksWords ? reason.words : '');
  return { kind: 'resolved', code: reason.code ?? '', ...(words ? { words } : {}), ...(hasPhoto ? { evidence: [{ kind: 'photo', sha256: photoPlaceholder }] } : {}) };
}

/** The evidence without which no outcome is accepted. The ending itself brings words, and may bring a photo. */
export const evidenceToBring = (i: Shown, hasPhoto: boolean): string[] => lackingEvidence(i).filter((kind) => kind !== 'words' && !(kind === 'photo' && hasPhoto));

/** How many people an ending sends home: those who come, and those who were sent and have not answered. */
export const sentHome = (i: Shown): number => i.coming + (i.assigned ?? []).filter((a) => !i.answers?.some((b) => b.person === a.person)).length;
