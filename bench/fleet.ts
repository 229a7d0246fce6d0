import { setTimeout as wait } from 'node:timers/promises';
import { countOf, during, mostFrequent, readLog } from './counter/log';
import { type Fleet, withFleets } from './fleet-start';
import {
  beside,
  DETAIL_LINES,
  median,
  PERCENTILE_ROUNDS,
  percentile95,
  SETTLE_SECONDS,
  seconds,
  verdict,
} from './measure';
import { cpuSeconds, rssMegabytes, stay } from './status-scale';
import { Tab } from './status-tab';

const SECONDS = Number(process.env.BENCH_SECONDS ?? 60);
const CLUSTERS = Number(process.env.BENCH_CLUSTERS ?? 100);
const DATABASE = process.env.DECK_TEST_DATABASE ?? 'sqlite';
const TABS = Math.min(10, CLUSTERS);
/** Enough kills to fill a minute. Over a few seconds, a single pause would decide the percentile. */
const KILLED = [4, 5, 6, 7].flatMap((node) => Array.from({ length: 10 }, (_, at) => `dn${at + 1}-${node}`));

const chart = (days: number): string =>
  `/api/readMetrics?clusterId=ID&alias=dn1-5&metrics=cpuUsage&from=${Date.now() - days * 86_400_000}`;
const PAGES = {
  Clusters: '/clusters',
  Overview: '/clusters/ID',
  Hosts: '/hosts',
  Alerts: '/alerts',
  Runs: '/runs',
  Audit: '/audit',
  'Audit, search without a hit': '/audit?text=nobody',
  'a week of one node': chart(7),
  '90 days of one node': chart(90),
};

/** Deck's figure, and then the baseline's if there is one. */
type Figures = number[];

function print(name: string, figures: Figures, digits = 0, more = ''): Figures {
  console.log(`  ${name.padEnd(40)}${beside(figures, digits)}${more}`);
  return figures;
}

function printTimes(name: string, times: number[][]): Figures {
  const p95 = times.map((own) => Number(percentile95(own)));
  return print(`${name}, ms (p95)`, p95, 0, `   median${beside(times.map(median))}`);
}

async function measureLoad(name: string, fleets: Fleet[]): Promise<{ cpu: Figures; statements: Figures }> {
  const before = fleets.map(({ pid }) => cpuSeconds(pid));
  const from = Date.now();
  await wait(SECONDS * 1000);
  const to = Date.now();
  const cpu = fleets.map(({ pid }, at) => ((cpuSeconds(pid) - Number(before[at])) / (to - from)) * 100_000);
  const logs = fleets.map(({ log }) => during(readLog(log), { from, to }));
  const perMinute = (kind: 'statements' | 'sessions' | 'calls'): Figures =>
    print(
      `${name}, ${kind} a minute`,
      logs.map((log) => (countOf(log, kind) / (to - from)) * 60_000),
    );
  print(`${name}, % CPU`, cpu, 1);
  const statements = DATABASE === 'postgresql' ? [] : perMinute('statements');
  perMinute('sessions');
  perMinute('calls');
  if (DETAIL_LINES > 0) console.log(mostFrequent(logs[0] ?? [], DETAIL_LINES).join('\n'));
  return { cpu, statements };
}

async function request({ url, cookie, clusterIds: [id = ''] }: Fleet, path: string): Promise<void> {
  const answer = await fetch(url + path.replace('ID', id), { headers: { cookie }, redirect: 'error' });
  await answer.arrayBuffer();
  if (!answer.ok) throw new Error(`${path} answered ${answer.status}.`);
}

/** Returns the slowest page's p95. Pages and Decks take turns, so that a burst of background work hits them alike. */
async function measurePages(fleets: Fleet[]): Promise<Figures> {
  const pages = Object.entries(PAGES).map(([name, path]) => ({
    name,
    path,
    times: fleets.map((): number[] => []),
  }));
  const turns = [...fleets.entries()];
  for (let round = 0; round <= PERCENTILE_ROUNDS; round++, turns.reverse())
    for (const { path, times } of pages)
      for (const [at, fleet] of turns) {
        const ms = 1000 * (await seconds(() => request(fleet, path)));
        // The first request loads the page's code.
        if (round > 0) times[at]?.push(ms);
      }
  const all = pages.map(({ name, times }) => printTimes(name, times));
  return print(
    'slowest page, ms (p95)',
    fleets.map((_, at) => Math.max(...all.map((p95) => Number(p95[at])))),
  );
}

async function openTabs(fleet: Fleet): Promise<Tab[]> {
  const tabs: Tab[] = [];
  for (const id of fleet.clusterIds.slice(0, TABS)) {
    const tab = new Tab(fleet, id);
    tabs.push(tab);
    await tab.shows('every node runs', ({ nodes }) => nodes.every(({ health }) => health === 'running'));
    await tab.show(tab.status?.nodes.slice(0, 40).map(({ alias }) => alias) ?? []);
  }
  return tabs;
}

/** Returns the milliseconds until each killed node was shown as stopped. */
async function timeDeaths(fleet: Fleet, tabs: Tab[]): Promise<number[]> {
  const die = async (tab: Tab, cluster: number): Promise<number[]> => {
    const times: number[] = [];
    for (const alias of KILLED) {
      await wait(Math.random() * 2000);
      fleet.kill(cluster, alias);
      const from = Date.now();
      times.push((await tab.shows(`${alias} is down`, () => tab.health(alias) === 'stopped')) - from);
    }
    return times;
  };
  return (await Promise.all(tabs.map(die))).flat();
}

async function measure(fleets: Fleet[]): Promise<void> {
  const columns = fleets.length > 1 ? ' (Deck, baseline, ratio)' : '';
  console.log(
    `\n${CLUSTERS} clusters of 100 nodes on ${DATABASE}, from ${SETTLE_SECONDS} s after the start, ${SECONDS} s each${columns}`,
  );
  await wait(SETTLE_SECONDS * 1000);
  const idle = await measureLoad('no page', fleets);
  const tabs = await Promise.all(fleets.map(openTabs));
  const watched = await measureLoad(`${TABS} open pages`, fleets);
  const slowest = await measurePages(fleets);
  const deaths = await Promise.all(fleets.map((fleet, at) => timeDeaths(fleet, tabs[at] ?? [])));
  const shown = printTimes('a dead node is shown', deaths);
  print(
    'memory at the end, MB',
    fleets.map(({ pid }) => rssMegabytes(pid)),
  );
  const peak = print(
    'peak memory, MB',
    fleets.map(({ pid }) => rssMegabytes(pid, 'VmHWM')),
  );
  for (const tab of tabs.flat()) tab.close();

  console.log(`\n${verdict('slowest page, ms', Number(slowest[0]), { atMost: 500 })}`);
  const targets: [name: string, figures: Figures, atMost: number][] = [
    ['idle statements', idle.statements, 0.2],
    ['CPU, no page', idle.cpu, 0.5],
    ['CPU, open pages', watched.cpu, 0.5],
    ['slowest page', slowest, 0.5],
    ['a dead node', shown, 1],
    ['peak memory', peak, 1],
  ];
  for (const [name, [own, baseline], atMost] of targets)
    if (baseline) console.log(verdict(`${name} : baseline`, Number(own) / baseline, { atMost }));
}

/** Clusters of 100 simulated nodes, with 90 days of metrics and a million audit entries. */
export function benchFleet(): Promise<void> {
  return withFleets(CLUSTERS, (fleets) => {
    const { url, clusterIds } = fleets[0] as Fleet;
    return process.env.BENCH_STAY || process.env.BENCH_RUN
      ? stay(url, clusterIds[0] as string)
      : measure(fleets);
  });
}
