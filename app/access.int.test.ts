// @needs hosts=0
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { afterEach, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { hasRole, type RoleName, roles } from '@/lib/core/access/roles';
import { allActions } from '@/lib/registry/actions';
import { addToken } from '@/lib/testing/access/api';
import { allEntries } from '@/lib/testing/access/entries';
import { exemptSteps } from '@/lib/testing/access/exempt-steps';
import { inputs } from '@/lib/testing/access/inputs';
import { pageRules } from '@/lib/testing/access/pages';
import { probing } from '@/lib/testing/access/probe';
import { rowsOfCluster } from '@/lib/testing/access/rows';
import type { ClusterFixture, Rule } from '@/lib/testing/access/rules';
import { addUser, deniedAttempts, lockCluster, shareHost, storeTarget } from '@/lib/testing/access/scene';
import {
  type Answer,
  loadSurface,
  render,
  type Surface,
  sources,
  stubClientComponents,
} from '@/lib/testing/access/surface';
import { withDatabase } from '@/lib/testing/runs/with-database';

// Requests are tried by the rules that they declare. To add a page, list it in lib/testing/access/pages.ts.

const request = vi.hoisted(() => ({ headers: new Headers() }));
vi.mock('next/headers', () => ({
  headers: async () => request.headers,
  cookies: async () => ({ get: () => undefined }),
}));
vi.mock('@/lib/identity/tokens/authenticate', async (real) => {
  const { oncePerToken } = await import('@/lib/testing/access/probe');
  const all = await real<{ authenticate: never }>();
  return { ...all, authenticate: oncePerToken(all.authenticate) };
});
vi.mock('@/lib/platform/db/session-rows', async (real) => {
  const { oncePerToken } = await import('@/lib/testing/access/probe');
  return { sessionRows: oncePerToken((await real<{ sessionRows: never }>()).sessionRows) };
});

interface Person {
  name: string;
  deck?: RoleName;
  /** The role on the permitted cluster. */
  own?: RoleName;
  cookie?: string;
  token?: string;
}

const guest: Person = { name: 'guest' };
const people: Person[] = [
  ...roles.map((role) => ({ name: `deck-${role}`, deck: role })),
  ...roles.map((role) => ({ name: `cluster-${role}`, own: role })),
  { name: 'viewer-and-cluster-administrator', deck: 'viewer', own: 'administrator' },
  { name: 'no-cluster' },
];
/** Tokens of a Deck-wide administrator that are limited to the permitted cluster. */
const tokens: Person[] = roles.map((role) => ({ name: `token-${role}`, own: role }));
const entries = new Map(allEntries().map((entry) => [entry.name, entry]));
/** These look up their row first and check the role on its cluster afterwards, so a probe would skip the check. */
const checkedByHandler: Record<string, Rule> = { getHost: 'viewer on cluster' };
const limited = people.filter(({ deck }) => !deck);
const missing: ClusterFixture = { name: 'missing', clusterId: 'x', runId: 'x', alertId: 'x', hostId: 'x' };
let permitted: ClusterFixture;
let forbidden: ClusterFixture;
let surface: Surface;
const listed = Object.entries(pageRules).flatMap(([rule, names]) =>
  names.map((name): [string, Rule] => [name, rule as Rule]),
);

withDatabase();
beforeAll(async () => {
  stubClientComponents();
  surface = await loadSurface();
  permitted = await storeTarget('equities', 1);
  forbidden = await storeTarget('derivatives', 2);
  await shareHost(permitted, forbidden);
  for (const target of [permitted, forbidden]) for (const store of rowsOfCluster) await store(target);
  for (const person of people) {
    const clusters = person.own ? { [permitted.clusterId]: person.own } : {};
    const { id, cookie } = await addUser({ username: person.name, role: person.deck ?? 'none', clusters });
    Object.assign(person, {
      cookie,
      token: await addToken(id, higher(person.deck, person.own) ?? 'viewer', null, true),
    });
    if (person.deck === 'administrator')
      for (const each of tokens)
        each.token = await addToken(id, each.own as RoleName, [permitted.clusterId], true);
  }
});
afterEach(() => {
  probing.on = false;
});

async function ask(name: string, person: Person, target: ClusterFixture): Promise<Answer> {
  request.headers = new Headers(person.cookie ? { cookie: person.cookie } : {});
  const { clusterId, runId, hostId } = target;
  const entry = entries.get(name);
  const input = { clusterId, runId, hostId, ...inputs[entry?.id ?? name]?.(target) };
  if (entry) {
    const wasProbing = probing.on;
    if (checkedByHandler[entry.id]) probing.on = false;
    const answer = await entry.call(input, person.token);
    probing.on = wasProbing;
    if (answer.headers) expect.soft(answer.headers.get('cache-control'), name).toContain('no-store');
    return answer;
  }
  const page = surface.pages.get(name) ?? surface.layouts.get(name);
  if (!page) throw new Error(`${name} does not exist`);
  return render(name, page, input);
}

const closed = (): [string, Rule][] => [
  ...listed.filter(([, rule]) => rule !== 'public'),
  ...[...entries.values()].map(({ name, id, rule }): [string, Rule] => [name, checkedByHandler[id] ?? rule]),
];
const isRead = (name: string) => entries.get(name)?.request.method !== 'POST';
const higher = (...held: (RoleName | undefined)[]) => roles.findLast((role) => held.includes(role));

/** Returns the error codes with which a request may be rejected, or else the role that it runs with. */
function verdict(rule: Rule, person: Person, target: ClusterFixture): string[] | RoleName {
  if (person === guest) return ['AUTH-REQUIRED'];
  const [needed, scope] = rule.split(' on ') as [RoleName, string];
  const anywhere = higher(person.deck, person.own) ?? 'viewer';
  if (scope === 'any') return hasRole(anywhere, needed) ? (person.deck ?? 'viewer') : ['AUTH-FORBIDDEN'];
  const role = higher(person.deck, scope === 'cluster' && target === permitted ? person.own : undefined);
  if (role) return hasRole(role, needed) ? role : ['AUTH-FORBIDDEN'];
  return scope === 'cluster' && hasRole(anywhere, needed) ? ['NOT-FOUND'] : ['AUTH-FORBIDDEN', 'NOT-FOUND'];
}

test('every page has exactly one access rule, and every other way in is public or performs requests', () => {
  const inline = sources.filter((file) => /\n.*'use server'/.test(readFileSync(file, 'utf8')));
  expect(inline, 'actions must be in files of their own').toEqual([]);
  const actions = execFileSync('git', ['grep', '-lE', "^\\s*'use server'", 'lib', 'components'], {
    encoding: 'utf8',
  });
  expect(actions.trim()).toBe('lib/page-data/sign-in-actions.ts');
  const all = [...surface.routes.keys(), ...surface.actions.keys(), ...surface.pages.keys()];
  const own = all.filter((name) => !/ \/api\/(\[name\]|v1\/\[\[\.\.\.path\]\])$/.test(name));
  expect(listed.map(([name]) => name).sort()).toEqual(own.sort());
});

test('every page, action and route admits only the roles in its rule, on a permitted and a forbidden cluster', async () => {
  probing.on = true;
  for (const [name, rule] of closed())
    for (const person of [guest, ...people, ...(name.startsWith('API ') ? tokens : [])])
      for (const target of person.own ? [permitted, forbidden] : [forbidden]) {
        const { code, text } = await ask(name, person, target);
        const expected = verdict(rule, person, target);
        const what = `${name} as ${person.name} on ${target.name}`;
        if (Array.isArray(expected)) expect.soft(expected, what).toContain(code);
        else if (surface.pages.has(name) || checkedByHandler[entries.get(name)?.id ?? ''])
          expect.soft(code, what).toBeUndefined();
        else expect.soft(text, what).toContain(`"actsAs":"${expected}"`);
      }
});

test('a token without the right to run scripts is refused by exactly the routes that run them', async () => {
  const { id } = await addUser({ username: 'no-scripts', role: 'administrator' });
  const person = { name: 'no-scripts', token: await addToken(id, 'administrator', null) };
  probing.on = true;
  for (const { name, request } of entries.values()) {
    if (!name.startsWith('API ')) continue;
    const { code } = await ask(name, person, permitted);
    expect.soft(code === 'ACCESS-TOKEN-LIMIT', name).toBe(request.runsScripts === true);
  }
});

test('the maintenance of a hidden host can be neither seen nor changed', async () => {
  probing.on = false;
  const person = people.find(({ name }) => name === 'cluster-administrator') as Person;
  for (const name of [
    'route reviewHostMaintenance',
    'route changeHostMaintenance',
    'API GET /hosts/{hostId}/maintenance',
  ])
    expect.soft((await ask(name, person, forbidden)).code, name).toBe('NOT-FOUND');
});

test('a locked cluster blocks every action and route that is not exempt', async () => {
  probing.on = true;
  onTestFinished(await lockCluster(permitted));
  const administrator = people.find(({ deck }) => deck === 'administrator') as Person;
  for (const { name, request } of entries.values()) {
    const { code } = await ask(name, administrator, permitted);
    expect.soft(code === 'CHANGE-LOCKED', name).toBe(request.method === 'POST' && !request.exempt);
  }
});

test('every step of a run is disruptive unless it is listed as exempt', () => {
  const named = (impact: string) => allActions.flatMap((each) => (each.impact === impact ? each.name : []));
  expect({ routine: named('routine').sort(), change: named('change').sort() }).toEqual(exemptSteps);
});

test('denied changes are audited with their cluster, up to a limit, and denied reads are not', async () => {
  const clusters = { [permitted.clusterId]: 'viewer' as const };
  const { id, cookie } = await addUser({ username: 'curious', role: 'none', clusters });
  const person = { name: 'curious', cookie, token: await addToken(id, 'viewer', null) };
  const denied = () => deniedAttempts(id);
  await ask('route getAccounts', person, permitted);
  await ask('API GET /runs/{runId}', person, forbidden);
  await ask('route startOperation', person, permitted);
  await ask('route runScript', person, permitted);
  await ask('API POST /runs/{runId}/cancel', person, forbidden);
  expect(await denied()).toMatchObject([
    { action: 'access.denied', objectName: permitted.name, kind: 'start', code: 'AUTH-FORBIDDEN' },
    { objectName: permitted.name, code: 'AUTH-FORBIDDEN' },
    { objectName: forbidden.name, code: 'NOT-FOUND', request: `POST /api/v1/runs/${forbidden.runId}/cancel` },
  ]);
  for (let count = 0; count < 10; count++) await ask('route startOperation', person, permitted);
  await ask('route createUser', person, forbidden);
  expect((await denied()).slice(3).map((entry) => 'skipped' in entry && entry.skipped)).toEqual([
    false,
    false,
    8,
  ]);
});

test('a forbidden cluster is indistinguishable from one that does not exist', async () => {
  probing.on = true;
  for (const [name] of closed().filter(([, rule]) => rule.endsWith('cluster')))
    for (const person of limited.filter(({ own }) => own === 'administrator' || own === 'viewer')) {
      const one = await ask(name, person, forbidden);
      const other = await ask(name, person, missing);
      expect.soft([one.code, one.text], `${name} as ${person.name}`).toEqual([other.code, other.text]);
    }
});

/** Returns the names of the pages, layouts and read routes whose real response mentions the forbidden cluster. */
async function showingForbidden(person: Person): Promise<string[]> {
  const reading = closed().flatMap(([name]) => (isRead(name) ? [name] : []));
  const { name, clusterId, runId, alertId, hostId } = forbidden;
  const traces = [name, clusterId, runId, alertId, hostId, '127.0.2.'];
  const showing = new Set<string>();
  for (const each of [...reading, ...surface.layouts.keys()])
    for (const target of person.deck ? [permitted] : [permitted, forbidden]) {
      const { text } = await ask(each, person, target);
      // A layout may repeat the id from its own URL in its tab links.
      const shown = surface.layouts.has(each) ? text.replaceAll(`/clusters/${target.clusterId}/`, '') : text;
      if (traces.some((trace) => shown.includes(trace))) showing.add(each);
    }
  return [...showing];
}

test('no page, list, export or stream shows anything of a forbidden cluster', async () => {
  for (const person of [...limited.filter(({ own }) => own !== 'operator'), ...tokens.slice(-1)])
    expect.soft(await showingForbidden(person), person.name).toEqual([]);
  // The same search finds the cluster for a user who is allowed to see it.
  expect(await showingForbidden(people[0] as Person)).toEqual(
    expect.arrayContaining([
      ...['/clusters', '/hosts', '/runs', '/alerts', '/alerts/history', '/alerts/rules'].map(
        (at) => `page ${at}`,
      ),
      ...['/audit', '/packages'].map((at) => `page ${at}`),
      ...['listOpenIncidents', 'exportAudit', 'listHosts', 'live', 'liveNow', 'listRuns', 'search'].map(
        (name) => `route ${name}`,
      ),
      ...['alerts', 'audit', 'clusters', 'hosts', 'licences', 'runs'].map((at) => `API GET /${at}`),
      'layout /',
    ]),
  );
});

test('a user with one cluster still sees that cluster everywhere', async () => {
  const person = limited[0] as Person;
  for (const at of ['/clusters', '/hosts', '/runs', '/alerts', '/audit', '/packages'])
    expect.soft((await ask(`page ${at}`, person, permitted)).text, at).toContain(permitted.name);
  expect((await ask('route listConnectionProblems', person, permitted)).text).toContain(
    `/clusters/${permitted.clusterId}/health#`,
  );
  expect((await ask('page /clusters/[clusterId]/health', person, permitted)).text).toContain(permitted.name);
  const { alerts } = JSON.parse((await ask('route liveNow', person, permitted)).text);
  expect(alerts).toEqual({ open: 1, byCluster: { [permitted.clusterId]: 1 } });
});
