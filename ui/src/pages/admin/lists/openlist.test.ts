import { cleanup, render, screen } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { ListChoices, ListPreview, ListProgress, ListRow } from '../../../lib/api/api';
import { Client } from '../../../lib/api/client';
import { forgetDrafts } from '../../../lib/outbox/draft.svelte';
import ListOutcome from './ListOutcome.svelte';
import ListQuestions from './ListQuestions.svelte';
import ListRows from './ListRows.svelte';
import { gravestFirst } from './listrows';
import { OpenList } from './openlist.svelte';

const text = (zh: string) => ({ zh, en: zh });
const previewOf = (confirm: string, counts: Partial<ListPreview['counts']> = {}): ListPreview => ({
  headers: [], columns: [], questions: [], meanings: [], notes: [], options: {}, rows: [], confirm,
  counts: { added: 30, changed: 0, same: 0, skipped: 0, wrong: 0, losing: 0, warned: 0, ...counts },
});
const fileOf = (name: string): File => new File(['姓名\n徐芳'], name);

/** A list at a station whose previews come from check, and whose answer to an import comes from fetch. */
async function opened(check: (choices: ListChoices) => ListPreview | Promise<ListPreview> = () => previewOf('a')): Promise<OpenList> {
  const client = new Client(() => '', () => 'token');
  vi.spyOn(client, 'form').mockImplementation(async (_, form) => check(JSON.parse((form as FormData).get('choices') as string) as ListChoices));
  const list = new OpenList(client, 'people');
  await list.choose([fileOf('网格员.csv')]);
  return list;
}

/** Answers with these steps in pieces that end within lines and characters. */
function answerWith(steps: ListProgress[], end: 'closed' | 'broken' | 'never' = 'closed'): void {
  let bytes = new TextEncoder().encode(steps.map((s) => `${JSON.stringify(s)}\n`).join(''));
  const pull = (out: ReadableStreamDefaultController): void => {
    if (bytes.length) out.enqueue(bytes.slice(0, 7));
    else if (end === 'closed') out.close();
    else if (end === 'broken') out.error(new TypeError('network error'));
    bytes = bytes.slice(7);
  };
  vi.stubGlobal('fetch', async () => new Response(new ReadableStream({ pull }, { highWaterMark: 0 })));
}

function shown({ run, preview }: OpenList): string {
  if (!run || !preview) throw new Error('the import has not begun');
  return render(ListOutcome, { run, preview, kind: 'people', check: () => undefined }).container.textContent;
}

async function outcomeOf(list: OpenList): Promise<string> {
  expect(await list.apply()).toBe(true);
  return shown(list);
}

afterEach(() => {
  cleanup();
  forgetDrafts();
  vi.unstubAllGlobals();
});

describe('an import', () => {
  it('shows how far it is while it runs', async () => {
    answerWith([{ done: 0, total: 30 }, { done: 12, total: 30, said: text('辛屯村：12 人') }], 'never');
    const list = await opened();
    void list.apply();
    await vi.waitFor(() => expect(list.run?.done).toBe(12));
    expect(shown(list)).toContain('已完成 12 / 30 条 辛屯村：12 人');
    expect(screen.getByRole('progressbar')).toMatchObject({ value: 12, max: 30 });
  });

  it('that fails half way says how far it came, why, and what was noted at its start', async () => {
    answerWith([{ done: 0, total: 30, note: text('没能记住') }, { done: 12, total: 30, failed: text('辛屯村的人员没有导入') }]);
    expect(await outcomeOf(await opened())).toMatch(/已导入 12 条，还有 18 条没有导入.*辛屯村的人员没有导入.*没能记住/s);
    expect(screen.getByRole('button', { name: '重新预览' })).toBeTruthy();
  });

  it('at a post that is cut off does not count waiting rows as imported, and advises waiting', async () => {
    answerWith([{ done: 12, total: 30, pending: 12, failed: text('辛屯村的人员没有导入') }]);
    const said = await outcomeOf(await opened());
    expect(said).toMatch(/0 条已生效，12 条在等待记入县记录，还有 18 条没有导入.*请等页面上方/s);
    expect(said).not.toContain('已导入');
  });

  it.each(['broken', 'closed'] as const)('whose answer is %s before its last line is not called finished', async (end) => {
    answerWith([{ done: 12, total: 30 }], end);
    expect(await outcomeOf(await opened())).toContain('导入可能没有完成：30 条里，确知已导入 12 条');
  });

  it('that a proxy gave up on may have changed something', async () => {
    vi.stubGlobal('fetch', async () => new Response('<h1>Gateway Timeout</h1>', { status: 504 }));
    expect(await outcomeOf(await opened())).toContain('导入可能没有完成');
  });

  it('that is not in the record yet is not called finished', async () => {
    answerWith([{ done: 30, total: 30, pending: 8, finished: true }]);
    expect(await outcomeOf(await opened())).toMatch(/还没有全部生效.*其中 8 条/s);
  });

  it('that a reload has cut off is named afterwards, and its answers are still there', async () => {
    answerWith([{ done: 12, total: 30 }], 'never');
    const list = await opened();
    list.setColumn('联络号', 'phone');
    await list.check();
    void list.apply();
    const reloaded = new OpenList(new Client(() => '', () => ''), 'people');
    expect([reloaded.interrupted, reloaded.answers.columns]).toEqual(['网格员.csv', { 联络号: 'phone' }]);
  });
});

describe('a preview', () => {
  it('that a further answer has outdated is withdrawn, so that the station does not work on it', async () => {
    const client = new Client(() => '', () => 'token');
    const form = vi.spyOn(client, 'form').mockReturnValue(new Promise(() => undefined));
    const list = new OpenList(client, 'people');
    void list.choose([fileOf('网格员.csv')]);
    await vi.waitFor(() => expect(form).toHaveBeenCalled());
    list.setColumn('联络号', 'phone');
    void list.check();
    expect(form.mock.calls.map(([, , , signal]) => signal?.aborted)).toEqual([true, false]);
  });

  it('needs new consent when it takes away something else', async () => {
    let confirm = 'a';
    const list = await opened(() => previewOf(confirm, { losing: 1 }));
    expect(list.ready).toBe(false);
    list.accept = true;
    await list.check();
    expect(list.ready).toBe(true);
    confirm = 'b';
    await list.check();
    expect(list.ready).toBe(false);
  });

  it('for earlier answers cannot be confirmed, and does not replace a newer one', async () => {
    const waiting: ((p: ListPreview) => void)[] = [];
    const list = await opened((choices) => (choices.for_all?.['roles'] ? new Promise((resolve) => waiting.push(resolve)) : previewOf('a')));
    list.setForAll('roles', 'officer');
    expect(list.ready).toBe(false);
    const slow = list.check();
    list.setForAll('roles', '');
    await list.check();
    waiting[0]?.(previewOf('officers'));
    await slow;
    expect([list.preview?.confirm, list.ready]).toEqual(['a', true]);
  });

  it('of the next list has no role for all from the finished one', async () => {
    answerWith([{ done: 30, total: 30, finished: true }]);
    const list = await opened();
    list.setForAll('roles', 'officer');
    await list.choose([fileOf('民警（改）.csv')]);
    expect([list.carriedFrom, list.answers.for_all]).toEqual(['网格员.csv', { roles: 'officer' }]);
    await list.apply();
    await list.choose([fileOf('志愿者.csv')]);
    expect([list.carriedFrom, list.answers.for_all]).toEqual(['', {}]);
  });

  it('shows losses before wrong rows, and changes before unchanged rows', () => {
    const row = (line: number, outcome: ListRow['outcome'], more = {}): ListRow => ({ line, outcome, name: '', ...more });
    const rows = [row(1, 'wrong'), row(2, 'changed', { losses: [text('去掉角色')] }), row(3, 'same'), row(4, 'added'), row(5, 'added')];
    expect(gravestFirst(rows).map((r) => r.line)).toEqual([2, 1, 4, 5, 3]);
  });
});

describe('a preview in Chinese', () => {
  afterEach(cleanup);
  const ask = (some: Partial<ListPreview>, askedWords: string[] = []): string => {
    const list = Object.assign(new OpenList({ form: vi.fn(), steps: vi.fn() }, 'people'), { askedWords });
    return render(ListQuestions, { list, preview: { ...previewOf('a'), ...some }, forAll: ['roles'] }).container.textContent;
  };

  it('leaves out the English of an export, and keeps the names of the office', () => {
    const headers = [{ header: '编号 id', column: 'id' }, { header: '姓名 name', column: 'name' }, { header: '联系方式 手机', column: 'phone' }];
    expect(ask({ headers })).toContain('编号、姓名、联系方式 手机');
    const rows = ['人员 People', '东村 old'].map((sheet): ListRow => ({ sheet, line: 2, outcome: 'same', name: '赵春梅' }));
    expect(render(ListRows, { rows, kind: 'people' }).container.textContent).toMatch(/人员 第 2 行.*东村 old 第 2 行/s);
  });

  it('promises neither a role for everybody nor to remember a choice between namesakes', () => {
    const questions = [{ column: 'station', word: '王庄', rows: 1, options: [] }];
    const said = ask({ questions, options: { roles: [{ id: 'volunteer', name: text('志愿者') }] } }, ['station 王庄']);
    expect(said).toContain('没写角色或职务的人都算作');
    expect(said).toContain('同名的地方，每次都要选');
  });
});
