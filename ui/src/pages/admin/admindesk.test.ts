import { flushSync, mount, unmount } from 'svelte';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Member } from '../../lib/api/api';
import type { Client } from '../../lib/api/client';
import type { Session } from '../../lib/session/session.svelte';
import AdminDesk from './AdminDesk.svelte';

vi.mock('./WaitingLine.svelte', () => ({ default: () => undefined }));
vi.mock('./people/UnrungSoon.svelte', () => ({ default: () => undefined }));
vi.mock('./speaker/SpeakerPart.svelte', () => ({ default: () => undefined }));
vi.mock('../../parts/Dialog.svelte', () => ({ default: (at: Node, { children }: { children: (at: Node) => void }) => children(at) }));

const member = (id: string, name: string, role: string): Member => ({ id, name, home: 'a', roles: [role], version: '1' });
let people: Member[];
let page: ReturnType<typeof mount>;

/** One answer has the fields of every table that the page reads. */
async function get(path: string): Promise<unknown> {
  const id = new URLSearchParams(path.split('?')[1]).get('id');
  const found = structuredClone(people.filter((p) => !id || p.id === id));
  return { people: found, homes: [{ home: 'a', people: people.length }], stations: [{ id: 'a', name: '东村' }], categories: [], skills: [], areas: [], offers: [] };
}
const post = async (): Promise<unknown> => ({ link: 'https://a.example/enrol#secret', digits: '1234 5678', until: '2030-01-01T00:00:00Z' });

const shows = (text: string): Promise<void> => vi.waitFor(() => expect(document.body.textContent).toContain(text));

function press(label: string): void {
  const button = [...document.querySelectorAll('button')].find((b) => (b.querySelector('strong') ?? b).textContent === label);
  if (!button) throw new Error(`no button ${label}`);
  button.click();
  flushSync();
}

const nameField = (): HTMLInputElement => document.querySelector('form input') as HTMLInputElement;

beforeEach(async () => {
  people = [member('1', '李静', 'dispatcher'), member('2', '林晓', 'volunteer')];
  page = mount(AdminDesk, { target: document.body, props: { client: { get, post } as unknown as Client, session: {} as Session } });
  await vi.waitFor(() => expect(document.querySelector('main')?.getAttribute('aria-busy')).toBe('false'));
});

afterEach(() => unmount(page));

// The list was once read only when the page opened, so it lacked those added by command or by another admin.
it.each<[string, () => unknown]>([
  ['the window gets the focus', () => window.dispatchEvent(new Event('focus'))],
  ['the page becomes visible', () => document.dispatchEvent(new Event('visibilitychange'))],
  ['the tab is opened again', () => ['喇叭和电话', '人员'].forEach(press)],
])('lists new people when %s, and keeps a half-typed form', async (_, comeBack) => {
  press('林晓');
  nameField().value = '林小';
  nameField().dispatchEvent(new Event('input', { bubbles: true }));
  people.push(member('3', '赵海', 'volunteer'));
  comeBack();
  await shows('赵海');
  expect([document.querySelector('.tile[aria-pressed=true] strong')?.textContent, nameField().value]).toEqual(['林晓', '林小']);
});

it.each([
  ['李静', '在工作用的电脑上打开'],
  ['林晓', '用本人手机的相机扫一扫'],
])('tells where %s opens the invitation', async (name, where) => {
  press(name);
  press('邀请');
  await shows(where);
});
