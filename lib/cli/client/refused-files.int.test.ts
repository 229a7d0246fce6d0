// @needs hosts=0
import { writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { finding } from '@/lib/core/findings/make-finding';
import { ending, fixedClient } from '@/lib/testing/fixed-client';
import { dirForFile } from '@/lib/testing/temp-dir';
import type { Flags } from '../usage';
import { applyFile } from './apply/main';
import { preCheck } from './deploy/checks';
import { requireUnchanged } from './deploy/guards';
import { deploy } from './deploy/main';
import { readWanted } from './deploy/wanted';

type Answers = Record<string, object>;

const client = await fixedClient();
const dir = dirForFile('deck-file-');
const file = `${dir}/cluster.yaml`;
writeFileSync(`${dir}/secret`, 'Tr0ub4dor-3', { mode: 0o600 });
writeFileSync(file, 'name: demo\nstandalone: true\nhosts: [192.0.2.1]\nadminPassword: {file: secret}\n');

const text = { en: 'A step', zh: '步骤' };
const error = finding.error('V-NET-01', { en: 'The port is taken.', zh: '端口已被占用。' });
const difference = { field: 'installDir', wanted: '/a', actual: '/b' };
const compared = (more: object) => ({
  '/clusters/c1/compare': { differences: [], drift: [], unchecked: [], at: 0, ...more },
});
const cluster = (deployed: boolean, more: object = {}): Answers => ({
  '/token': { role: 'administrator' },
  '/hosts': { items: [{ id: 'h1', name: 'h1', address: '192.0.2.1', port: 22, clusters: [] }] },
  '/requests': { items: [] },
  '/clusters/c1/environment': { environment: null },
  '/clusters': { items: [{ id: 'c1', name: 'demo', deployed }] },
  '/clusters/c1/draft': {
    id: 'c1',
    name: 'demo',
    deployed,
    hostList: [{ id: 'h1' }],
    spec: { hosts: [], nodes: [] },
    ...more,
  },
  ...compared({}),
});
const status = (healthy: boolean) => ({
  '/clusters/c1/status': { at: 1, healthy, leader: null, running: 0, nodes: [], problems: [], reasons: [] },
});

describe('deck apply', () => {
  const SCHEDULE = '/clusters/c1/backup-schedule';
  const step = { operation: 'backup-schedule', title: text, input: {}, differences: [] };
  const removal = { changes: [{ ...step, removes: ['backups'] }] };

  interface Case {
    plan?: object;
    answers?: Answers;
    flags?: Flags;
    /** How often the step must be applied before the cluster no longer needs it. */
    needed?: number;
  }

  test.each<[string, Case, string, number]>([
    ['applies a step', {}, 'done', 1],
    ['applies no plan with an error', { plan: { findings: [error] } }, 'APPLY-BLOCKED 3', 0],
    ['lets no operator change a schedule', { plan: { role: 'operator' } }, 'APPLY-ROLE 3', 0],
    ['removes nothing unasked', { plan: removal }, 'APPLY-UNCONFIRMED 3', 0],
    ['removes what --remove names', { plan: removal, flags: { remove: ['backups'] } }, 'done', 1],
    [
      'applies no step if the review of a later one has an error',
      {
        plan: { changes: [step, { ...step, operation: 'config' }] },
        answers: {
          '/clusters/c1/operations/config/review': { title: text, blocked: true, findings: [error] },
        },
      },
      'APPLY-BLOCKED 3',
      0,
    ],
    [
      'changes no cluster that was edited outside Deck',
      { answers: compared({ drift: ['cluster.cfg'] }) },
      'CLUSTER-FILE-DIFFERS 3',
      0,
    ],
    ['does not repeat a step that had no effect', { needed: 2 }, 'APPLY-NO-EFFECT 1', 1],
    [
      'fails if the cluster still differs',
      { needed: 0, answers: compared({ differences: [difference] }) },
      'CLUSTER-FILE-DIFFERS 3',
      0,
    ],
    ['fails if the cluster is not running', { needed: 0, answers: status(false) }, 'DEPLOY-NOT-RUNNING 1', 0],
  ])('%s', async (_, { plan, answers, flags, needed = 1 }, expected, applied) => {
    const whole = { role: 'administrator', findings: [], changes: [step], ...plan };
    const changes = {
      toJSON: (): object => (context.posts(SCHEDULE) < needed ? whole : { ...whole, changes: [] }),
    };
    const context = client(
      { ...cluster(true), ...status(true), [SCHEDULE]: {}, '/clusters/c1/changes': changes, ...answers },
      flags,
    );
    // Once there is a plan, the command prints its problem and returns the exit code.
    const applying = applyFile(file, context).then((exitCode) => {
      const [, code] = /^deck: .*\((\S+)\)$/m.exec(context.stderr.join('\n')) ?? [];
      return exitCode === 0 || Promise.reject({ problem: { code }, exitCode });
    });
    expect(await ending(applying)).toBe(expected);
    expect(context.posts(SCHEDULE)).toBe(applied);
  });
});

describe('deck deploy', () => {
  const other = compared({ differences: [difference] });

  test.each<[string, Answers, string, string]>([
    ['goes on to look for a package', {}, 'CLUSTER-FILE-INVALID 2', 'no such package'],
    ['needs the operator role', { '/token': { role: 'viewer' } }, 'DEPLOY-ROLE 3', 'too low'],
    ['keeps the draft of another user', other, 'CLUSTER-FILE-DIFFERS 3', '--force'],
    [
      'does not join the deployment of another file',
      { ...cluster(false, { lastRun: { id: 'r1' } }), ...other, '/runs/r1': { id: 'r1', active: true } },
      'CLUSTER-FILE-DIFFERS 3',
      'The deployment is in progress.',
    ],
  ])('%s', async (_, answers, expected, cause) => {
    const deploying = deploy(file, client({ ...cluster(false), '/packages': { items: [] }, ...answers }));
    expect(await ending(deploying)).toBe(expected);
    expect(await deploying.catch(JSON.stringify)).toContain(cause);
  });

  test.each([
    ['starts a draft that is unchanged', {}, 'done'],
    ['starts no draft that has just been changed', other, 'CLUSTER-FILE-DIFFERS 3'],
  ])('%s', async (_, answers, expected) => {
    const context = client({ ...cluster(false), ...answers });
    expect(await ending(requireUnchanged(await readWanted(file, context), 'c1', context))).toBe(expected);
  });

  test.each([
    ['stops at an error on a host', [], 'DEPLOY-HOSTS-NOT-READY 3'],
    ['passes an error that --accept names', [error.rule], 'done'],
  ])('%s', async (_, accept, expected) => {
    const context = client({ '/clusters/c1/pre-check': { findings: [error] } }, { accept });
    expect(await ending(preCheck('c1', context))).toBe(expected);
  });
});
