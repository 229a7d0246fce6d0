// In which container a node will start next: the present one, or a new one from `docker compose config`.
import 'server-only';
import { dequal } from 'dequal';
import { hasShortMount, readComposeFile } from '@/lib/cluster/installations/containers/add-mounts';
import { hostPathOf, type Mount, mountOf } from '@/lib/cluster/installations/containers/mounts';
import type { Container } from '@/lib/cluster/installations/containers/project';
import { hostOf, linesOf, runCheck } from '@/lib/cluster/installations/remote';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { DataDirectory } from '@/lib/cluster/records/node-data';
import { filesIn } from '@/lib/cluster/storage/directories';
import { shell } from '@/lib/core/commands/quote';
import { outermost } from '@/lib/core/config/data-directories';
import { isMountable } from '@/lib/core/topology/mountable';
import { effectsOf } from '@/lib/runs/registry';
import type { AffectedNode } from '../affected-nodes';
import type { Match } from '../recognise';
import type { Sources } from '../sources';
import { type ContainerState, containerOf, dataInside, type Written, writtenAfter } from './state';

export interface NextContainer extends ContainerState {
  /** The container stops before the node starts, so it can be replaced. */
  isIdle: boolean;
  /** The plan itself changes the image. */
  isUpgraded: boolean;
  /** The plan moves the data out of the present container, and removes it. */
  isEmptied: boolean;
  /** The present container, if the node will start in it. */
  kept: Container | undefined;
  /** Those of the container in which the node will start. Undefined if Docker does not say. */
  mounts: Mount[] | undefined;
  /** The directories whose mounts Deck will add or correct in compose.yaml. */
  added: string[];
  /** What the container's nodes will write to, including the targets of links. */
  written: Written[];
  inside: Written[];
  /** The sources of mounts that do not exist on the host. */
  absent: string[];
  /** Paths that the running container does not share with the host, because a disk was mounted after it had started. */
  detached: string[];
}

/** A container runs while any of its nodes does. Pure. */
export function becomesIdle(
  { members, running }: ContainerState,
  { purpose, before = [] }: AffectedNode,
): boolean {
  let up = running;
  for (const { stops, starts } of before.map(effectsOf)) {
    up = up.filter((alias) => !stops.includes(alias));
    if (up.length === 0) break;
    up = [...up, ...starts.filter((alias) => members.some((each) => each.alias === alias))];
  }
  return up.length === 0 || ['save', 'stop', 'watch'].includes(purpose);
}

/** Compares the mounts with the host's files. */
async function onHost(
  sources: Sources,
  { node, next, present }: ContainerState,
  written: Written[],
): Promise<string[][]> {
  const mounts = (next ?? present)?.mounts ?? [];
  const lines = [...new Set(written.map(({ path }) => path))].flatMap((path) => {
    const mount = mountOf(mounts, path);
    const rest = path.slice(mount?.target.length);
    const shared = present?.running && hostPathOf(present.mounts, path);
    return [
      mount?.type === 'bind' &&
        shell`r=$(readlink -m ${mount.source + rest}); case $r/ in "$(readlink -m ${mount.source})"/*) ;; *) printf 'LINK\\t%s\\t%s\\n' ${path} "$r" ;; esac`,
      shared &&
        shell`r=/proc/${present.pid}/root; [ ! -e "$r/." ] || [ ! -e ${shared} ] || [ ${shared} -ef "$r"${path} ] || printf 'DETACHED\\t%s\\n' ${path}`,
    ].filter(Boolean);
  });
  const binds = mounts.filter(({ type }) => type === 'bind').map(({ source }) => source);
  const command = [
    ...lines,
    shell`for p in ${binds}; do [ -e "$p" ] || printf 'ABSENT\\t%s\\n' "$p"; done`,
  ].join('\n');
  const output = await sources.once(`${node.hostId} ${command}`, async () =>
    runCheck(await hostOf(sources.ctx, node.hostId), command, 'check the mounts'),
  );
  return linesOf(output).map((line) => line.split('\t'));
}

/** Returns undefined for a node outside containers. Changes nothing. */
export async function nextContainer(
  sources: Sources,
  subject: AffectedNode,
): Promise<NextContainer | undefined> {
  const state = await containerOf(sources, subject.node);
  if (!state) return undefined;
  const { node, next, present, members, project, service } = state;
  const { changes, before = [] } = subject;
  const joining = sources.joining.filter(
    ({ hostId, dir }) => node.role === 'agent' && hostId === node.hostId && dir === node.dir,
  );
  const named = await writtenAfter(sources, [...members, ...joining], changes);
  const rows = await onHost(sources, state, named);
  const having = (tag: string): string[] => rows.flatMap(([own, path = '']) => (own === tag ? path : []));
  const written = named.flatMap((each) => {
    const target = rows.find(([tag, path]) => tag === 'LINK' && path === each.path)?.[2];
    return target ? [each, { ...each, path: target }] : [each];
  });
  const isEmptied = before.some((step) => effectsOf(step).empties.includes(node.alias));
  const isUpgraded = changes.some(
    (step) => step.hostId === node.hostId && effectsOf(step).replaces.includes(node.dir),
  );
  const inside = isEmptied ? [] : await dataInside(sources, state);
  const file = await sources.once(`compose ${node.hostId} ${project}`, async () =>
    readComposeFile(await hostOf(sources.ctx, node.hostId), project),
  );
  // Any edit would make the next `docker compose up` delete data that is in the container.
  const editable = inside.length === 0 ? next?.mounts : undefined;
  const lacking = outermost(
    written
      .map(({ path }) => path)
      .filter((path) => editable && isMountable(path) && !mountOf(editable, path)),
  );
  const short = (editable ?? [])
    .map(({ target }) => target)
    .filter((path) => hasShortMount(file, service, path));
  const added = [...lacking, ...short];
  const isIdle = becomesIdle(state, subject);
  const differs = isUpgraded || isEmptied || present?.isOutdated || added.length > 0;
  const kept = isIdle && differs && inside.length === 0 ? undefined : present;
  const own = lacking.map((path): Mount => ({ type: 'bind', source: path, target: path, readOnly: false }));
  return {
    ...state,
    isIdle,
    isUpgraded,
    isEmptied,
    kept,
    mounts: kept?.mounts ?? (next && [...next.mounts, ...own]),
    added,
    written,
    inside,
    absent: having('ABSENT'),
    detached: isIdle ? [] : having('DETACHED'),
  };
}

/** A mount inside a data directory replaces part of it, which the directory on the host does not show. Pure. */
export function hiddenByMounts(known: DataDirectory[], container: NextContainer | undefined): Match[] {
  const moved = (all: Mount[] = []): Mount[] => all.filter(({ source, target }) => source !== target);
  const was = moved(container?.present?.mounts);
  const will = moved(container?.mounts);
  return known.flatMap((dir): Match[] => {
    const files = (dir.contents?.files ?? []).map(([name]) => `${filesIn(dir)}/${name}`);
    const isInner = ({ target }: Mount): boolean => target !== dir.path && isWithin(target, filesIn(dir));
    const hides = ({ target }: Mount): boolean => files.some((file) => isWithin(file, target));
    const lacks = (all: Mount[], mount: Mount): boolean => !all.some((each) => dequal(each, mount));
    const mount =
      will
        .filter(isInner)
        .find((each) => hides(each) || (!dir.only && container?.present && lacks(was, each))) ??
      was.filter(isInner).find((each) => !dir.only && !hides(each) && lacks(will, each));
    return mount
      ? [{ known: dir, verdict: 'missing', at: { ...dir, path: `${mount.source}:${mount.target}` } }]
      : [];
  });
}
