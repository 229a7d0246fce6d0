import 'server-only';
import pMap from 'p-map';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { asCannotTell, isAppError } from '@/lib/core/errors/errors';
import type { CannotTell } from '@/lib/core/findings/cannot-tell';
import type { HostContext } from '@/lib/runs/action';
import { HOSTS_AT_ONCE } from '@/lib/runs/steps';
import { readHostState } from './host-state';
import { backupsOn, hostsWithNodes, knownOn, sameServer } from './known-paths';
import { readerOn, walkLimit } from './records';
import { type DirectoryToCheck, HostScan, type Known, type Use } from './scan-host';
import { hiddenServers, laterWrites, openInodes } from './traces';

export interface Question {
  hostId: string;
  dirs: string[];
  /** Those of `dirs` that were set aside, and in which nothing may have been written since. */
  frozen?: string[];
  /** Further paths that are in use. */
  needed?: string[];
  /** Further hosts that may see the same files. */
  peers?: string[];
  /** The nodes of the run's cluster that do not count, by alias and by pid. */
  except?: { aliases: string[] | 'all'; pids?: number[] };
  /** Files are only renamed, so hosts and servers that Deck cannot inspect wait for the check before the deletion. */
  isReversible?: boolean;
}

export interface Answer {
  uses: Use[];
  /** Why there may be more. */
  doubts: CannotTell[];
  /** A review has left a long search to the run. */
  isCutShort: boolean;
}

export const unreadable = (address: string, errors: string[]): CannotTell => ({
  because: {
    en: `Deck could not inspect the listed files or processes on ${address}.`,
    zh: `Deck 无法检查 ${address} 上所列的文件或进程。`,
  },
  seen: errors.slice(0, 20).join('\n'),
});

async function scanOf(ctx: HostContext): Promise<HostScan> {
  const reader = readerOn(ctx);
  return new HostScan(reader, await readHostState(reader), walkLimit(ctx));
}

const answerOf = (ctx: HostContext, scan: HostScan, uses: Use[], hidden: string[] = []): Answer => {
  const errors = [...scan.errors, ...hidden];
  const doubts = errors.length > 0 ? [unreadable(ctx.conn.address, errors)] : [];
  return { uses, doubts, isCutShort: scan.isCutShort };
};

function failed({ signal }: HostContext, error: unknown): Answer {
  signal.throwIfAborted();
  if (!isAppError(error)) throw error;
  return { uses: [], doubts: [asCannotTell(error)], isCutShort: false };
}

const knownFor = (ctx: HostContext, hostId: string, { except }: Question): Promise<Known> =>
  knownOn(
    hostId,
    (clusterId, { alias }) =>
      clusterId === ctx.clusterId && !!except && (except.aliases === 'all' || except.aliases.includes(alias)),
  );

/** Also returns the processes of the nodes that Deck manages through that host's entry. */
async function elsewhere(
  ctx: HostContext,
  hostId: string,
  question: Question,
  targets: DirectoryToCheck[],
): Promise<Answer & { known?: Known }> {
  const known = await knownFor(ctx, hostId, question);
  // Deck has no login for a host that it only monitors.
  if (known.paths.length + known.ignored.length === 0) return { uses: [], doubts: [], isCutShort: false };
  return onHost(hostId, async (conn) => {
    const scan = await scanOf({ ...ctx, conn });
    if (scan.state.kernel === targets[0]?.kernel) known.ignored.push(...(question.except?.pids ?? []));
    const uses = (await scan.uses(targets, known)).map((use) => ({
      ...use,
      by: `${conn.address} ${use.by}`,
    }));
    return { ...answerOf({ ...ctx, conn }, scan, uses), known };
  });
}

async function search(ctx: HostContext, question: Question): Promise<Answer[]> {
  const { hostId, dirs, frozen = [], needed = [], peers = [], except, isReversible } = question;
  const scan = await scanOf(ctx);
  const targets = await scan.targets(dirs);
  if (targets.length === 0) return [answerOf(ctx, scan, [])];
  const entries = await sameServer(hostId);
  const known = await knownFor(ctx, hostId, question);
  known.ignored.push(...(except?.pids ?? []));
  known.paths.push(
    ...needed.map((path) => ({ path, by: 'Deck' })),
    ...(await backupsOn(entries)).map((path) => ({ path, by: 'backup' })),
  );
  const isShared = targets.some(({ sharedAs }) => sharedAs);
  const others = await pMap(
    (await hostsWithNodes()).filter(
      ({ id }) => id !== hostId && (isShared || [...entries, ...peers].includes(id)),
    ),
    async ({ id }): Promise<Answer> => {
      const isHere = entries.includes(id);
      const answer: Answer & { known?: Known } = await elsewhere(ctx, id, question, targets).catch(
        (error: unknown) => failed(ctx, error),
      );
      if (isHere) known.managed.push(...(answer.known?.managed ?? []));
      return isHere || (isShared && !isReversible) ? answer : { ...answer, doubts: [] };
    },
    { concurrency: HOSTS_AT_ONCE },
  );
  const uses = await scan.uses(targets, known);
  if (isReversible) return [answerOf(ctx, scan, uses), ...others];
  const traces = [...(await laterWrites(scan, frozen)), ...(await openInodes(scan, targets))];
  const hidden = await hiddenServers(scan, targets, [...known.managed, ...known.ignored]);
  return [answerOf(ctx, scan, [...uses, ...traces], hidden), ...others];
}

/** Returns what uses these directories or anything below them. Changes nothing. */
export async function findUses(ctx: HostContext, question: Question): Promise<Answer> {
  if (question.dirs.length === 0) return { uses: [], doubts: [], isCutShort: false };
  const answers = await search(ctx, question).catch((error: unknown) => [failed(ctx, error)]);
  return {
    uses: answers.flatMap(({ uses }) => uses),
    doubts: answers.flatMap(({ doubts }) => doubts),
    isCutShort: answers.some(({ isCutShort }) => isCutShort),
  };
}

/** Returns the first uses, one per line. */
export const listUses = (uses: Use[]): string =>
  [...new Set(uses.map(({ path, by }) => `${path} ← ${by}`))].slice(0, 20).join('\n');
