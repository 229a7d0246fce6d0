// The host's copy of a container's data. Until the container is removed, the container has the original.
import 'server-only';
import { posix } from 'node:path';
import { copyOut, heldBytes, heldFiles } from '@/lib/cluster/installations/containers/held-files';
import type { Container } from '@/lib/cluster/installations/containers/project';
import { readText, run, runLong, succeeds } from '@/lib/cluster/installations/on-host';
import { ownPathsOf } from '@/lib/cluster/installations/paths';
import { linesOf } from '@/lib/cluster/installations/remote';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { OF_FILE_SYSTEM } from '@/lib/core/commands/contents';
import { flush } from '@/lib/core/commands/flush';
import { shell } from '@/lib/core/commands/quote';
import { refusalOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { HostContext } from '@/lib/runs/action';
import { unmetNeeds } from '@/lib/runs/needs';
import { type Deletion, deleteUnused } from '@/lib/safety/deletion/delete-unused';
import type { Move, RepairArgs } from './args';
import { piecesOf } from './moves';

const STAGING = '.deck-copy';

/** `placed` lists the paths that Deck has created. `complete` has the container's start time, as of the last whole copy. */
function notesOf({ node, containerId }: RepairArgs): { dir: string; placed: string; complete: string } {
  const dir = `${ownPathsOf(node.dir).staging}/repair-${containerId.slice(0, 12)}`;
  return { dir, placed: `${dir}/placed`, complete: `${dir}/complete` };
}

const placedBy = async (ctx: HostContext, args: RepairArgs): Promise<string[]> =>
  linesOf((await readText(ctx, notesOf(args).placed)) ?? '').filter((path) =>
    args.moves.some(({ onHost }) => posix.dirname(path) === onHost),
  );

/** The container's own nodes are meant to use these paths, and they still have the original. */
export const earlierCopy = async (ctx: HostContext, args: RepairArgs): Promise<Deletion> => ({
  hostId: args.node.hostId,
  dirs: [...(await placedBy(ctx, args)), ...args.moves.map(({ onHost }) => `${onHost}/${STAGING}`)],
  except: { aliases: [args.node, ...args.nodes].map(({ alias }) => alias) },
});

const startedAt = (id: string): string => shell`docker container inspect -f '{{.State.StartedAt}}' ${id}`;

export const wasCopied = (ctx: HostContext, args: RepairArgs): Promise<boolean> =>
  succeeds(ctx, shell`[ -s ${notesOf(args).complete} ]`);

/** Whether the copy is whole and still there, and the container has not run since. */
export async function isCurrent(ctx: HostContext, args: RepairArgs): Promise<boolean> {
  const { complete, placed } = notesOf(args);
  const allThere = shell`while IFS= read -r p; do ls -d "$p" >/dev/null || exit; done < ${placed}`;
  return succeeds(
    ctx,
    `[ "$(${startedAt(args.containerId)} || echo gone)" = "$(${shell`cat ${complete}`})" ] && ${allThere}`,
  );
}

/** Returns an error if the copy would replace or join files that Deck did not put there. */
export async function destinationFindings(
  ctx: HostContext,
  args: RepairArgs,
  { mounts }: Container,
): Promise<Finding[]> {
  const command = [
    ...args.moves.map(
      ({ onHost }) =>
        shell`if [ -d ${onHost} ]; then find -H ${onHost} -mindepth 1 -maxdepth 1 ! ${OF_FILE_SYSTEM} ! -name ${STAGING} || exit; else ls -d ${onHost} 2>/dev/null; fi`,
    ),
    ...args.links.map(
      ({ path, target }) => shell`[ "$(readlink ${path})" = ${target} ] || ls -d ${path} 2>/dev/null`,
    ),
    'true',
  ].join('\n');
  const own = [...(await placedBy(ctx, args)), ...mounts.map(({ source }) => source)];
  const others = linesOf(await run(ctx, command, 'inspect the destinations')).filter(
    (path) => !own.includes(path),
  );
  if (others.length === 0) return [];
  const { alias, address } = args.node;
  return [
    finding.error('CONTAINER-REPAIR-OCCUPIED', {
      en: `${address} already has files where the data from the container of ${alias} must go.`,
      zh: `${alias} 所在容器的数据需要迁往 ${address} 上的目录，但目标位置已有文件。`,
      alias,
      host: address,
      seen: others.slice(0, 20).join('\n'),
      remedy: {
        en: `Move the listed paths elsewhere, then try again. If they are in use, mount an empty directory at ${args.moves.map(({ to }) => to).join(', ')} in compose.override.yaml instead, but do not run “docker compose up”.`,
        zh: `请将所列路径移到别处后重试。如果这些文件仍在使用，请改为在 compose.override.yaml 中将空目录挂载到 ${args.moves.map(({ to }) => to).join('、')}，但不要执行“docker compose up”。`,
      },
    }),
  ];
}

/** Docker reports one size for the whole container, so each destination must have room for that. */
export async function spaceFindings(
  ctx: HostContext,
  args: RepairArgs,
  container: Container,
): Promise<Finding[]> {
  const { dirs: earlier } = await earlierCopy(ctx, args);
  const freed = await runLong(
    ctx,
    shell`du -scb ${earlier} 2>/dev/null | tail -n 1`,
    'measure an earlier copy',
  );
  const bytes = Math.max(0, (await heldBytes(ctx, container)) - (Number.parseInt(freed, 10) || 0));
  const found: Finding[] = [];
  for (const { onHost: dir } of args.moves)
    found.push(...(await unmetNeeds(ctx.conn, [{ writable: [dir], space: [{ dir, bytes }] }], ctx.signal)));
  return found;
}

/** A node creates some of its directories only when it needs them. */
const isAbsent = (ctx: HostContext, source: string): Promise<boolean> =>
  succeeds(
    ctx,
    shell`docker cp ${source} - 2>&1 | head -c 200 | grep -qE '^Error.*(Could not find the file|No such container:path)'`,
  );

async function copyMove(ctx: HostContext, args: RepairArgs, move: Move, held: string[]): Promise<void> {
  const { from, onHost } = move;
  const staging = `${onHost}/${STAGING}`;
  await runLong(ctx, shell`mkdir -p ${staging}`, `prepare ${onHost}`);
  for (const path of piecesOf(move, args.moves, held)) {
    const source = `${args.containerId}:${path}`;
    if (!held.includes(path) && (await isAbsent(ctx, source))) continue;
    await copyOut(ctx, args.containerId, path, staging + path);
  }
  // Entries are moved one by one, because the destination may be the root of a disk.
  const place = [
    shell`set -e; d=${onHost}; mkdir -p ${staging + from}; cd ${staging + from}`,
    'for f in * .[!.]* ..?*; do [ -e "$f" ] || [ -L "$f" ] || continue',
    '[ ! -e "$d/$f" ] || { echo "$d/$f exists" >&2; exit 1; }',
    shell`printf '%s\\n' "$d/$f" >> ${notesOf(args).placed}; mv -T "./$f" "$d/$f"; done`,
    shell`cd /; rm -rf ${staging}`,
    flush('"$d"'),
  ];
  await runLong(ctx, place.join('\n'), `fill ${onHost}`);
  ctx.log({
    en: `Copied ${from} to ${onHost} on the host, and compared every file`,
    zh: `已将 ${from} 复制到主机的 ${onHost}，并逐一比对文件`,
  });
}

/** Copies a stopped container's data, replacing an earlier copy of it. */
export async function copyData(ctx: HostContext, args: RepairArgs, container: Container): Promise<void> {
  const against = await destinationFindings(ctx, args, container);
  if (against.length > 0) throw refusalOf(against);
  const { dir, placed, complete } = notesOf(args);
  const started = (await run(ctx, startedAt(container.id))).trim();
  const held = await heldFiles(ctx, container);
  await deleteUnused(ctx, await earlierCopy(ctx, args), () => run(ctx, shell`rm -f ${complete}`));
  await run(ctx, shell`mkdir -p ${dir} && : > ${placed}`);
  for (const move of args.moves) await copyMove(ctx, args, move, held);
  await run(ctx, shell`printf %s ${started} > ${complete}`);
}

const BEYOND = `BEGIN {for (i = 2; i < ARGC; i++) copied[ARGV[i] "/"]; top = ARGV[1] "/"; ARGC = 1}
$0 == "END" {whole = 1; next}
{p = substr($0, 3) "/"}
index(p, top) == 1 {seen = 1; for (c in copied) if (index(p, c) == 1 || index(c, p) == 1) next; other = 1}
END {if (!whole) exit 1; if (seen && !other) print "nothing"}`;

/** Returns the held paths that the copy covers, including parents that hold nothing else. */
export async function copiedPaths(
  ctx: HostContext,
  { moves }: RepairArgs,
  container: Container,
): Promise<string[]> {
  const held = await heldFiles(ctx, container);
  const pieces = moves.flatMap((move) => piecesOf(move, moves, held));
  const parents: string[] = [];
  for (const path of held.filter(
    (each) => !pieces.includes(each) && pieces.some((piece) => isWithin(piece, each)),
  )) {
    const beyond = await runLong(
      ctx,
      shell`{ docker diff ${container.id} && echo END; } | awk ${BEYOND} ${path} ${pieces}`,
      `list ${path}`,
    );
    if (beyond.trim() === 'nothing') parents.push(path);
  }
  return [...pieces, ...parents];
}
