import type { Page } from '@playwright/test';
import { wholeCluster } from './faults/cluster.ts';
import { interruptedStages, resume, type Stage, stageRuns, viewOf } from './faults/runs.ts';
import {
  clashes,
  eachStartedOnce,
  partialFiles,
  starts,
  strangers,
  writings,
} from './faults/side-effects.ts';
import { readyDraft } from './support/arrange.ts';
import { fault, hosts, onEveryHost, onHost, processesOf } from './support/hosts.ts';
import { openLog, RESTARTS, runEnds, runHeading, signIn, startRun } from './support/pages.ts';
import { until } from './support/poll.ts';
import type { Deck } from './support/server.ts';
import { deckGone, expect, test } from './support/test.ts';

test.use({ scenario: { ...readyDraft, package: 'large' } });

const last = hosts.at(-1) as string;
const stepOn = (stage: Stage, host: string) => stage.steps.find((step) => step.host === host);
const nodesOf = (role: string) => `-f -- '-mode [${role[0]}]${role.slice(1)}'`;
const suspended = (role: string) => onEveryHost(`pgrep -r T ${nodesOf(role)}; true`);
/** Checks whether a node of this role is running but suspended, so that it never becomes ready. */
const halted = (role: string) => async () => (await suspended(role)).some(Boolean);
/** Makes nodes of this role suspend themselves at startup. */
const halt = (role: string) => () => onEveryHost(`touch /run/simulator-halts-${role}`);
/** An unzip wrapper that suspends itself once, before unpacking. */
const haltingUnzip = `printf '%s\\n' '#!/bin/sh' 'case " $* " in *" -d "*) rm "$0"; kill -STOP $$ ;; esac' 'exec /usr/bin/unzip "$@"' > /usr/local/bin/unzip; chmod +x /usr/local/bin/unzip`;
const release = (role: string) =>
  onEveryHost(`rm /run/simulator-halts-${role}; pkill -CONT ${nodesOf(role)}; true`);
/** Counts how often a run found a process that it did not start. */
const meetings = async (page: Page, runId: string) =>
  (await (await page.request.get(`/api/downloadRunLog?runId=${runId}`)).text()).split('is already running as')
    .length - 1;
/** Continues the suspended processes once the resumed run has found one of them. */
const releaseWhenMet = (role: string) => async (page: Page, runId: string, metBefore: number) => {
  const met = async () => (await meetings(page, runId)) > metBefore;
  await until(`the run waits for a ${role} that it did not start`, met);
  await release(role);
};
const releaseWhenWaiting = (role: string) => async (page: Page, runId: string) => {
  await stageRuns(page, runId, 'nodes', ({ steps }) => steps.some((step) => step.progress !== undefined));
  await release(role);
};
const othersAreDone = ({ steps }: Stage) =>
  steps.some((step) => ['succeeded', 'skipped'].includes(step.status)) &&
  steps.some((step) => step.host === last && step.status === 'running');
/** Stalls a short stage by replacing a file that it reads with a pipe that never delivers data. */
const pipes: Record<string, string> = {
  licence: '/opt/dolphindb/server/dolphindb.lic',
  configure: '/opt/dolphindb/server/clusterDemo/config/controller.cfg',
};
const layPipe = (stage: string) => () =>
  onHost(last, `cd / && mv ${pipes[stage]} /root/aside && mkfifo ${pipes[stage]}`);
const takePipe = (stage: string) => () => onHost(last, `mv -f /root/aside ${pipes[stage]}`);

interface Cut {
  stage: string;
  /** Shut down gracefully, not killed. */
  politely?: true;
  /** Cancelled by a user; the server keeps running. */
  cancelled?: true;
  /** The page stays open during the outage and must reconnect by itself. */
  pageStays?: true;
  prepare?: () => Promise<unknown>;
  repair?: () => Promise<unknown>;
  moment: (stage: Stage) => boolean | Promise<boolean>;
  resumed?: (page: Page, runId: string, metBefore: number) => Promise<unknown>;
}

/** The points at which the server is killed mid-stage: while the package is sent to the hosts… */
const sent = (bytes: number) => (stage: Stage) => (stepOn(stage, last)?.progress?.done ?? 0) > bytes;
const download: Cut[] = [
  {
    stage: 'distribute',
    politely: true,
    prepare: () => fault(last, 'slow', '30mbit'),
    moment: sent(2e6),
  },
  { stage: 'distribute', moment: sent(5e6), repair: () => fault(last, 'fast') },
  {
    stage: 'unpack',
    pageStays: true,
    prepare: () => onHost(last, haltingUnzip),
    moment: async () => (await onHost(last, 'ps -C unzip -o state= || true')).includes('T'),
  },
];
/** …and while the cluster is set up and started. */
const start: Cut[] = [
  ...Object.keys(pipes).map((stage) => ({
    stage,
    prepare: layPipe(stage),
    repair: takePipe(stage),
    moment: othersAreDone,
  })),
  {
    stage: 'controllers',
    prepare: halt('controller'),
    cancelled: true,
    moment: async () => (await suspended('controller')).every(Boolean),
  },
  // The cancel has stopped the controllers, and their successors suspend themselves too.
  { stage: 'controllers', moment: halted('controller'), resumed: releaseWhenMet('controller') },
  {
    stage: 'agents',
    prepare: halt('agent'),
    moment: halted('agent'),
    resumed: releaseWhenMet('agent'),
  },
  {
    stage: 'nodes',
    prepare: halt('datanode'),
    moment: halted('datanode'),
    resumed: releaseWhenWaiting('datanode'),
  },
];

/** Commands left on the hosts by a dead server exit by themselves: sshd closes the sessions, and each command watches its session. */
const nothingRunsOnTheHosts = (except?: RegExp) =>
  until('the hosts are left with their own processes', async () => {
    const found = (await strangers()).filter((line) => !except?.test(line));
    if (found.length > 0) throw new Error(found.join('\n'));
    return true;
  });

/** Per host, reviews and probes share one SSH connection, and tunnels another. Both stay open. */
const SHARED_CONNECTIONS = 2;
const OPEN_CONNECTION = /^\S+ \d+ (sshd|sshd-session|sftp-server) /;

async function expectWholeAndOnce(deck: Deck): Promise<void> {
  const { leaders, online } = await wholeCluster();
  expect({ online, leaders: leaders.length }).toEqual({ online: 12, leaders: 1 });
  expect(await starts()).toEqual(eachStartedOnce());
  expect(await clashes()).toEqual([]);
  expect(await partialFiles()).toEqual([]);
  await nothingRunsOnTheHosts(OPEN_CONNECTION);
  expect(await deck.stop()).toBe(0);
  await nothingRunsOnTheHosts();
}

/** Files written before the server died are not written again. Only an unfinished unpack may be repeated. */
async function expectWrittenOnce(before: Map<string, string>, stage: string): Promise<void> {
  const after = await writings();
  for (const [file, stamp] of before) {
    if (stage === 'unpack' && /\/server\/dolphindb(\.lic)?$/.test(file)) continue;
    expect(after.get(file), file).toBe(stamp);
  }
}

interface NodeLocation {
  page: Page;
  deck: Deck;
  runId: string;
}

const lost = (page: Page) => page.getByText('The connection to Deck was lost', { exact: false });

/** Cancels the run mid-stage. Everything it was running on the hosts stops too, as do nodes with the default password. */
async function cancel({ page }: NodeLocation): Promise<void> {
  await page.getByRole('button', { name: 'Cancel run' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel run' }).click();
  await runEnds(page, 'cancelled');
  expect((await Promise.all(hosts.map((host) => processesOf(host)))).flat()).toEqual([]);
  await nothingRunsOnTheHosts(OPEN_CONNECTION);
  await until('only the shared connections are open', async () =>
    (await onEveryHost('ss -Htn state established sport = :22 | wc -l')).every(
      (count) => Number(count) <= SHARED_CONNECTIONS,
    ),
  );
}

/** Stops the server mid-stage. Its commands on the hosts stop too, and a graceful shutdown leaves no partial files. */
async function end({ page, deck }: NodeLocation, { politely, pageStays }: Cut): Promise<void> {
  if (politely) expect(await deck.stop()).toBe(0);
  else await deck.kill9();
  await nothingRunsOnTheHosts();
  if (politely) expect(await partialFiles()).toEqual([]);
  if (pageStays) await expect(lost(page)).toBeVisible();
}

/**
 * Interrupts a stage, by killing and restarting the server or by cancelling the run, then resumes the run. `next`
 * is prepared before the run can reach it. Returns what had been written before the resume.
 */
async function killIn(location: NodeLocation, cut: Cut, next?: Cut): Promise<Map<string, string>> {
  const { page, runId } = location;
  await stageRuns(page, runId, cut.stage, cut.moment);
  const metBefore = await meetings(page, runId);
  if (cut.cancelled) await cancel(location);
  else await end(location, cut);
  await cut.repair?.();
  await next?.prepare?.();
  const before = await writings();
  if (!cut.cancelled) await findsInterrupted(location, cut);

  await resume(page, runId);
  await cut.resumed?.(page, runId, metBefore);
  return before;
}

/** Restarts the server, which marks the run as interrupted. */
async function findsInterrupted({ page, deck, runId }: NodeLocation, cut: Cut): Promise<void> {
  await deck.restart();
  if (!cut.pageStays) await page.reload();
  await expect(runHeading(page)).toContainText('interrupted');
  const view = await viewOf(page, runId);
  expect(interruptedStages(view)).toEqual([cut.stage]);
  // A graceful shutdown records the interruption itself. After a kill, the next server process detects it.
  expect(view.error?.code).toBe(cut.politely ? undefined : 'RUN-INTERRUPTED');
  if (!cut.politely)
    await expect(page.getByText('Deck stopped while this run was in progress.')).toBeVisible();
}

/** Kills the server in each stage of a run in turn. Returns the run's id. */
async function killInEach(
  { page, deck }: Omit<NodeLocation, 'runId'>,
  begin: () => Promise<string>,
  cuts: Cut[],
): Promise<string> {
  await cuts[0]?.prepare?.();
  const location = { page, deck, runId: await begin() };
  let written = new Map<string, string>();
  for (const [at, cut] of cuts.entries()) {
    await test.step(cut.stage, async () => {
      const before = await killIn(location, cut, cuts[at + 1]);
      if (at > 0) await expectWrittenOnce(written, cuts[at - 1]?.stage as string);
      written = before;
    });
  }
  await runEnds(page);
  await expectWrittenOnce(written, cuts.at(-1)?.stage as string);
  expect(await partialFiles()).toEqual([]);
  return location.runId;
}

const packagesOnHosts = async () =>
  new Map([...(await writings())].filter(([file]) => file.endsWith('.zip')));

/** A page that was open while the server died and came back shows every line of the log once. */
async function expectEveryLineOnce(page: Page, runId: string): Promise<void> {
  await expect(lost(page)).toBeHidden();
  const answer = await page.request.get(`/api/listRunLog?runId=${runId}&limit=500`);
  const { items: lines }: { items: { seq: number; text: string; stepKey?: string; at: string }[] } =
    await answer.json();
  expect(lines.map((line) => line.seq)).toEqual(lines.map((_, at) => at + 1));
  const steps = new Map(
    (await viewOf(page, runId)).stages.flatMap((s) => s.steps.map((step) => [step.key, step])),
  );
  const expected = lines.map(
    ({ at, stepKey, text }) => `${at.slice(11, 19)} ${steps.get(stepKey ?? '')?.host ?? ''} ${text}`,
  );
  const log = await openLog(page);
  await expect.poll(() => log.locator('p').allTextContents()).toEqual(expected);
}

// Leftovers from a failed test would suspend the next test's nodes.
test.afterEach(async () => {
  await onEveryHost('rm -f /run/simulator-halts-* /usr/local/bin/unzip');
});

test('Deck finishes a deployment without repeating work after being stopped, killed or cancelled at each stage', async ({
  page,
  deck,
  arranged,
  allowConsole,
}) => {
  allowConsole(deckGone);
  await signIn(page);
  const clusterId = arranged.clusterId as string;
  const sending = await killInEach({ page, deck }, () => startRun(page, clusterId, 'download'), download);
  await expectEveryLineOnce(page, sending);
  const packages = await packagesOnHosts();
  expect(packages.size).toBe(hosts.length);
  // Any repeated start or write must be Deck's own.
  const without = [...RESTARTS, 'Run as a dedicated user'];
  await killInEach({ page, deck }, () => startRun(page, clusterId, 'start', without), start);
  expect(await packagesOnHosts()).toEqual(packages);
  await expectWholeAndOnce(deck);
});
