// What would go with a container, and the only way in which Deck removes one.
import 'server-only';
import { posix } from 'node:path';
import { listContents } from '@/lib/core/commands/contents';
import { flush, flushAndEvict } from '@/lib/core/commands/flush';
import { quote, shell } from '@/lib/core/commands/quote';
import { outermost } from '@/lib/core/config/data-directories';
import { AppError } from '@/lib/core/errors/errors';
import { IMAGE_PROGRAMS } from '@/lib/core/topology/mountable';
import type { HostContext } from '@/lib/runs/action';
import { type CheckContext, linesOf, longRunning, runCheck } from '../remote';
import { isWithin } from '../sessions/identity';
import { type Container, DOCKER_MS } from './project';

const LIST_MS = 100_000;
const REMOVE_MS = 12 * 3600_000;

/** Docker's daemon does the work and reports no progress, so a run gives it the step's whole time. */
const listLimit = ({ runId, step }: Partial<HostContext>): number =>
  Math.max(LIST_MS, runId && step ? step.timeoutMs : 0);

/** With more entries than this, their directory is copied whole. */
const MOST_PER_DIRECTORY = 50;
const LICENCE = `${IMAGE_PROGRAMS}/dolphindb.lic`;

/** Left by the server, by Docker or by a shell. */
const LITTER = new RegExp(
  `^(${IMAGE_PROGRAMS}/(dolphindb\\.log|[^/]*\\.nohup|nohup\\.out|core(\\.\\d+)?)|/root/\\.(\\w+_history|viminfo|lesshst)|/(run|dev|var/run|var/cache)(/.*)?|(/usr)?/sbin/docker-init)$`,
);

/**
 * Reduces `docker diff` to the outermost added paths and the changed paths without changes below them. Lines that begin
 * with M name the mount points and their parents, which Docker itself adds.
 */
const OUTERMOST = String.raw`function up(p) {sub(/\/[^\/]*$/, "", p); return p}
{p = substr($0, 3)}
$1 == "M" {mount[p]; next}
$0 == "END" {whole = 1}
/^[ACD] \// {kind[p] = $1; parent[up(p)]}
END {
  for (p in kind) {
    q = up(p)
    if (p in mount || kind[p] == "D" || (kind[p] == "C" && p in parent)) continue
    if (q in kind && kind[q] == "A" && !(q in mount)) continue
    if (++count[q] <= ${MOST_PER_DIRECTORY} || q in mount || q == "") print kind[p] " " p
    else if (count[q] == ${MOST_PER_DIRECTORY + 1}) print "A " q
  }
  exit !whole
}`;

const withParents = (path: string): string[] =>
  path === '/' ? [] : [path, ...withParents(posix.dirname(path))];

const anonymous = ({ mounts }: Container): Container['mounts'] =>
  mounts.filter(({ type }) => type === 'anonymous');

/** A directory also counts as changed after a file has come and gone, and the licence is usually a link to the host's. */
const filesOnly = (id: string): string =>
  shell`while IFS= read -r l; do case $l in 'C '* | ${`A ${LICENCE}`}) case $(docker cp ${id}:"$(printf %s "$l" | cut -c3-)" - 2>/dev/null | head -c 4096 | tar -tvf - 2>/dev/null) in [dl]*) continue ;; '') [ "$(printf %s "$l" | cut -c3-)" != ${LICENCE} ] || continue ;; esac ;; esac; printf '%s\\n' "$l"; done`;

/** Returns the outermost paths of the files in a container's writable layer and anonymous volumes. Throws if Docker cannot list them. */
export async function heldFiles(ctx: CheckContext, container: Container): Promise<string[]> {
  const { id, name, mounts } = container;
  const points = ['/', ...mounts.flatMap(({ target }) => withParents(target))];
  const command = [
    `all=$({ ${shell`printf 'M %s\\n' ${points}; docker diff ${id}`} && echo END; } | LC_ALL=C awk ${quote(OUTERMOST)}) || exit`,
    `printf '%s\\n' "$all" | ${filesOnly(id)}`,
    ...anonymous(container).map(
      ({ source, target }) =>
        `[ -z "$(${listContents(quote(source))} 2>&1)" ] || printf 'A %s\\n' ${quote(target)}`,
    ),
  ].join('\n');
  const paths = linesOf(await runCheck(ctx, command, `list the files in ${name}`, listLimit(ctx))).map(
    (line) => {
      // A name that is not UTF-8 cannot be passed back, so its directory stands for it.
      return line.slice(2).replace(/(?<=.)\/[^/]*\uFFFD.*/, '');
    },
  );
  return outermost(paths.filter((path) => !LITTER.test(path))).sort();
}

/** Returns the size of a container's writable layer and anonymous volumes. */
export async function heldBytes(ctx: CheckContext, container: Container): Promise<number> {
  const command = [
    shell`docker container inspect -s -f '{{.SizeRw}}' ${container.id} || exit`,
    ...anonymous(container).map(({ source }) => shell`du -sb ${source}`),
  ].join('\n');
  const sizes = linesOf(
    await runCheck(ctx, command, `measure the files in ${container.name}`, listLimit(ctx)),
  );
  return sizes.reduce((sum, line) => sum + (Number.parseInt(line, 10) || 0), 0);
}

/** What `docker cp` says of a missing path. Docker 20.10 uses the second form. */
export const NOT_IN_CONTAINER = /could not find the file|no such container:path/i;

/** Returns whether a container has a path. Throws CONTAINER-UNREADABLE if Docker cannot copy from it. */
export async function existsIn(ctx: CheckContext, { id, name }: Container, path: string): Promise<boolean> {
  const command = shell`{ docker cp ${`${id}:${path}`} - | head -c 1 | wc -c; } 2>&1`;
  const said = await runCheck(ctx, command, `look into ${name}`, DOCKER_MS);
  if (/^ *1$/m.test(said)) return true;
  if (NOT_IN_CONTAINER.test(said)) return false;
  throw new AppError('CONTAINER-UNREADABLE', {
    en: `Docker on ${ctx.conn.address} cannot copy ${path} out of the container ${name}.`,
    zh: `${ctx.conn.address} 上的 Docker 无法从容器 ${name} 中复制 ${path}。`,
    seen: said.replace(/^ *0$/m, '').trim(),
    remedy: {
      en: 'Make “docker cp” work for that container, for example by mounting a missing disk. Do not remove the container.',
      zh: '请先让“docker cp”能读取该容器（例如挂载缺失的磁盘），不要删除该容器。',
    },
  });
}

/** Copies a file or directory out of a container, with its owners and times, and compares what reached the disk. `to` appears complete or not at all, and must not exist. */
export async function copyOut(
  ctx: HostContext,
  containerId: string,
  from: string,
  to: string,
): Promise<void> {
  const part = `${to}.deck-part`;
  const archive = shell`{ docker cp ${`${containerId}:${from}`} - && : > ${part}/.deck-whole; }`;
  const command = [
    'set -e',
    shell`[ ! -e ${to} ] || { printf '%s exists\\n' ${to} >&2; exit 1; }`,
    shell`rm -rf ${part}; mkdir -p ${part}; trap ${shell`rm -rf ${part}`} EXIT`,
    // Docker's own unpacking rejects links that lead out of the copy.
    `${archive} | ${shell`tar -xipf - --numeric-owner -C ${part}`}`,
    shell`rm ${part}/.deck-whole`,
    flushAndEvict(quote(part)),
    `${archive} | ${shell`tar -dif - --numeric-owner -C ${part} >&2; rm ${part}/.deck-whole`}`,
    shell`mv -T ${`${part}/${posix.basename(from)}`} ${to}`,
    flush(quote(part)),
  ].join('\n');
  await ctx.conn.exec(command, longRunning(ctx, `copy ${from} to the host`));
}

/** Returns where the files of a removed container are kept, under the paths that they had in it. */
export const savedDirOf = (dir: string, { name, id }: Container): string =>
  `${dir}/saved/${name}-${id.slice(0, 12)}`;

/** Stops a container in which no node runs. In a shared process namespace it would pass SIGTERM on to everything. */
export async function stopIdle(ctx: HostContext, { id, running, sharesProcesses }: Container): Promise<void> {
  const command = sharesProcesses ? shell`docker kill ${id}` : shell`docker stop -t 30 ${id}`;
  if (running) await ctx.conn.exec(command, { timeoutMs: DOCKER_MS, signal: ctx.signal });
}

/** Removes a container in which no node runs, after copying what it holds to the host. `except` names paths that the caller has copied. */
export async function removeContainer(
  ctx: HostContext,
  dir: string,
  container: Container,
  except: string[] = [],
): Promise<void> {
  const { id, name } = container;
  const options = { timeoutMs: DOCKER_MS, signal: ctx.signal, label: `remove the container ${name}` };
  await stopIdle(ctx, container);
  const held = (await heldFiles(ctx, container)).filter((path) => !except.some((own) => isWithin(path, own)));
  const saved = savedDirOf(dir, container);
  // An earlier attempt's copy may be older than what the container holds now.
  if (held.length > 0)
    await ctx.conn.exec(shell`rm -rf ${saved} && mkdir -p -m 700 ${saved}`, longRunning(ctx));
  for (const path of held) {
    await copyOut(ctx, id, path, saved + path);
    ctx.log({
      en: `Copied ${path} from the container ${name} to ${saved}${path}`,
      zh: `已将容器 ${name} 中的 ${path} 复制到 ${saved}${path}`,
    });
  }
  // Without -f, this fails if the container was started during the copy.
  await ctx.conn.exec(shell`docker rm -v ${id}`, { ...options, timeoutMs: REMOVE_MS });
  ctx.log({ en: `Removed the container ${name}`, zh: `已删除容器 ${name}` });
}

/** A container that holds files is left to the check before its next start, which knows whether they are a node's data. */
export async function removeIfEmpty(ctx: HostContext, dir: string, container: Container): Promise<void> {
  if ((await heldFiles(ctx, container)).length === 0) await removeContainer(ctx, dir, container);
}
