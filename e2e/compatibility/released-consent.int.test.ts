// @needs hosts=0 unzip
// The data directory of dc67751, which README.md describes. Each test has its own copy.

import { readFileSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { approveRequest } from '@/lib/change-control/decide';
import { getRequest } from '@/lib/change-control/queries';
import { processRequests } from '@/lib/change-control/scheduler';
import { resumeOperation, reviewOperation } from '@/lib/change-control/start';
import * as fresh from '@/lib/cluster/observe/fresh';
import { recordedState } from '@/lib/cluster/observe/recorded';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { lastApplied } from '@/lib/cluster/revisions/store';
import * as rollout from '@/lib/cluster/rollout/gather-facts';
import * as partitions from '@/lib/cluster/time-partitions/read';
import * as unseen from '@/lib/operations/replicas/health/unseen-nodes';
import * as strayHolds from '@/lib/operations/start-stop/stray-holds';
import { dropPartitions } from '@/lib/partitions/drop/operation';
import * as replication from '@/lib/partitions/loss/replication';
import { db } from '@/lib/platform/db/client';
import * as preflight from '@/lib/runs/preflight';
import { getRunView } from '@/lib/runs/queries';
import * as rules from '@/lib/runs/rules';
import { configFindings } from '@/lib/safety/next-start/config-findings';
import * as workReview from '@/lib/safety/work-review/review';
import { pinReasons } from '@/lib/table-backups/restore-points/pins';
import { outcome } from '@/lib/testing/outcome';
import { userNamed } from '@/lib/testing/released-access';
import { dirForFile } from '@/lib/testing/temp-dir';
import {
  blockFixtureHosts,
  expectEveryStepToLoad,
  expectNoRowLost,
  releaseOpener,
  storedText,
} from './open-release.ts';

const COMMIT = 'dc67751';
const LAB = 'cmyoiwq8i0005k57djy1ugkeq';
const ROLLING_RESTART = 'cmyoj0wl0000mk57d05f0ykdr';
const PAUSED_DROP = 'cmyoiyxbv000ik57dtz6tfx6n';
const POINT = '20270109T143349Z-e75ecd77';

/** Returns a time on the day when the fixture was written. Deck was stopped at 14:37. */
const at = (time: string): number => Date.parse(`2027-01-09T${time}Z`);

const root = dirForFile('deck-released-');
const openRelease = releaseOpener();
blockFixtureHosts();

let dir: string;
let copies = 0;

/** Makes the reviews see every node in service, except these. */
function seeDown(...down: string[]): void {
  vi.spyOn(fresh, 'freshState').mockImplementation(async ({ id }) => {
    const state = await recordedState(id);
    return {
      ...state,
      hosts: state.hosts.map((host) => ({ ...host, access: 'reachable', seenByPeers: 'yes' })),
      nodes: state.nodes.map((node) =>
        down.includes(node.alias)
          ? { ...node, condition: 'down', inContact: 'no' }
          : { ...node, condition: 'running', inContact: 'yes' },
      ),
    };
  });
  vi.spyOn(rollout, 'operateFacts').mockImplementation(async () => ({
    leader: 'controller2',
    controllersUp: ['controller1', 'controller2', 'controller3'],
    online: (await resolveCluster(LAB)).spec.nodes.flatMap(({ alias }) =>
      down.includes(alias) ? [] : alias,
    ),
    lone: { count: 4, examples: [] },
  }));
}

/** Makes the reviews see `dfs://market` as it was at the requests, or with 500 more rows in an old partition. */
function seeMarket(when: 'reviewed' | 'backFilled'): void {
  const facts = JSON.parse(readFileSync(path.join(dir, 'drop-facts.json'), 'utf8'))[when];
  vi.spyOn(dropPartitions, 'gatherFacts').mockImplementation(async (_, { before }) => facts[before]);
  vi.spyOn(partitions, 'datedDatabase').mockResolvedValue(facts['2026-01-01'].found.db);
}

/** Makes the check before a start find this line at the end of an agent's config file. */
async function seeHandEdit(alias: string, line: string): Promise<void> {
  const cluster = await resolveCluster(LAB);
  const node = cluster.spec.nodes.find((each) => each.alias === alias);
  const file = (await lastApplied(LAB)).documents.find(({ key }) => key === `agent.cfg:${alias}`);
  const config = [{ key: file?.key, path: 'agent.cfg', from: 'host', text: `${file?.text}${line}\n` }];
  const sources = {
    cluster,
    once: (_: string, read: () => unknown) => read(),
    scan: async () => ({ changed: new Map() }),
  };
  const start = { node: { ...node, address: node?.host }, config, record: {} };
  const found = await configFindings(sources as never, start as never, { isSettled: false });
  expect(rulesOf(found)).toEqual(['START-CONFIG']);
  vi.spyOn(preflight, 'reviewResume').mockImplementation(({ runId }) => rules.openFindings(runId, found));
}

const rulesOf = (findings: { rule: string }[]): string[] => findings.map(({ rule }) => rule);

/** Returns the rules that the review of a resume lists, without the note on approval. */
async function askedToResume(runId: string): Promise<string[]> {
  const { findings } = await reviewOperation({ kind: 'resume', input: { runId } }, await userNamed('lead'));
  return rulesOf(findings).filter((rule) => rule !== 'CHANGE-APPROVAL-NEEDED');
}

const resume = async (runId: string) => resumeOperation({ runId }, await userNamed('lead'));

const request = async (note: string) =>
  getRequest(await db().changeRequest.findFirstOrThrow({ where: { note } }), 'viewer');

async function approve(note: string) {
  const { id, clusterId } = await request(note);
  return approveRequest({ id, clusterId }, await userNamed('ada'));
}

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: at('14:40'), shouldAdvanceTime: true });
  dir = path.join(root, `${COMMIT}-${copies++}`);
  await openRelease(COMMIT, dir);
  vi.spyOn(preflight, 'preflightPlan').mockResolvedValue([]);
  vi.spyOn(preflight, 'reviewResume').mockRestore();
  vi.spyOn(rules, 'ruleFindings').mockResolvedValue([]);
  vi.spyOn(workReview, 'reviewWork').mockResolvedValue([]);
  vi.spyOn(strayHolds, 'findHolds').mockResolvedValue(undefined);
  vi.spyOn(unseen, 'requireAllDataNodes').mockResolvedValue(undefined);
  vi.spyOn(replication, 'replicationOf').mockResolvedValue({ role: 'none' });
  seeDown();
  seeMarket('reviewed');
});

test('keeps every row, step and pin, and stores no secret in plain text', async () => {
  await expectNoRowLost(COMMIT, dir);
  await expectEveryStepToLoad();
  expect((await pinReasons([POINT])).get(`${LAB} ${POINT}`)?.en).toContain('Year-end audit');
  expect(/Scene-pass-1|PRIVATE KEY/.test(await storedText(dir))).toBe(false);
});

describe('the requests', () => {
  test('show the findings that their requester saw', async () => {
    const shown = async (note: string) => {
      const { state, review } = await request(note);
      return [state, ...rulesOf(review.findings)];
    };
    const loss = ['LOSS-NOT-BACKED-UP', 'LOSS-TABLES'];
    const downtime = ['OPERATE-LAST-REPLICA', 'OPERATE-AWAY'];
    expect(await shown('CHG-101')).toEqual(['pending', ...downtime, 'V-FIL-09', 'V-VAL-01']);
    expect(await shown('CHG-102')).toEqual(expect.arrayContaining(['started', 'START-CONFIG']));
    expect(await shown('CHG-103')).toEqual(['pending', 'DROP-PARTITIONS', 'DROP-ALL-ROWS', ...loss]);
    expect(await shown('CHG-104')).toEqual(['scheduled', 'DROP-PARTITIONS', ...loss]);
    expect(await shown('CHG-105')).toEqual(['started', 'OPERATE-OUTAGE']);
  });

  test('start the restart whose downtime was accepted hazard by hazard', async () => {
    expect(await approve('CHG-101')).toMatchObject({ state: 'started' });
  });

  test('start the drop that was accepted with bare codes', async () => {
    expect(await approve('CHG-103')).toMatchObject({ state: 'started' });
  });

  test('start the approved drop when it is due', async () => {
    await processRequests();
    expect(await request('CHG-104')).toMatchObject({ state: 'scheduled' });
    vi.setSystemTime(at('20:00'));
    await processRequests();
    const { state, error } = await request('CHG-104');
    expect(state, error?.code).toBe('started');
  });

  test('drop no rows that were written after their review', async () => {
    seeMarket('backFilled');
    expect(await outcome(approve('CHG-103'))).toBe('CHANGE-PLAN-CHANGED');
    vi.setSystemTime(at('20:00'));
    await processRequests();
    for (const note of ['CHG-103', 'CHG-104'])
      expect(await request(note)).toMatchObject({ state: 'void', runId: null });
  });
});

describe('the paused rolling restart', () => {
  test('resumes under its approval, with the outage and the hand edit that it accepted', async () => {
    seeDown('datanode3');
    await seeHandEdit('agent3', 'workerNum=many');
    expect(await askedToResume(ROLLING_RESTART)).toEqual([]);
    expect(await resume(ROLLING_RESTART)).toEqual({ state: 'started', runId: ROLLING_RESTART });
    expect(await getRunView(ROLLING_RESTART)).toMatchObject({ status: 'queued', done: 5, total: 50 });
  });

  test.each([
    ['another data node', ['datanode2']],
    ['one more data node', ['datanode2', 'datanode3']],
  ])('asks again if %s is down', async (_, down) => {
    seeDown(...down);
    expect(await askedToResume(ROLLING_RESTART)).toEqual(['OPERATE-OUTAGE']);
    expect(await outcome(resume(ROLLING_RESTART))).toBe('OPERATE-OUTAGE');
  });

  test.each([
    ['the same fault on another node', 'agent2', 'workerNum=many'],
    ['one more fault on the same node', 'agent3', 'workerNum=many\ndefaultJobParallelism=0'],
  ])('asks again for %s', async (_, alias, line) => {
    await seeHandEdit(alias, line);
    expect(await askedToResume(ROLLING_RESTART)).toEqual(['START-CONFIG']);
    expect(await outcome(resume(ROLLING_RESTART))).toBe('START-CONFIG');
  });
});

describe('the paused drop', () => {
  test('resumes without a new question', async () => {
    expect(await askedToResume(PAUSED_DROP)).toEqual([]);
    expect(await resume(PAUSED_DROP)).toEqual({ state: 'started', runId: PAUSED_DROP });
  });

  test('asks about a hazard that it had not accepted', async () => {
    vi.mocked(replication.replicationOf).mockResolvedValue({ role: 'master', isReplicated: true });
    expect(await askedToResume(PAUSED_DROP)).toEqual(['LOSS-REPLICATED']);
    expect(await outcome(resume(PAUSED_DROP))).toBe('LOSS-REPLICATED');
  });
});
