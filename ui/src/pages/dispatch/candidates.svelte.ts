import type { Candidate, Candidates, Coded, Shown } from '../../lib/api/api';
import type { Desk } from '../../lib/desk/desk.svelte';
import { poll } from '../../lib/time/poll';
import { codedWords } from '../../words/phrases';
import { roleWords } from '../../words/roles.svelte';
import { say } from '../../words/words.svelte';
import { unsupported } from './queue';
import { isPolice } from './runcard';

/** How often the candidates are refreshed, in ms: people move. */
const every = 10_000;
/** The delay of a refresh after an event, in ms. */
const settleFor = 200;

/** Polls the candidates for the selected incident, ranked by the station. */
export class CandidatePoller {
  answer = $state.raw<Candidates>();
  /** The incident that the answer belongs to. */
  of = $state('');

  constructor(private readonly desk: Pick<Desk, 'client' | 'county'>) {}

  /** Polls for one incident until the returned function is called. */
  follow(incident: string): () => void {
    let stopped = false;
    const ask = async (): Promise<void> => {
      const answer = await this.desk.client.get<Candidates>(`/v1/incidents/${incident}/candidates`);
      await this.desk.county.people.prepare(answer.people.map((p) => p.person)); // namesakes are told apart from the start
      if (!stopped) [this.answer, this.of] = [answer, incident];
    };
    const stop = poll(ask, every, this.of === incident ? settleFor : 0);
    return () => {
      stopped = true;
      stop();
    };
  }

  /** The candidates for an incident, named as everywhere on the desk; undefined if they are not loaded. */
  for(incident: string): Candidates | undefined {
    if (this.of !== incident || !this.answer) return undefined;
    return { ...this.answer, people: this.answer.people.map((p) => ({ ...p, name: this.desk.county.nameOf(p.person, p.name) })) };
  }
}

/** What stands in for candidates that are not loaded. */
export const askingWords = (desk: Pick<Desk, 'feed'>): string => say(desk.feed.state === 'up' ? 'desk.send.asking' : 'desk.send.offline');

/** Whether the person is free, and online or can be rung: only then can they be sent without being picked. */
export const isReady = (p: Candidate): boolean => !p.why;

/**
 * Whether the desk proposes the person by itself. For a sealed alarm, and for what an answer leaves to the police post, it proposes
 * police only; once enough people are coming, only those whom the run card lacks.
 */
export function isProposed(p: Candidate, i: Shown): boolean {
  if (i.for_post?.length || (i.sealed && i.alarm.open)) return p.roles.some(isPolice);
  const onlyRunCard = i.unfilled?.length && i.coming >= i.wanted && !unsupported(i);
  return !onlyRunCard || Boolean(p.fills);
}

/** Whether the station would refuse to assign the person. */
export const isBarred = (p: Candidate): boolean => p.why === 'busy' || p.why === 'not_allowed';

/** Why others come first. Of a volunteer whom no alarm has reached, the desk is not told whether a device is connected. */
export function hindranceWords(p: Candidate, i?: Shown): string {
  // A station ranks those who have finished or were released with those who declined.
  if (p.why === 'declined' && i?.answers?.some((a) => a.person === p.person && a.step === 'released')) return say('stepped.released');
  return say(`desk.hinder.${p.resting ? 'resting' : p.untold ? 'untold' : (p.why ?? 'busy')}`);
}

/** A candidate's roles, skills and obstacles. */
export function candidateWords(p: Candidate, skills: readonly Coded[], i?: Shown): string {
  const parts = [roleWords(p.roles), ...(p.skills ?? []).map((s) => codedWords(skills, s))];
  if (p.why) parts.push(hindranceWords(p, i));
  else if (p.bell) parts.push(say('desk.send.bell'));
  if (p.why && !isBarred(p) && !p.resting && p.text) parts.push(say('desk.send.text'));
  return parts.join(' · ');
}
