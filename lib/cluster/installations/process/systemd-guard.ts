// The files that guard a unit's start. They are not part of the unit file, which stored approvals hash.
import { posix } from 'node:path';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { DataRecord } from '@/lib/cluster/records/node-data';
import { shell } from '@/lib/core/commands/quote';
import { sha256 } from '@/lib/core/hashes/sha256';
import { isWorker } from '@/lib/core/topology/nodes';
import { isWithin } from '../sessions/identity';
import { FIRST_VERSION, type GuardInputs, guardScript } from './guard-script';
import { exemptionOf, NEEDRESTART } from './needrestart';
import { shutdownPaths } from './systemd-shutdown';
import { unitName, unitPath } from './systemd-unit';

const LONGEST_UNIT_NAME = 255;

export interface GuardFile {
  path: string;
  content: string;
}

export function guardPaths(
  node: NodeArgs,
  unit = unitName(node),
): GuardInputs & Record<'dropIn' | 'script' | 'disks', string> {
  const dir = `${unitPath(unit)}.d`;
  return {
    dropIn: `${dir}/deck-guard.conf`,
    script: `${dir}/deck-guard.sh`,
    disks: `${dir}/deck-disks.conf`,
    list: `${dir}/deck-data.list`,
    noted: `${dir}/deck-data.noted`,
    override: `/run/${unit}.start-anyway`,
  };
}

/** Returns the files that do not depend on where the data is, in the order in which to write them. */
export function guardFiles(node: NodeArgs, unit = unitName(node)): GuardFile[] {
  const paths = guardPaths(node, unit);
  const shutdown = shutdownPaths(unit);
  const noteFirst = {
    path: `${shutdown.file}.d/deck-guard.conf`,
    content: `[Service]\nExecStop=\nExecStop=-/usr/bin/timeout 30 /bin/sh ${paths.script} note\nExecStop=/bin/sh ${shutdown.script} stop\n`,
  };
  return [
    { path: paths.script, content: guardScript(node, paths) },
    exemptionOf(unit),
    ...(node.role === 'agent' ? [noteFirst] : []),
    {
      path: paths.dropIn,
      content: `[Unit]\nAfter=remote-fs.target\n\n[Service]\nTasksMax=infinity\nExecStartPre=/bin/sh ${paths.script} check\n`,
    },
  ];
}

/** Returns the mount units that could hold a path, escaped as systemd.unit(5) describes. */
function mountsOf(path: string): string[] {
  const hex = (text: string): string => Buffer.from(text).toString('hex').replace(/../g, '\\x$&');
  const parts = posix
    .resolve('/', path)
    .slice(1)
    .replace(/^\.|[^\w:./]/gu, hex)
    .split('/')
    .filter(Boolean);
  return parts
    .map((_, at) => `${parts.slice(0, at + 1).join('-')}.mount`)
    .filter((name) => name.length <= LONGEST_UNIT_NAME);
}

/**
 * Returns the paths that a node's metadata holds, each with an entry and the directory that has it. A former path that
 * the node has been running without is left out: Health reports it, and it must not keep the other data down. So is
 * one whose directory Deck no longer expects here, as after the node has moved to another host.
 */
function storedPaths({
  directories,
  formerPaths = [],
}: DataRecord): [path: string, entry: string, to: string][] {
  const volumes = directories
    .filter(({ parameter, contents }) => parameter === 'volumes' && contents?.files.length)
    .map(({ path }) => ({ parameter: 'volumes', path, to: path }));
  const isExpected = (to?: string): boolean => directories.some(({ path }) => isWithin(path, to ?? path));
  const linked = formerPaths.filter(({ state, to }) => state === 'linked' && isExpected(to));
  return [...volumes, ...linked].map(({ parameter, path, to = path }) => [
    path,
    parameter === 'volumes' ? 'CHUNKS' : 'CHUNK_METADATA',
    to,
  ]);
}

/** A cluster's present nodes, and where Deck saw data. */
export interface ClusterData {
  nodes: NodeArgs[];
  records: DataRecord[];
}

/**
 * Returns the files that name the directories of a node, or of an agent's nodes. The unit is only ordered after their
 * mounts: with RequiresMountsFor, an unmount would stop it, and a retired disk would keep it down despite the override.
 */
export function dataFiles(
  node: NodeArgs,
  { nodes, records }: ClusterData,
): [disks: GuardFile, list: GuardFile] {
  const led = nodes.filter((each) => isWorker(each) && each.hostId === node.hostId && each.dir === node.dir);
  const aliases = (node.role === 'agent' ? led : [node]).map(({ alias }) => alias);
  const own = records.filter(({ alias, hostId }) => hostId === node.hostId && aliases.includes(alias));
  const directories = own.flatMap(({ alias, directories }) =>
    directories.map((each) => ({ ...each, alias })),
  );
  const paths = [...directories.map(({ path }) => path), ...own.flatMap(storedPaths).map(([path]) => path)];
  const after = paths.flatMap(mountsOf).map((unit) => `After=${unit}\n`);
  const stored = own.flatMap((record) =>
    storedPaths(record).map((words) => shell`need ${record.alias} stored-path ${words}\n`),
  );
  const needs = directories
    .filter(({ essential }) => essential)
    .map(({ alias, parameter, path }) => shell`need ${alias} ${parameter} ${path}\n`);
  const text = (lines: string[]): string => [...new Set(lines)].sort().join('');
  const { disks, list } = guardPaths(node);
  return [
    { path: disks, content: `[Unit]\n${text(after)}` },
    { path: list, content: `# DolphinDB Deck keeps this list up to date.\n${text(needs)}${text(stored)}` },
  ];
}

function allPaths(node: NodeArgs, unit = unitName(node)): string[] {
  const { disks, list } = guardPaths(node, unit);
  return [disks, list, ...guardFiles(node, unit).map(({ path }) => path)];
}

/** Returns a read-only command that prints the hashes of the guards' files. */
export const guardsCommand = (nodes: NodeArgs[]): string =>
  shell`sha256sum /dev/null ${nodes.flatMap((node) => allPaths(node))} 2>/dev/null; grep -sHxF ${FIRST_VERSION} /dev/null ${nodes.map((node) => guardPaths(node).script)}; true`;

/** Returns the files that are missing or different in the output of `guardsCommand`. */
export const outdatedIn = (output: string, files: GuardFile[]): GuardFile[] =>
  files.filter(({ path, content }) => !output.includes(`${sha256(content)}  ${path}`));

export const isEarlierScript = (output: string, path: string): boolean =>
  output.includes(`${path}:${FIRST_VERSION}`);

/**
 * Returns whether the output of `guardsCommand` shows a working guard. An earlier script and an outdated order of
 * mounts only wait for the next run. With `data`, the list is compared too.
 */
export function isGuarded(output: string, node: NodeArgs, data?: ClusterData): boolean {
  const files = [...guardFiles(node), ...(data ? [dataFiles(node, data)[1]] : [])];
  return (
    allPaths(node).every((path) => output.includes(path)) &&
    outdatedIn(output, files).every(({ path }) => isEarlierScript(output, path))
  );
}

export function removeGuardCommands(node: NodeArgs, unit = unitName(node)): string[] {
  const { noted, override } = guardPaths(node, unit);
  return [
    shell`rm -f ${allPaths(node, unit)} ${noted} ${override}`,
    `{ [ -e ${NEEDRESTART}/needrestart.conf ] || rmdir ${NEEDRESTART}/conf.d ${NEEDRESTART} 2>/dev/null || true; }`,
  ];
}
