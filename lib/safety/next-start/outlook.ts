// The check of the next start outside a run, and a cheap command that tells when it must be repeated.
import 'server-only';
import pMap from 'p-map';
import { installationMissing, missingCommand } from '@/lib/cluster/installations/missing';
import { fileOf, pathsOf } from '@/lib/cluster/installations/paths';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { directoriesOf, filesIn, holdsChunks, isNeededToCommit } from '@/lib/cluster/storage/directories';
import { shell } from '@/lib/core/commands/quote';
import { type AppError, isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { configFileOf } from '@/lib/core/topology/roles';
import { db } from '@/lib/platform/db/client';
import { containerFindings } from './containers/review';
import { directoryAt } from './former-paths';
import { queueGuardLists } from './guard-list-job';
import { type NextStart, nextStart } from './next-start';
import { lostVolumes } from './recognise';
import { hazardsOf, NODES_AT_ONCE } from './review';
import type { Scene } from './scene';
import type { Sources } from './sources';
import { parseStartFiles, type StartFiles } from './start-files';

export interface Outlook {
  node: NodeArgs;
  isRunning: boolean;
  /** Why it would not come back with its data. */
  hazards: Finding[];
  /** The directories that it cannot write to. */
  unwritable: StartFiles['faults'];
  /** They include a volume, a redo log or metadata. */
  cannotStore?: boolean;
  /** It runs without chunks that it had. */
  lacksChunks?: boolean;
  /** The names of the parameters that its files set. */
  parameters?: string[];
  /** While `digestOf` its output stays the same, so does the rest. */
  command: string;
  error?: AppError;
}

function watchCommand({ node, tests, record, next }: NextStart, pid: number | undefined): string {
  const { programs, work } = pathsOf(node);
  const files = [configFileOf(node), 'cluster.nodes', 'cluster.cfg'].map((name) => fileOf(node, name));
  const essential = record.directories.filter((dir) => dir.essential);
  const metadata = essential
    .filter((dir) => !holdsChunks(dir))
    .flatMap((dir) => dir.contents?.files.map(([name]) => `${filesIn(dir)}/${name}`) ?? []);
  const own = node.project
    ? shell`${node.project}/.env ${node.project}/*.y*ml`
    : shell`${work}/*.sh ${programs}/*.dos ${programs}/plugins/* ${programs}/modules`;
  return [
    tests,
    `${shell`stat -L -c '%n %i %z' -- ${[...files, next.starter ?? []].flat()}`} ${own}`,
    shell`stat -L -c '%n %d %i' -- ${[...record.directories, ...(record.formerPaths ?? []).map(directoryAt)].map(filesIn)}`,
    shell`for f in ${metadata.sort()}; do [ -s "$f" ] || echo "$f"; done`,
    shell`for d in ${essential.filter(holdsChunks).map(filesIn)}; do find -L "$d" -type f -printf 'FILLED\\n' -quit; done`,
    shell`[ -d /proc/${pid ?? 0} ] || echo STOPPED`,
  ].join('\n');
}

/** Leaves out the free space, which changes all the time, and keeps whether there is any. Pure. */
export function digestOf(output: string): string {
  const rows = output.split('\n').map((line) => line.split('\t'));
  return JSON.stringify([parseStartFiles(rows).faults, rows.filter(([tag]) => tag !== 'SPACE')]);
}

async function outlookOf(scene: Scene, node: NodeArgs): Promise<Outlook> {
  if (await scene.sources.isUninstalled(node))
    return {
      node,
      isRunning: false,
      hazards: [installationMissing(node)],
      unwritable: [],
      command: missingCommand(node),
    };
  const subject = { node, purpose: 'watch' as const, changes: [] };
  const start = await nextStart(scene.sources, subject);
  const process = await scene.sources.processOf(node);
  // What is closed only to the user of the next start is a hazard, and no failure yet.
  const closed = process && start.otherUser ? 'failing' : 'unwritable';
  const unwritable = start.faults.filter(({ fault }) => fault === closed || fault === 'full');
  const faults = start.faults.filter(
    (each) => !unwritable.includes(each) || (start.otherUser && each.fault === 'unwritable'),
  );
  const directories = [...start.record.directories, ...directoriesOf(node, start.settings).flat()];
  const found = [
    ...(await containerFindings(scene, subject)),
    ...(await hazardsOf(scene, { ...start, faults })),
  ];
  return {
    node,
    isRunning: process !== undefined,
    hazards: found.filter(({ severity }) => severity === 'error'),
    unwritable,
    cannotStore: unwritable.some((fault) => isNeededToCommit(fault.subject, directories)),
    lacksChunks:
      process !== undefined &&
      lostVolumes(start.losses.flatMap(({ known, isUnproven }) => (isUnproven ? [] : known))).length > 0,
    parameters: Object.keys(start.settings),
    command: watchCommand(start, process?.pid),
  };
}

/** Checks every node's next start, and learns where the running ones keep their data. */
export async function outlooksOf(sources: Sources): Promise<Outlook[]> {
  const { id, installations } = sources.cluster;
  const row = await db().cluster.findUnique({
    where: { id },
    select: { package: { select: { version: true } } },
  });
  const scene: Scene = {
    plan: { version: 1, kind: 'restart', title: sources.ctx.step.title, stages: [] },
    sources,
    nodes: installations.filter(({ watchedOnly }) => !watchedOnly).flatMap(nodesIn),
    version: row?.package?.version,
    isDeployed: true,
    isSettled: true,
  };
  const check = (node: NodeArgs): Promise<Outlook> =>
    outlookOf(scene, node).catch((error: unknown) => {
      if (!isAppError(error)) throw error;
      return { node, isRunning: false, hazards: [], unwritable: [], command: '', error };
    });
  const outlooks = await pMap(scene.nodes, check, { concurrency: NODES_AT_ONCE });
  queueGuardLists(id);
  return outlooks;
}
