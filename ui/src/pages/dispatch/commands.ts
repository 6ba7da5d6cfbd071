import { initials } from '../../lib/county/initials';
import type { Key } from '../../words/words.svelte';

// The desk's commands: shortcuts, help and command line all use this table.

export type CommandID =
  | 'next' | 'previous' | 'open' | 'take' | 'send' | 'clue' | 'widen' | 'end' | 'note' | 'merge' | 'transfer' | 'new' | 'mute' | 'handover' | 'roster' | 'find' | 'line'
  | 'help' | 'close';

export interface Command {
  id: CommandID;
  /** The label of the key; in the command line a letter starts the command. */
  key: string;
  word: Key;
  /** The argument in the command line; absent if the command is a shortcut only. */
  takes?: 'nothing' | 'person' | 'incident' | 'number' | 'words';
}

export const commands: readonly Command[] = [
  { id: 'next', key: 'J', word: 'command.next' },
  { id: 'previous', key: 'K', word: 'command.previous' },
  { id: 'open', key: 'Enter', word: 'command.open' },
  { id: 'take', key: 'A', word: 'command.take', takes: 'nothing' },
  { id: 'send', key: 'D', word: 'command.send', takes: 'person' },
  { id: 'end', key: 'E', word: 'command.end', takes: 'words' },
  { id: 'widen', key: 'W', word: 'command.widen', takes: 'words' },
  { id: 'clue', key: 'C', word: 'command.clue', takes: 'words' },
  { id: 'note', key: 'B', word: 'command.note', takes: 'words' },
  { id: 'merge', key: 'M', word: 'command.merge', takes: 'incident' },
  { id: 'transfer', key: 'T', word: 'command.transfer', takes: 'words' },
  { id: 'new', key: 'N', word: 'command.new', takes: 'words' },
  { id: 'mute', key: 'S', word: 'command.mute', takes: 'nothing' },
  { id: 'handover', key: 'H', word: 'handover.title', takes: 'nothing' },
  { id: 'roster', key: 'R', word: 'roster.title', takes: 'nothing' },
  { id: 'find', key: '/', word: 'command.find', takes: 'number' },
  { id: 'line', key: ':', word: 'command.line' },
  { id: 'help', key: '?', word: 'command.help', takes: 'nothing' },
  { id: 'close', key: 'Esc', word: 'command.close' },
];

const named = Object.fromEntries(commands.map((c) => [c.id, c])) as Record<CommandID, Command>;

export const keyOf = (id: CommandID): string => named[id].key;

/** Chinese input methods produce some keys as full-width characters. */
const plain = (typed: string): string => typed.normalize('NFKC');

/** The command of a key event. */
export function pressed(key: string): CommandID | undefined {
  const cap = key === 'Escape' ? 'Esc' : key.length === 1 ? plain(key).toUpperCase() : key;
  return commands.find((c) => c.key === cap)?.id;
}

/** A parsed command line; `rest` is the text after the letter. */
export interface Typed {
  command: Command;
  /** The incident to act on instead of the selected one: its place in the queue, or the last digits of its number. */
  at: string;
  rest: string;
}

/**
 * Parses a line such as "D 马", "D 12 马" or "/0612"; undefined if it starts with no command. The letter must stand alone
 * or before a space, a digit or a Chinese character, so that ordinary words are not taken for commands.
 */
export function read(line: string): Typed | undefined {
  const [, letter = '', rest = ''] = /^\s*([a-z](?![a-z])|[/?])\s*(.*?)\s*$/is.exec(line.replace(/^\s*\S/u, plain)) ?? [];
  const command = commands.find((c) => c.takes && c.key === letter.toUpperCase());
  if (!command) return undefined;
  const [, at = '', who = ''] = (command.takes === 'person' && /^[#＃]?([\d０-９]{4}\s[\d０-９]{4}|[\d０-９]+)(?:\s+(.*))?$/s.exec(rest)) || [];
  return at ? { command, at: plain(at).replace(/\s/, ''), rest: who } : { command, at: '', rest };
}

/** From so many digits on, an input is an incident number; fewer are a place in the queue. */
const digitsOfNumber = 4;

/** The incident at a place in the queue, or all whose number ends with the digits. */
export function incidentsAt(digits: string, order: readonly string[], numberOf: (id: string) => string): string[] {
  return order.filter((id, k) => (digits.length < digitsOfNumber ? k === Number(digits) - 1 : numberOf(id).endsWith(digits)));
}

/**
 * Whether the input matches the start of a person's name, initials, id or unit. Further words choose among people of one name by
 * what stands behind it.
 */
export function isMeant(typed: string, who: { name: string; person: string; unit?: string | undefined }): boolean {
  const bare = (s: string): string => plain(s).toLowerCase().replace(/\s/g, '');
  const begins = (word: string): boolean => [who.name, initials(who.name), who.person, who.unit ?? ''].some((s) => bare(s).startsWith(bare(word)));
  const [first = '', ...more] = typed.trim().split(/\s+/);
  return begins(typed) || (begins(first) && more.every((word) => bare(who.name).includes(bare(word))));
}

/** Whether somebody else in the list has the same name before the brackets that tell them apart. */
export function hasNamesake(who: { name: string }, among: readonly { name: string }[]): boolean {
  const own = (p: { name: string }): string => plain(p.name).replace(/\(.*|\s/g, '');
  return among.filter((p) => own(p) === own(who)).length > 1;
}
