// @needs hosts=0
import { readFileSync } from 'node:fs';
import { afterEach, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { hasRole, type RoleName, roles } from '@/lib/core/roles';
import { allActions } from '@/lib/registry/actions';
import { addToken, apiSurface, callApi, checksItself } from '@/lib/testing/access/api';
import { exemptSteps } from '@/lib/testing/access/exempt-steps';
import { probing } from '@/lib/testing/access/probe';
import { type Area, type ClusterFixture, loadAreas, type Rule } from '@/lib/testing/access/rules';
import { addUser, deniedAttempts, lockCluster, shareHost, storeTarget } from '@/lib/testing/access/scene';
import {
  type Answer,
  callRoute,
  loadSurface,
  render,
  type Surface,
  sources,
  stubClientComponents,
} from '@/lib/testing/access/surface';
import { withDatabase } from '@/lib/testing/runs/with-database';

// To add a page, action or route, list it in a file of lib/testing/access/areas.

const request = vi.hoisted(() => ({ headers: new Headers() }));
vi.mock('next/headers', () => ({
  headers: async () => request.headers,
  cookies: async () => ({ get: () => undefined }),
}));
vi.mock('@/lib/identity/auth/action', async (real) => {
  const { withProbe } = await import('@/lib/testing/access/probe');
  return { defineAction: withProbe((await real<{ defineAction: never }>()).defineAction) };
});
vi.mock('@/lib/identity/auth/route', async (real) => {
  const { withProbe } = await import('@/lib/testing/access/probe');
  return { defineRoute: withProbe((await real<{ defineRoute: never }>()).defineRoute) };
});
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
const api = apiSurface();
const limited = people.filter(({ deck }) => !deck);
const missing: ClusterFixture = { name: 'missing', clusterId: 'x', runId: 'x', alertId: 'x', hostId: 'x' };
let permitted: ClusterFixture;
let forbidden: ClusterFixture;
let surface: Surface;
let areas: Area[];
let listed: [name: string, rule: Rule][];

withDatabase();
beforeAll(async () => {
  stubClientComponents();
  [surface, areas] = [await loadSurface(), await loadAreas()];
  listed = areas.flatMap(({ rules }) =>
    Object.entries(rules).flatMap(([rule, names]) =>
      names.map((name): [string, Rule] => [name, rule as Rule]),
    ),
  );
  permitted = await storeTarget('equities', 1);
  forbidden = await storeTarget('derivatives', 2);
  await shareHost(permitted, forbidden);
  for (const target of [permitted, forbidden]) for (const area of areas) await area.arrange?.(target);
  for (const person of people) {
    const clusters = person.own ? { [permitted.clusterId]: person.own } : {};
    const { id, cookie } = await addUser({ username: person.name, role: person.deck ?? 'none', clusters });
    Object.assign(person, {
      cookie,
      token: await addToken(id, higher(person.deck, person.own) ?? 'viewer', null),
    });
    if (person.deck === 'administrator')
      for (const each of tokens) each.token = await addToken(id, each.own as RoleName, [permitted.clusterId]);
  }
});
afterEach(() => {
  probing.on = false;
});

async function ask(
  name: string,
  person: Person,
  target: ClusterFixture,
  apiRoute = api.get(name)?.[0],
): Promise<Answer> {
  request.headers = new Headers(person.cookie ? { cookie: person.cookie } : {});
  const { clusterId, runId, hostId } = target;
  const more = areas.find(({ inputs }) => inputs?.[name])?.inputs?.[name]?.(target);
  const input = { clusterId, runId, hostId, ...more };
  if (apiRoute) return callApi(apiRoute, person.token, input);
  const route = surface.routes.get(name);
  const action = surface.actions.get(name);
  if (action) {
    const result = await action(input);
    return { code: result.error?.code, text: JSON.stringify(result) };
  }
  if (route) {
    const answer = await callRoute(name, route, input);
    expect.soft(answer.headers.get('cache-control'), name).toContain('no-store');
    return answer;
  }
  const page = surface.pages.get(name) ?? surface.layouts.get(name);
  if (!page) throw new Error(`${name} does not exist`);
  return render(name, page, input);
}

const closed = () => listed.filter(([, rule]) => rule !== 'public');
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

test('every page, action and route has exactly one access rule', () => {
  const inline = sources.filter((file) => /\n.*'use server'/.test(readFileSync(file, 'utf8')));
  expect(inline, 'actions must be in files of their own').toEqual([]);
  const all = [...surface.routes.keys(), ...surface.actions.keys(), ...surface.pages.keys(), ...api.keys()];
  expect(all.length).toBeGreaterThan(150);
  expect(listed.map(([name]) => name).sort()).toEqual(all.sort());
});

test('every page, action and route admits only the roles in its rule, on a permitted and a forbidden cluster', async () => {
  probing.on = true;
  for (const [name, rule] of closed())
    for (const apiRoute of api.get(name) ?? [undefined])
      for (const person of [guest, ...people, ...(apiRoute ? tokens : [])])
        for (const target of person.own ? [permitted, forbidden] : [forbidden]) {
          const { code, text } = await ask(name, person, target, apiRoute);
          const expected = verdict(rule, person, target);
          const what = `${apiRoute?.id ?? name} as ${person.name} on ${target.name}`;
          if (Array.isArray(expected)) expect.soft(expected, what).toContain(code);
          else if (surface.pages.has(name) || (apiRoute && checksItself(apiRoute)))
            expect.soft(code, what).toBeUndefined();
          else expect.soft(text, what).toContain(`"actsAs":"${expected}"`);
        }
});

test('the maintenance of a hidden host can be neither seen nor changed', async () => {
  probing.on = false;
  const person = people.find(({ name }) => name === 'cluster-administrator') as Person;
  for (const name of [
    'reviewMaintenanceAction',
    'startMaintenanceAction',
    'API GET /hosts/{hostId}/maintenance',
  ])
    expect.soft((await ask(name, person, forbidden, api.get(name)?.[0])).code, name).toBe('NOT-FOUND');
});

const changing = () => closed().flatMap(([name]) => (/^(page|GET|API GET) /.test(name) ? [] : [name]));

test('a locked cluster blocks every action and route that is not listed as exempt', async () => {
  probing.on = true;
  onTestFinished(await lockCluster(permitted));
  const administrator = people.find(({ deck }) => deck === 'administrator') as Person;
  const found = new Set<string>();
  for (const name of changing())
    for (const apiRoute of api.get(name) ?? [undefined]) {
      const { code, text } = await ask(name, administrator, permitted, apiRoute);
      const exempt = apiRoute ? apiRoute.exempt : /"exempt":"(.+?)"/.exec(text)?.[1];
      found.add(`${name}: ${code === 'CHANGE-LOCKED' ? 'locked' : exempt}`);
    }
  const declared = areas.flatMap(({ changes = {} }) =>
    Object.entries(changes).flatMap(([why, names]) => names.map((name) => `${name}: ${why}`)),
  );
  expect([...found].sort()).toEqual(declared.sort());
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
  await ask('GET /api/clusters/[clusterId]/accounts', person, permitted);
  await ask('API GET /runs/{runId}', person, forbidden);
  await ask('beginOperationAction', person, permitted);
  await ask('POST /api/clusters/[clusterId]/shell', person, permitted);
  await ask('API POST /runs/{runId}/cancel', person, forbidden);
  expect(await denied()).toMatchObject([
    { action: 'access.denied', objectName: permitted.name, kind: 'start', code: 'AUTH-FORBIDDEN' },
    { objectName: permitted.name, code: 'AUTH-FORBIDDEN' },
    { objectName: forbidden.name, code: 'NOT-FOUND', request: `POST /api/v1/runs/${forbidden.runId}/cancel` },
  ]);
  for (let count = 0; count < 10; count++) await ask('beginOperationAction', person, permitted);
  await ask('createUserAction', person, forbidden);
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
  const reading = closed().flatMap(([name]) => (/^(page|GET|API GET) /.test(name) ? [name] : []));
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
      ...['alerts', 'audit/export', 'hosts', 'live', 'live/now', 'runs', 'search'].map(
        (at) => `GET /api/${at}`,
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
  expect((await ask('GET /api/connections', person, permitted)).text).toContain(
    `/clusters/${permitted.clusterId}/health#`,
  );
  expect((await ask('page /clusters/[clusterId]/health', person, permitted)).text).toContain(permitted.name);
  const { alerts } = JSON.parse((await ask('GET /api/live/now', person, permitted)).text);
  expect(alerts).toEqual({ open: 1, byCluster: { [permitted.clusterId]: 1 } });
});
