import { isMissing } from '../../words/texts';
import { zh } from '../../words/zh';
import type { Message, Shown } from '../api/api';
import type { Desk } from '../desk/desk.svelte';
import { isCommitted, participationOf } from '../incident/participation';
import type { Tone } from '../sound/sound.svelte';
import { device, readJSON, writeJSON } from '../browser/storage';
import { isStruck } from '../incident/chase';

// The channel of an alarm: announcements to everybody who accepted, their answers, and sightings.

/** The words of the answer in one touch, as alerts.Understood. They are stored, so they are in the county's language. */
export const understood = zh['channel.understood'];

const isUnderstood = (m: Message): boolean => m.kind === 'reported_back' && m.words === understood && !m.voice;
/** An answer whose text is not at this station may be either kind of answer. */
const isUnreadable = (m: Message): boolean => m.kind === 'reported_back' && !m.voice && isMissing(m.words ?? '');

/** A channel's messages by what they are, each list with the oldest first. */
export interface Sorted {
  announced: Message[];
  sightings: Message[];
  /** The answers that say something. */
  answers: Message[];
  /** One for each person who has confirmed since the latest announcement. */
  confirmed: Message[];
  unreadable: Message[];
}

export function sorted(channel: Message[] = []): Sorted {
  const announced = channel.filter((m) => m.kind === 'announced');
  const latest = announced[announced.length - 1];
  const since = latest ? channel.slice(channel.indexOf(latest)) : [];
  return {
    announced,
    sightings: channel.filter((m) => m.kind === 'clue'),
    answers: channel.filter((m) => m.kind === 'reported_back' && !isUnderstood(m) && !isUnreadable(m)),
    confirmed: [...new Map(since.filter(isUnderstood).map((m) => [m.by, m])).values()],
    unreadable: channel.filter(isUnreadable),
  };
}

/**
 * The messages of others that call for a person's attention. Announcements are for those who take part, answers for the
 * leader. While nobody leads, the desk and whoever has announced something stand in for him. Sightings are for both; a
 * station sends them only to the leader and the police.
 */
export function meantFor(i: Shown, me: string | undefined, atDesk: boolean): Message[] {
  if (!i.team?.channel) return [];
  const { announced, answers, sightings } = sorted(i.team.channel);
  const leads = i.team.leader ? i.team.leader.person === me : atDesk || announced.some((m) => m.by === me);
  const all = leads ? [...answers, ...announced, ...sightings] : isCommitted(participationOf(i, me)) ? [...announced, ...sightings] : [];
  return all.filter((m) => m.by !== me && !isStruck(i, m.event));
}

/** How many messages a device remembers for one person: several alarms with all that a station shows of each. */
const maxRemembered = 2_000;

type Named = Pick<Message, 'event'>;

const nameOf = (m: Named): string => m.event.slice(0, 12);

/** Adds messages to a stored list. It is read anew, because another tab may have added some. */
function remember<T extends Named>(key: string, messages: T[]): { all: Set<string>; added: T[] } {
  const all = new Set(readJSON<string[]>(device, key, []));
  const added = messages.filter((m) => !all.has(nameOf(m)));
  for (const name of messages.map(nameOf)) {
    all.delete(name); // what is still shown is forgotten last
    all.add(name);
  }
  if (added.length) writeJSON(device, key, [...all].slice(-maxRemembered));
  return { all, added };
}

/**
 * Attention remembers which messages have sounded for one person on this device, and which were on the screen. Messages are
 * known by their events, which are the same at every station and after a merge.
 */
export class Attention {
  /** The incident whose channel is to be scrolled into view. */
  wanted = $state('');
  /** The incident in whose channel the person wants to speak. */
  speaks = $state('');
  #read = $state.raw(new Set<string>());
  /** In memory as well: storage may be full. */
  readonly #sounded = new Set<string>();

  constructor(private readonly key: string) {
    this.#read = new Set(readJSON<string[]>(device, `${key}.read`, []));
  }

  /** Those of the messages that have not sounded yet; they count as sounded from now on. */
  toSound<T extends Named>(messages: T[]): T[] {
    const fresh = messages.filter((m) => !this.#sounded.has(nameOf(m)));
    if (!fresh.length) return [];
    for (const m of fresh) this.#sounded.add(nameOf(m));
    return remember(`${this.key}.sounded`, messages).added.filter((m) => fresh.includes(m));
  }

  /** The one tone for those that are to sound. */
  toneFor(messages: Message[]): Tone | undefined {
    const added = this.toSound(messages);
    if (!added.length) return undefined;
    if (added.some((m) => m.kind === 'clue')) return 'sighted';
    return added.some((m) => m.kind === 'announced') ? 'announced' : 'answered';
  }

  unread<T extends Named>(messages: T[]): T[] {
    return messages.filter((m) => !this.#read.has(nameOf(m)));
  }

  markRead(messages: Named[]): void {
    if (this.unread(messages).length) this.#read = new Set([...this.#read, ...remember(`${this.key}.read`, messages).all]);
  }
}

const attentions = new WeakMap<Desk, Attention>();

/** The attention of a desk's person, shared by the channel and its bar. */
export function attentionOf(desk: Desk): Attention {
  const attention = attentions.get(desk) ?? new Attention(`hive.channel.${desk.page}.${desk.session.person?.id ?? ''}`);
  attentions.set(desk, attention);
  return attention;
}
