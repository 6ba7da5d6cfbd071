import { speakerWords } from '../../words/channel';
import { handlerWords, letterFacts } from '../../words/conversation';
import { lineDetail } from '../../words/timeline';
import { roleName } from '../../words/roles.svelte';
import { exactWords } from '../../words/spot';
import { say } from '../../words/words.svelte';
import type { Conversation, Line, Message, Shown } from '../api/api';
import type { Desk } from '../desk/desk.svelte';
import type { Reader } from '../desk/reader.svelte';
import { photosOf, voicesOf } from '../incident/enclosed';
import { shortNumber } from '../incident/number';
import { amongPolice, audiencesOf, reporterAudience, reporterName } from './audiences';
import { attentionOf, sorted } from './channel.svelte';
import { markRead, unread } from './conversation.svelte';
import { markSeen, threadOf, threadSoFar, unseen, type Said } from './thread.svelte';

// All that was said about an incident as one list: its thread, its alarm's channel, and the conversations with its reporters.
// The station decides what a viewer receives of each.

/** One message of the list. */
export interface Entry {
  event: string;
  kind: Message['kind'] | 'note' | 'feedback' | 'messaged' | 'not_here';
  at: string;
  provisional?: boolean | undefined;
  own: boolean;
  /** Who said it, and to whom. */
  head: string[];
  /** What it says besides its words, such as the time of a visit. */
  facts?: string[];
  words: string;
  seenAt?: string | undefined;
  photos: string[];
  voices: string[];
}

const listOf = (hash: string | undefined): string[] => (hash ? [hash] : []);

function fromThread(desk: Desk, i: Shown, w: Said): Entry {
  const kind = w.kind === 'clue' && !w.body?.['seen'] ? 'not_here' : (w.kind as Entry['kind']);
  const who = w.own ? say('channel.you') : [w.role && roleName(w.role), w.name].filter(Boolean).join(' ') || reporterName(desk, i);
  const line = { ...w, verdict: 'accepted', station: '', told_at: w.at } as const;
  return {
    ...w,
    kind,
    head: [who, kind === 'note' && amongPolice(i) ? say('messages.to.police') : '', w.merged ? say('thread.merged', { n: shortNumber(w.merged) }) : ''],
    words: lineDetail(line, desk.county.gridName, desk.county.category(i.category), (p) => exactWords(p, desk.county)),
    seenAt: i.team?.channel?.find((m) => m.event === w.event)?.seen_at,
    photos: photosOf(w),
    voices: voicesOf(w),
  };
}

function fromChannel(desk: Desk, m: Message): Entry {
  const me = desk.session.person?.id;
  return {
    ...m,
    own: m.by === me,
    head: [speakerWords(m, me), m.kind === 'clue' ? '' : say(`messages.to.${m.kind}`)],
    words: [m.words, m.place && exactWords(m.place, desk.county)].filter(Boolean).join(' · '),
    seenAt: m.seen_at,
    photos: listOf(m.photo),
    voices: listOf(m.voice),
  };
}

function fromConversation(desk: Desk, i: Shown, c: Conversation): Entry[] {
  return (c.messages ?? []).map((m) => ({
    ...m,
    kind: 'messaged',
    own: false,
    head: m.from ? [handlerWords(m.from), reporterAudience(desk, i, c)] : [reporterName(desk, i, c)],
    facts: letterFacts(m),
    words: m.words ?? '',
    photos: listOf(m.photo),
    voices: listOf(m.voice),
  }));
}

/** A channel ends with its alarm. Afterwards the timeline has what was said in it. */
function pastChannel(desk: Desk, timeline: Line[] = []): Message[] {
  return timeline.flatMap(({ event, kind, at, by = '', body, verdict }) => {
    const spoken = (kind === 'announced' || kind === 'reported_back') && verdict === 'accepted';
    return spoken ? [{ ...body, event, kind, at, by, name: desk.county.nameOf(by) }] : [];
  });
}

/** The messages of a channel that say something. */
function spokenIn(channel: Message[] | undefined): Message[] {
  const { announced, answers, sightings } = sorted(channel);
  return [...announced, ...answers, ...sightings];
}

/** The list as far as a reader has it, the oldest first. A sighting is in both thread and channel, and is listed once. */
export function messagesOf(desk: Desk, i: Shown, shown: Reader['shown']): Entry[] {
  const thread = threadSoFar({ ...shown, responders: i.responders ?? [] }, desk.session.person?.id, desk.county);
  const listed = new Set(thread.map((w) => w.event));
  const channel = spokenIn(i.team ? i.team.channel : pastChannel(desk, shown.timeline)).filter((m) => !listed.has(m.event));
  const all = [...thread.map((w) => fromThread(desk, i, w)), ...channel.map((m) => fromChannel(desk, m)), ...(i.conversations ?? []).flatMap((c) => fromConversation(desk, i, c))];
  // What is provisional has the time of its maker's clock.
  return all.sort((a, b) => Number(a.provisional ?? false) - Number(b.provisional ?? false) || Date.parse(a.at) - Date.parse(b.at));
}

/** Whether this person has anything to read or anybody to write to. */
export const hasMessages = (desk: Desk, i: Shown): boolean => Boolean(i.timeline ?? i.thread ?? i.team?.channel ?? i.conversations?.length) || audiencesOf(desk, i).some((a) => a.open);

/** How many messages of others this person has not had on the screen. */
export function unreadMessages(desk: Desk, i: Shown): number {
  const me = desk.session.person?.id;
  const inThread = (m: Message): boolean => m.kind === 'clue' && Boolean(i.timeline ?? i.thread?.some((w) => w.event === m.event));
  const channel = spokenIn(i.team?.channel).filter((m) => m.by !== me && !inThread(m));
  return unseen(i, me, desk.county) + unread(i, me ?? '') + attentionOf(desk).unread(channel).length;
}

/** This person has the end of the list on the screen. */
export function markMessagesRead(desk: Desk, i: Shown): void {
  const me = desk.session.person?.id;
  markSeen(i, me, threadOf(i, me, desk.county));
  attentionOf(desk).markRead(spokenIn(i.team?.channel));
  for (const c of i.conversations ?? []) markRead(c, me ?? '');
}
