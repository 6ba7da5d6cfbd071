import { reporterWords } from '../../words/phrases';
import { say } from '../../words/words.svelte';
import type { Action, Conversation, Shown } from '../api/api';
import type { Desk } from '../desk/desk.svelte';
import { isClosed } from '../incident/closed';
import { shortNumber } from '../incident/number';
import { isCommitted, participationOf } from '../incident/participation';
import { formatVoice } from '../sound/voice';
import { mayMessage, messageIn } from './conversation.svelte';

// To whom somebody who works on an incident can write.

export interface Audience {
  /** The name of its draft. Each audience has its own, so that words never move to other readers. */
  id: string;
  kind: 'note' | 'announced' | 'reported_back' | 'messaged';
  /** Whether this person may write to it now. */
  open: boolean;
  name: string;
  /** Who will read it, short enough for a placeholder. */
  readers: string;
  /** What a writer should keep out of it. */
  caution?: string;
  action: (body: { words?: string; photo?: string; voice?: string }) => Action;
}

/** What the reporter is called. Each merged report has a reporter of its own. */
export function reporterName(desk: Desk, i: Shown, c?: Conversation): string {
  const name = reporterWords(desk.county.category(i.category));
  return c && c.report !== i.id ? `${name} #${shortNumber(c.report)}` : name;
}

export const reporterAudience = (desk: Desk, i: Shown, c: Conversation): string => say('messages.to.reporter', { who: reporterName(desk, i, c) });

export const amongPolice = (i: Shown): boolean => Boolean(i.alarm?.open && i.timeline);

/** Notes are for people with the whole history and those who work on a small matter. Others who are called to an alarm have the card alone. */
function writesNotes(desk: Desk, i: Shown): boolean {
  // What is offered to a whole village has no `may`. An older station would refuse notes from most of those people.
  const allowed = i.may?.includes('note') ?? Boolean(i.offered ?? i.timeline);
  if (!allowed || i.timeline) return allowed;
  const part = participationOf(i, desk.session.person?.id);
  const works = !desk.county.category(i.category)?.alarm && (part.assigned || isCommitted(part));
  return desk.county.knows(formatVoice) && (works || Boolean(i.thread ?? i.offered ?? i.mine?.say_again));
}

function notes(desk: Desk, i: Shown): Audience {
  const others = i.conversations?.length ? say('messages.readers.not', { who: reporterName(desk, i) }) : say('messages.readers.note');
  const readers = amongPolice(i) ? say('messages.readers.police') : others;
  const name = say(amongPolice(i) ? 'messages.to.police' : 'messages.to.note');
  return { id: `line.${i.id}`, kind: 'note', open: writesNotes(desk, i), name, readers, action: (body) => ({ kind: 'note', ...body }) };
}

function channel(i: Shown, kind: 'announced' | 'reported_back', open: boolean): Audience {
  const caution = say(`channel.${kind}.readers`);
  return { id: `${kind}.${i.id}`, kind, open, name: say(`messages.to.${kind}`), readers: say(`messages.readers.${kind}`), caution, action: (body) => ({ kind, ...body }) };
}

function reporter(desk: Desk, i: Shown, c: Conversation): Audience {
  return {
    id: `talk.words.${c.report}`,
    kind: 'messaged',
    open: mayMessage(i) && !isClosed(i),
    name: reporterAudience(desk, i, c),
    readers: say('messages.readers.reporter', { who: reporterName(desk, i) }),
    caution: c.at_kiosk ? say('talk.readers.reporter.kiosk') : '',
    action: (body) => messageIn(i, c, body),
  };
}

/** All audiences, colleagues first. The closed ones may still hold a draft. */
export function audiencesOf(desk: Desk, i: Shown): Audience[] {
  const announces = Boolean(i.may?.includes('announced'));
  const answers = !announces && Boolean(i.may?.includes('reported_back'));
  return [notes(desk, i), channel(i, 'reported_back', answers), channel(i, 'announced', announces), ...(i.conversations ?? []).map((c) => reporter(desk, i, c))];
}
