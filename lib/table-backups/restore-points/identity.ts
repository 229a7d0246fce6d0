// Whether a directory is still the one that Deck wrote backups to, and not an empty mount point or another disk.
import 'server-only';
import { randomUUID } from 'node:crypto';
import { posix } from 'node:path';
import { z } from 'zod';
import { CHECK_MS } from '@/lib/cluster/installations/remote';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { absentTest } from '@/lib/core/commands/hidden-path';
import { quote, shell } from '@/lib/core/commands/quote';
import { findingOf, isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { singleton } from '@/lib/core/singleton';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { db } from '@/lib/platform/db/client';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { ActionContext } from '@/lib/runs/action';
import { requireAccepted } from '@/lib/runs/rules';
import { hostTargets, type Identity, identityOf, setIdentity, setTrouble } from './directories';
import { type Directory, directoryKey, directoryOf, lostDirectory, mountRemedy } from './directory';
import { IDENTITY_FILE } from './layout';
import { unreadableBackup } from './search';

const WITNESSES = 3;

/** What Deck expects to find in a directory. */
export interface Expected {
  identity: Identity | undefined;
  /** The paths of its newest backups. They identify a directory that has no identity file yet. */
  witnesses: string[];
}

export type Match = 'same' | 'empty' | 'other' | 'closed';

/** Returns undefined if Deck has no use for what was in the directory. */
export async function expectedIn(at: Directory): Promise<Expected | undefined> {
  const isHere = (other: Directory): boolean => directoryKey(other) === directoryKey(at);
  const identity = await identityOf(at);
  const targetIds = [...(await hostTargets())].flatMap(([id, target]) => (isHere(target) ? id : []));
  const points = await db().restorePoint.findMany({
    where: { hostId: at.hostId, status: { not: 'deleting' } },
    select: { hostId: true, path: true },
    orderBy: { id: 'desc' },
  });
  const copies = await db().offsiteCopy.findMany({
    where: { targetId: { in: targetIds } },
    select: { policyId: true, pointId: true },
    orderBy: { pointId: 'desc' },
    take: WITNESSES,
  });
  const witnesses = [
    ...points.flatMap((point) => (isHere(directoryOf(point)) ? point.path : [])).slice(0, WITNESSES),
    ...copies.map(({ policyId, pointId }) => `${at.directory}/points/${policyId}/${pointId}`),
  ];
  const id = identity?.writerId ?? '';
  const isUsed =
    witnesses.length > 0 || targetIds.includes(id) || (await db().backupPolicy.count({ where: { id } })) > 0;
  return isUsed ? { identity, witnesses } : undefined;
}

const fileIn = ({ directory }: Directory): string => posix.join(directory, IDENTITY_FILE);
const printId = (at: Directory): string => shell`echo "id $(head -c 36 ${fileIn(at)} 2>/dev/null)"`;
const idIn = (output: string): string | undefined => z.uuid().safeParse(/^id (.*)$/m.exec(output)?.[1]).data;

/** Read-only. Pass its output to `matchOf`. */
export const identifyCommand = (at: Directory, { witnesses }: Expected): string =>
  [
    printId(at),
    `head -c 1 ${quote(fileIn(at))} >/dev/null 2>&1 || ${absentTest(quote(fileIn(at)))} || echo closed`,
    ...witnesses.map((path) => shell`[ ! -d ${path} ] || echo witness`),
  ].join('\n');

export function matchOf(output: string, { identity }: Expected): Match {
  const id = idIn(output);
  if (id && identity?.id) return id === identity.id ? 'same' : 'other';
  if (/^witness$/m.test(output)) return 'same';
  if (/^closed$/m.test(output)) return 'closed';
  return id ? 'other' : 'empty';
}

/** Returns the question to ask before writing to a directory. One that is only read may be another disk. Throws SSH errors. */
export async function directoryFindings(
  conn: HostConnection,
  at: Directory,
  { signal, readOnly }: { signal?: AbortSignal; readOnly?: boolean } = {},
): Promise<Finding[]> {
  const expected = await expectedIn(at);
  if (!expected) return [];
  const options = { timeoutMs: CHECK_MS, signal, label: 'identify the backup directory' };
  const match = matchOf((await conn.exec(identifyCommand(at, expected), options)).stdout, expected);
  if (match === 'same' || (match === 'other' && readOnly)) return [];
  if (match === 'closed') return [findingOf(await unreadableBackup(conn, at.directory, fileIn(at)))];
  return [
    finding.warning('BACKUP-DIRECTORY-CHANGED', {
      ...lostDirectory({ ...at, address: conn.address, state: match }),
      accept: 'answer',
      // The confirmation ends with this identity, so a resumed run asks about the next loss.
      covers: [expected.identity?.id || at.directory],
      remedy: mountRemedy,
    }),
  ];
}

/** For a review. If the host does not respond, the run finds out. */
export async function reviewDirectory(at: Directory): Promise<Finding[]> {
  if (!(await expectedIn(at))) return [];
  return withHost(at.hostId, (conn) => directoryFindings(conn, at)).catch((error: unknown) => {
    if (!isAppError(error)) throw error;
    return [];
  });
}

/** Throws BACKUP-DIRECTORY-CHANGED, unless the run's user has confirmed the change. */
export async function requireDirectory(ctx: ActionContext, at: Directory): Promise<void> {
  const conn = await ctx.connect(at.hostId);
  await requireAccepted(ctx.runId, await directoryFindings(conn, at, { signal: ctx.signal }));
}

/** Call it before a run first writes to a directory. It creates the directory and its identity. Throws as `requireDirectory`. */
export function claimDirectory(
  ctx: ActionContext,
  at: Directory,
  { writerId, umask = '022' }: { writerId?: string; umask?: '022' | '077' } = {},
): Promise<void> {
  return singleton('directory-claims', keyedMutex)(directoryKey(at), async () => {
    await requireDirectory(ctx, at);
    const conn = await ctx.connect(at.hostId);
    const options = { timeoutMs: CHECK_MS, signal: ctx.signal, label: 'identify the backup directory' };
    const run = async (first: string) => idIn((await conn.exec(`${first}\n${printId(at)}`, options)).stdout);
    const file = fileIn(at);
    // The run's own writes explain a full or read-only disk better, so a failure is left to them.
    const create = shell`(umask ${umask}; mkdir -p ${at.directory} && rm -f ${file} && set -C && echo ${randomUUID()} > ${file}) 2>/dev/null`;
    const id = (await run(':')) ?? (await run(create));
    await setIdentity(at, id ? { id, writerId: writerId ?? (await identityOf(at))?.writerId } : undefined);
    await setTrouble(at, undefined);
  });
}
