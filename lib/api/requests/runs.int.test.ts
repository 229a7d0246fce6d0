// @needs hosts=0
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { startEngine } from '@/lib/runs/boot';
import { stopEngine } from '@/lib/runs/shutdown';
import { storeRunError } from '@/lib/testing/rows';
import { startRun } from '@/lib/testing/runs/engine';
import { ended, FakeWorld, fakeDeps, planOf } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { handleConsole } from '../console';

const session = vi.hoisted(() => ({ requireUser: vi.fn(), actorOf: vi.fn() }));
vi.mock('@/lib/identity/auth/session', () => session);
vi.mock('@/lib/core/i18n/locale', () => ({ getLocale: async () => 'en' }));

let runId: string;

withDatabase();
beforeAll(async () => {
  const world = new FakeWorld();
  world.register();
  world.behaviours.set('a', async (ctx) => {
    for (let n = 1; n <= 50; n++) ctx.log(`n${n}`);
  });
  await startEngine(fakeDeps);
  const plan = planOf({ steps: [{ key: 'a', host: '10.0.0.80' }] });
  runId = await startRun(plan);
  await ended(runId);
});
afterAll(() => stopEngine());
beforeEach(() => {
  session.requireUser.mockResolvedValue({
    id: 'u1',
    name: 'anna',
    role: 'operator',
    access: { deck: 'operator', clusters: {} },
  });
});

const get = (name: string, query: string, init?: RequestInit) =>
  handleConsole(new Request(`http://deck/api/${name}?${query}`, init), { params: Promise.resolve({ name }) });
const ofOneRun = ['followRun', 'listRunLog', 'downloadRunLog', 'getRun', 'downloadRunScript'];
const statuses = (names: string[]) =>
  Promise.all(names.map(async (name) => (await get(name, 'runId=nothing')).status));

test('every route returns 401 to a guest, even for a run that does not exist', async () => {
  session.requireUser.mockRejectedValue(new AppError('AUTH-REQUIRED', { en: 'Sign in.', zh: '请登录。' }));
  expect(await statuses(['listRuns', ...ofOneRun])).toEqual([401, 401, 401, 401, 401, 401]);
});

test('every route for a single run returns 404 if the run does not exist', async () => {
  expect(await statuses(ofOneRun)).toEqual([404, 404, 404, 404, 404]);
});

test('the routes return a run, the run list, the script and the log', async () => {
  expect(await (await get('getRun', `runId=${runId}`)).json()).toMatchObject({
    id: runId,
    status: 'succeeded',
    done: 1,
    total: 1,
  });
  expect(await (await get('listRuns', '')).json()).toMatchObject({
    items: [{ id: runId }],
  });
  expect((await get('listRunLog', `runId=${runId}&limit=none`)).status).toBe(400);
  expect(await (await get('downloadRunScript', `runId=${runId}`)).text()).toContain('touch /tmp/a');
  expect(await (await get('downloadRunLog', `runId=${runId}&stepKey=a`)).text()).toMatch(/n50\n$/);
  const page = await (await get('listRunLog', `runId=${runId}&stepKey=a&limit=10`)).json();
  expect([page.items.length, page.items[9].text]).toEqual([10, 'n10']);
});

async function firstLog(answer: Response, leave: AbortController) {
  const reader = (answer.body as ReadableStream<Uint8Array>).getReader();
  let text = '';
  while (!/event: log\n.*\n.*\n\n/.test(text)) text += new TextDecoder().decode((await reader.read()).value);
  leave.abort();
  while (!(await reader.read()).done);
  return JSON.parse(/event: log\nid: \d+\ndata: (.*)\n/.exec(text)?.[1] ?? '') as { text: string }[];
}

test('the event stream sets no-transform, resumes after the last line received, and closes on disconnect', async () => {
  for (const [query, headers, first] of [
    ['after=41', {}, 'n41'],
    ['after=3', { 'last-event-id': '46' }, 'n46'],
    ['tail=2', {}, 'n49'],
  ] as const) {
    const leave = new AbortController();
    const answer = await get('followRun', `runId=${runId}&${query}`, { headers, signal: leave.signal });
    expect(answer.headers.get('cache-control')).toContain('no-transform');
    expect((await firstLog(answer, leave))[0]?.text).toBe(first);
  }
});

test('an error that was stored without a remedy is returned with the default one', async () => {
  const error = { code: 'START-EXITED', text: { en: 'The node exited.', zh: '节点已退出。' } };
  await storeRunError(runId, error);
  const shown = { ...error, remedy: { en: expect.stringContaining('resume the run') } };
  expect(await (await get('getRun', `runId=${runId}`)).json()).toMatchObject({
    error: shown,
    stages: [{ steps: [{ error: shown }] }],
  });
});
