// Can every node write, reach the others and start again? A round repeats the whole check only if something has changed.
import 'server-only';
import { dequal } from 'dequal';
import { openSignedIn } from '@/lib/cluster/installations/sessions/login-session';
import { survey } from '@/lib/cluster/installations/sessions/survey';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { controllersOf } from '@/lib/cluster/records/layout';
import { hostsInMaintenance, keepsDown } from '@/lib/cluster/records/maintenance';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { monitoredCluster } from '@/lib/cluster/records/resolve-cluster';
import { type GroupContent, groupTexts, readGroup } from '@/lib/cluster/revisions/read-group';
import { readWorkloads } from '@/lib/cluster/workloads/read';
import { closeAfter } from '@/lib/core/async/closing';
import { asCannotTell } from '@/lib/core/errors/errors';
import type { CannotTell } from '@/lib/core/findings/cannot-tell';
import type { Finding } from '@/lib/core/findings/finding';
import { groupBy } from '@/lib/core/group-by';
import { sha256 } from '@/lib/core/hashes/sha256';
import { noteFault } from '@/lib/core/scheduler/faults';
import { singleton } from '@/lib/core/singleton';
import { namesOf } from '@/lib/core/topology/nodes';
import { observedState } from '@/lib/monitoring/last-known/observed';
import type { ProbeOutcome } from '@/lib/monitoring/probes/results';
import { statusOf } from '@/lib/monitoring/status/status';
import { unitsTurnedOff } from '@/lib/operations/services/boot-check';
import { skipHost } from '@/lib/safety/next-start/learn';
import { digestOf, type Outlook, outlooksOf } from '@/lib/safety/next-start/outlook';
import { withSources } from '@/lib/safety/next-start/outside-run';
import type { Sources } from '@/lib/safety/next-start/sources';
import { stoppedFindings } from '@/lib/safety/work-review/later-starts';
import { workFindings } from '@/lib/safety/work-review/review';
import { memoryOf } from '../memory';
import type { ProbeOptions } from './during-runs';
import { type Answers, askHosts, type HostWatch, type Question } from './host-round';
import { noteReadiness } from './node-readiness';
import { blockedFrom, blockedPaths, type PeerQuestion, peerGaps, peerProblems, peerQuestions } from './peers';
import { strayHolds } from './start-files';
import { hostProblems } from './start-problems';
import { WATCHES } from './watches';

/** Dates pass and jobs are scheduled without any change that a round sees. */
const MOST_ROUNDS = 10;
const CONNECT_MS = 3000;

/** A directory's time changes when a unit in it is enabled, disabled or masked. */
const UNITS = `cd /etc/systemd/system && stat -c '%n %z' -- . *.wants *.service *.service.d/* | cksum`;

interface Checked {
  outlooks: Outlook[];
  files: Question[];
  peers: PeerQuestion[];
  /** Checks of the whole cluster that could not finish. */
  unfinished: CannotTell[];
  digest?: string;
  rounds: number;
}

/** Deck cannot read a job's code, so a plugin that may be needed is only a warning. */
const PLUGINS: Record<string, 'error' | 'warning'> = {
  'WORK-PLUGIN-FILES': 'error',
  'WORK-PLUGIN': 'warning',
};

async function checkWhole(sources: Sources): Promise<Checked> {
  const { cluster } = sources;
  const former = statusOf(cluster.id)?.nodes.flatMap(({ alias, superseded }) => (superseded ? alias : []));
  const outlooks = (await outlooksOf(sources)).filter(({ node }) => !former?.includes(node.alias));
  const running = outlooks.flatMap(({ node, isRunning }) => (isRunning ? node : []));
  const unfinished: CannotTell[] = [];
  const note = (error: unknown): undefined => void unfinished.push(asCannotTell(error));
  const seen = [...new Set(outlooks.flatMap(({ parameters = [] }) => parameters))];
  const work = await workFindings(cluster, await readWorkloads(cluster.id, running), { seen }).catch(note);
  const stopped = outlooks.flatMap(({ node, isRunning, error }) => (isRunning || error ? [] : node.alias));
  const missing = await stoppedFindings(cluster, await observedState(cluster.id), stopped, { seen }).catch(
    note,
  );
  for (const found of [...(work ?? []), ...(missing ?? [])]) {
    const severity = PLUGINS[found.rule];
    if (severity)
      outlooks.find(({ node }) => node.alias === found.alias)?.hazards.push({ ...found, severity });
  }
  for (const found of (await unitsTurnedOff(cluster).catch(note)) ?? [])
    outlooks.find(({ node }) => node.alias === found.alias)?.hazards.push(found);
  const hostIds = new Set(outlooks.map(({ node }) => node.hostId));
  const files = [
    ...outlooks.map(({ node: { hostId }, command }) => ({ hostId, command })),
    ...[...hostIds].map((hostId) => ({ hostId, command: UNITS })),
  ];
  return { outlooks, files, peers: peerQuestions(running), unfinished, rounds: 0 };
}

function gapsOf(
  { cluster }: Sources,
  { outlooks, unfinished }: Checked,
  { errors }: Answers,
): ProbeOutcome['gaps'] {
  const noLogin = { en: 'Deck has no SSH login for this host.', zh: 'Deck 没有该主机的 SSH 凭据。' };
  const whys = new Map([
    ...cluster.installations.flatMap(({ address, watchedOnly }) =>
      watchedOnly ? [[address, noLogin] as const] : [],
    ),
    ...outlooks.flatMap(({ node, error = errors.get(node.hostId) }) =>
      error ? [[node.address, error.text] as const] : [],
    ),
  ]);
  // A host that does not respond already explains them.
  if (whys.size === 0) return unfinished.map(({ because }) => ({ subject: '', why: because }));
  return [...whys].map(([subject, why]) => ({ subject, why }));
}

/** Asks the leader that the status names, which saves a session with each controller. */
async function groupOf(cluster: Sources['cluster']): Promise<GroupContent['texts']> {
  const leader = controllersOf(cluster).find(({ alias }) => alias === statusOf(cluster.id)?.leader?.alias);
  if (!leader) return (await readGroup(cluster)).texts;
  const account = await consoleAccount(cluster.id, [leader]);
  return closeAfter(await openSignedIn(leader, account, CONNECT_MS), groupTexts);
}

async function readWatches(watches: HostWatch[], { outputs }: Answers): Promise<Finding[]> {
  const found: Finding[] = [];
  for (const watch of watches) {
    const output = outputs.get(watch);
    if (output === undefined) await watch.unanswered?.().catch(noteFault);
    else {
      await watch.read?.(output).catch(skipHost).catch(noteFault);
      found.push(...(watch.findings?.(output) ?? []));
    }
  }
  return found;
}

async function probe(sources: Sources, { full, inRun }: ProbeOptions): Promise<ProbeOutcome> {
  const { cluster, ctx } = sources;
  const beganAt = Date.now();
  const all = singleton('readiness', () => new Map<string, Checked>());
  // A backup disk may be unmounted during maintenance.
  const away = (await hostsInMaintenance(cluster.id)).filter(keepsDown).map(({ hostId }) => hostId);
  const watches = (await Promise.all(WATCHES.map((list) => list(cluster))))
    .flat()
    .filter(({ hostId }) => !away.includes(hostId));
  const group = cluster.spec.ha && (await groupOf(cluster).catch(skipHost));
  const states = statusOf(cluster.id)?.nodes.map(({ alias, health }) => `${alias} ${health}`);
  const ask = async ({ files, peers }: Checked): Promise<[Answers, digest: string]> => {
    const answers = await askHosts(ctx, [...files, ...peers, ...watches]);
    const seen = files.map((each) => digestOf(answers.outputs.get(each) ?? ''));
    return [answers, sha256(JSON.stringify([seen, group, states]))];
  };
  const last = full ? undefined : all.get(cluster.id);
  // Answers that follow a check may include a change that it missed, so the next round checks again.
  let checked = last ?? { ...(await checkWhole(sources)), rounds: MOST_ROUNDS };
  let [answers, digest] = await ask(checked);
  const mayWork =
    (last?.unfinished.length && answers.errors.size === 0) ||
    last?.outlooks.some(({ node, error }) => error && !answers.errors.has(node.hostId));
  if (last && (digest !== last.digest || mayWork || ++last.rounds >= MOST_ROUNDS)) {
    if (digest !== last.digest) recheckFiles(cluster.id);
    checked = await checkWhole(sources);
    // With the same questions, the answers from before the check also catch a change during it.
    if (dequal([checked.files, checked.peers], [last.files, last.peers]))
      checked = { ...checked, files: last.files, peers: last.peers };
    else {
      [answers, digest] = await ask(checked);
      checked.rounds = MOST_ROUNDS;
    }
  }
  all.set(cluster.id, { ...checked, digest });
  const found = [...(await readWatches(watches, answers)), ...(await strayHolds(cluster))];
  const outlooks = checked.outlooks.map((outlook) => ({
    ...outlook,
    hazards: [...outlook.hazards, ...found.filter(({ alias }) => alias === outlook.node.alias)],
  }));
  // A node may have stopped or started between the hosts' attempts.
  const blocked = blockedPaths(checked.peers, answers);
  const still = blocked.length > 0 ? blockedPaths(checked.peers, await askHosts(ctx, checked.peers)) : [];
  const closed = still.filter((path) => blocked.includes(path));
  const run = await inRun?.();
  const isChanging = ({ node }: Outlook): boolean => Boolean(run?.isAll || run?.nodes.includes(node.alias));
  const changing = outlooks.filter(isChanging).map(({ node }) => node);
  // What was seen of them in between must not last.
  if (changing.length > 0) all.delete(cluster.id);
  const outputs = outlooks.map((each, at) => {
    const question = checked.files[at];
    return question && !isChanging(each) ? answers.outputs.get(question) : undefined;
  });
  const lasting = closed.filter((path) =>
    changing.every(({ alias }) => blockedFrom([path], alias).length === 0),
  );
  if (!run?.isAll) noteReadiness(cluster.id, outlooks, outputs, beganAt, lasting);
  return {
    problems: [...hostProblems(outlooks.filter((each) => !isChanging(each))), ...peerProblems(lasting)],
    backups: found.filter(({ alias }) => !alias),
    gaps: [...gapsOf(sources, checked, answers), ...peerGaps(checked.peers, answers), ...runGaps(changing)],
  };
}

const runGaps = (changing: NodeArgs[]): ProbeOutcome['gaps'] =>
  [...groupBy(changing, ({ address }) => address)].map(([subject, nodes]) => ({
    subject,
    why: { en: `A run is working on ${namesOf(nodes)}.`, zh: `任务正在处理 ${namesOf(nodes, 'zh')}。` },
  }));

/** These checks read the same files, but have longer intervals. */
function recheckFiles(clusterId: string): void {
  const memory = memoryOf(clusterId);
  for (const name of ['configuration', 'services', 'containers'] as const) memory.outdated.add(name);
  memory.triedAt = 0;
}

export async function probeReadiness(clusterId: string, options: ProbeOptions): Promise<ProbeOutcome> {
  const cluster = await monitoredCluster(clusterId);
  return survey(() => withSources(cluster, (sources) => probe(sources, options)));
}
