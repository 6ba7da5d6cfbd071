import { describe, expect, it } from 'vitest';
import type { Category } from '../../lib/api/api';
import { isAppointment, placeHint } from '../../lib/county/categories';
import { behind, buttonOf, frontOf, insteadOf, type Button } from './doors';

const category = (id: string, more: Partial<Category> = {}): Category =>
  ({ id, name: { zh: `名${id}`, en: id }, grade: 2, alarm: true, order: 0, level: 'township', wakes: [], ...more }) as Category;
const small = (id: string, more: Partial<Category> = {}): Category => category(id, { grade: 4, alarm: false, level: 'village', ...more });

const shipped = [
  ...['abduction', 'missing', 'emergency', 'fire', 'security', 'help', 'panic', 'violence', 'domestic_violence', 'sexual_assault', 'suspicious', 'traffic'].map((id, n) => category(id, { order: n + 1 })),
  category('fraud', { grade: 3, alarm: false }),
  category('test', { test: true }),
  ...['dispute', 'other', 'public_facility', 'inspection', 'errand', 'proposal'].map((id) => small(id)),
];
const without = (...ids: string[]): Category[] => shipped.filter((c) => !ids.includes(c.id));
const titles = (buttons: Button[]): string[] => buttons.map((b) => b.title);
const ids = (categories: Category[]): string[] => categories.map((c) => c.id);

/** The categories to which the first page leads. */
function reached(all: Category[]): string[] {
  const buttons = Object.values(frontOf(all)).flat();
  return buttons.flatMap(({ to }) => (to.at === 'choices' ? ids(behind(to.door, all)) : 'category' in to ? [to.category] : [])).sort();
}

describe('the first page', () => {
  it("speaks a villager's words, and keeps what is urgent out of the village's matters", () => {
    const { main, rest } = frontOf(shipped);
    expect(titles([...main, ...rest])).toEqual(['有人病了伤了', '着火了', '人不见了 被人带走了', '有人打人', '别的急事', '村里的事']);
    expect(ids(behind('urgent', shipped))).toEqual(['security', 'help', 'suspicious', 'traffic', 'fraud']);
    expect(ids(behind('village', shipped))).toEqual(['dispute', 'public_facility', 'proposal', 'errand', 'other']);
  });

  it('leads to every category once, whichever one the rules lack and whatever they add', () => {
    const own = [category('flood', { order: 1 }), category('boar'), small('ditch')];
    for (const lacking of ['', ...ids(shipped)]) {
      const all = [...own, ...without(lacking)];
      expect(reached(all), lacking).toEqual(ids(all).filter((id) => !['panic', 'test', 'inspection'].includes(id)).sort());
    }
  });

  it("shows a county's own category under its name, where its order or its alarm puts it", () => {
    const all = [category('flood', { order: 1 }), ...shipped, category('boar'), small('ditch')];
    expect(behind('urgent', all).map(buttonOf)[0]).toMatchObject({ title: '名flood' });
    expect(ids(behind('urgent', all))).toContain('boar');
    expect(ids(behind('village', all))).toContain('ditch');
    expect(buttonOf(category('fire'))).toMatchObject({ title: '着火了' });
  });

  it('asks no question that has one answer, and has no button that leads nowhere', () => {
    const all = without('abduction', 'violence', 'domestic_violence', 'sexual_assault', 'traffic');
    expect(frontOf(all).main.map((b) => b.to)).toEqual(['emergency', 'fire', 'missing'].map((id) => ({ at: 'report', category: id })));
    expect(insteadOf('emergency', all)).toEqual([]);
    expect(frontOf([])).toEqual({ main: [], rest: [] });
  });
});

describe('a form', () => {
  it('asks for the house where helpers must find it', () => {
    const hints = ['fire', 'emergency', 'missing'].map((id) => placeHint(category(id, { wakes: ['kiosk'] }), {}));
    expect(hints).toEqual(['seen.helpers.house', 'seen.helpers.house', 'seen.helpers']);
    expect(placeHint(category('fire'), {})).toBe('seen.police');
  });

  it('asks for a day for a visit, not for a hazard', () => {
    expect(['visit', 'fire_hazard', 'security_hazard'].map((id) => isAppointment(small(id, { books: true })))).toEqual([true, false, false]);
  });
});
