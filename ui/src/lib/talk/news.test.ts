import { describe, expect, it } from 'vitest';
import type { Shown } from '../api/api';
import { Attention } from './channel.svelte';
import { byNews, NewsTones, soundsEvery, withNews } from './news';

const incident = (id: string, ...events: string[]): Shown => ({ id, news: events.map((event) => ({ event, kind: 'note', at: '', body: { words: event } })) }) as unknown as Shown;

describe('additions to an alarm', () => {
  it('sound at most once a minute for each incident, and what came in between sounds after it', () => {
    const [tones, attention] = [new NewsTones(), new Attention('news.minute')];
    expect(tones.due([incident('fire', 'a')], attention, 0)).toBe(true);
    expect(tones.due([incident('fire', 'a', 'b')], attention, 5_000)).toBe(false);
    expect(tones.due([incident('fire', 'a', 'b'), incident('fall', 'c')], attention, 6_000)).toBe(true);
    expect(tones.due([incident('fire', 'a', 'b')], attention, soundsEvery)).toBe(true);
    expect(tones.due([incident('fire', 'a', 'b')], attention, 3 * soundsEvery)).toBe(false);
  });

  it('do not sound once they are read', () => {
    const [attention, fire] = [new Attention('news.read'), incident('fire', 'a')];
    attention.markRead(fire.news ?? []);
    expect(new NewsTones().due([fire], attention, 0)).toBe(false);
  });

  it('of one grade show the latest first', () => {
    const said = (id: string, at: string): Shown => ({ id, grade: 4, news: [{ at }] }) as Shown;
    expect([said('early', '08:00'), said('late', '08:05')].sort(byNews).map((i) => i.id)).toEqual(['late', 'early']);
  });

  it('are for every desk, and for the phone of whoever goes there', () => {
    const goes = { ...incident('fire', 'a'), answers: [{ person: 'wang', step: 'accepted', at: '' }] } as Shown;
    const all = [goes, incident('fall', 'b'), incident('quiet')];
    expect(withNews(all, 'li', true).map((i) => i.id)).toEqual(['fire', 'fall']);
    expect(withNews(all, 'wang', false).map((i) => i.id)).toEqual(['fire']);
  });
});
