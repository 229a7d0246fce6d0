import { randomUUID } from 'node:crypto';
import { closeAfter, closeOnError } from '@/lib/core/async/closing';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { singleton } from '@/lib/core/singleton';
import type { DdbObj } from './client';
import { DdbError, isDdbError } from './errors';
import { protect } from './private-link';
import { runScript, type ScriptOutcome } from './script';
import type { DdbSession, RunOptions, Session } from './session';
import type { DdbValue } from './value';
import { type Page, toValue } from './values';

const IDLE_MS = 20 * 60_000;
const MAX_SHELLS = 32;
const MAX_PER_OWNER = 4;
/** Rows that a shell sends to the browser at a time. */
export const SHELL_PAGE = 100;

interface Shell {
  id: string;
  /** The only user who may access the shell. */
  owner: string;
  /** The caller's key for the connected node. A script never runs on another. */
  place: string;
  /** The caller's key for the account. A script never runs in a shell that another login opened. */
  login: string;
  /** It serves one script. It counts as busy until its caller ends it, and never displaces another shell. */
  isOneOff: boolean;
  session: Session;
  connect: () => Promise<DdbSession>;
  lastUsed: number;
  running: number;
  /** The last result, kept for paging. */
  last?: DdbObj;
  /** The last script's outcome, kept for a user who returns to the page. */
  outcome?: Promise<ScriptOutcome>;
  /** Who cancelled the running script. */
  stoppedBy?: string | undefined;
}

const shells = () => singleton('dolphindb-shells', () => new Map<string, Shell>());

function end(shell: Shell): void {
  shells().delete(shell.id);
  shell.session.close();
}

function sweep(): void {
  const now = performance.now();
  for (const shell of shells().values()) {
    if (!shell.session.open || (shell.running === 0 && now - shell.lastUsed > IDLE_MS)) end(shell);
  }
}

function makeRoom(owner: string, isOneOff: boolean): void {
  sweep();
  const idle = (all: Shell[]) =>
    all.filter((shell) => shell.running === 0 && !shell.isOneOff).sort((a, b) => a.lastUsed - b.lastUsed)[0];
  const own = [...shells().values()].filter((shell) => shell.owner === owner && shell.isOneOff === isOneOff);
  const crowded =
    own.length >= MAX_PER_OWNER ? own : shells().size >= MAX_SHELLS ? [...shells().values()] : undefined;
  if (!crowded) return;
  const victim = !isOneOff && idle(crowded);
  if (victim) {
    end(victim);
    return;
  }
  throw new AppError('SHELL-LIMIT', {
    en: 'All query sessions are busy.',
    zh: '所有查询会话都在执行脚本。',
    remedy: {
      en: 'Wait for a running script to finish, or cancel a script.',
      zh: '请等待正在运行的脚本结束，或取消其中一个。',
    },
  });
}

/**
 * Opens a session that stays open between requests, and returns its id. `connect` opens a signed-in session; it is
 * called again to cancel a script. The limit is 4 shells and 4 one-off shells per user, and 32 in total. At the limit,
 * the longest-idle shell is closed, or SHELL-LIMIT is thrown if all are busy. Unused shells close after 20 minutes.
 */
export async function openShell(
  owner: string,
  connect: () => Promise<DdbSession>,
  place = '',
  login = '',
  isOneOff = false,
): Promise<string> {
  singleton('dolphindb-shell-sweeper', () =>
    startJob({
      name: 'query-sessions',
      title: { en: 'Close idle query sessions', zh: '关闭空闲的查询会话' },
      firstMs: 60_000,
      everyMs: 60_000,
      run: async () => sweep(),
    }),
  );
  makeRoom(owner, isOneOff);
  const session = (await connect()) as Session;
  // Any script may hold a secret, and a session with variables can no longer move.
  await closeOnError(session, () => protect(session, 'possible'));
  const id = randomUUID();
  shells().set(id, {
    id,
    owner,
    place,
    login,
    isOneOff,
    session,
    connect,
    lastUsed: performance.now(),
    running: 0,
  });
  return id;
}

const gone = () =>
  new AppError('SHELL-GONE', {
    en: 'This query session has ended, and its variables are lost.',
    zh: '该查询会话已结束，其中的变量已失效。',
    remedy: { en: 'Run the script again to start a new session.', zh: '请重新执行脚本以建立新会话。' },
  });

function find(id: string, owner: string): Shell {
  sweep();
  const shell = shells().get(id);
  if (shell && shell.owner === owner) return shell;
  throw gone();
}

async function busy<T>(shell: Shell, work: () => Promise<T>): Promise<T> {
  shell.running += 1;
  try {
    return await work();
  } finally {
    shell.running -= 1;
    shell.lastUsed = performance.now();
    if (!shell.session.open) end(shell);
  }
}

/** A script whose response is lost may have changed data. */
function withDoubt(error: unknown): unknown {
  if (!isDdbError(error, 'DDB-CLOSED', 'DDB-TIMEOUT')) return error;
  const remedy = {
    en: 'The script may have run fully or in part. Check the data before you run it again.',
    zh: '脚本可能已全部或部分执行，再次运行前请先检查数据。',
  };
  return new DdbError(error.code, { ...error.text, ...error.detail, remedy });
}

export const stopped = (by: string, error?: unknown): DdbError =>
  new DdbError('DDB-CANCELLED', {
    en: `Cancelled by ${by}.`,
    zh: `已由 ${by} 取消。`,
    seen: error ? toAppError(error).detail.seen : undefined,
  });

/**
 * Runs a script in a shell and returns the first page of the result; `shellPage` returns the rest. Throws
 * SHELL-GONE for a closed shell, and DDB-CANCELLED with the name of the user who cancelled the script.
 */
export async function runInShell(
  id: string,
  owner: string,
  script: string,
  options: RunOptions = {},
): Promise<ScriptOutcome> {
  const shell = find(id, owner);
  shell.stoppedBy = undefined;
  shell.outcome = busy(shell, async () => {
    const outcome = await runScript(shell.session, script, { timeoutMs: 300_000, ...options }).catch(
      (error: unknown) => {
        throw shell.stoppedBy ? stopped(shell.stoppedBy, error) : withDoubt(error);
      },
    );
    shell.last = outcome.result;
    return { ...outcome, result: toValue(outcome.result, { limit: SHELL_PAGE, ...options.page }) };
  });
  return shell.outcome;
}

/**
 * Waits for a shell's running script and returns its outcome, or that of the last script. Throws SHELL-GONE (even
 * if the shell exists but has run no script), and like `runInShell`.
 */
export async function shellOutcome(id: string, owner: string): Promise<ScriptOutcome> {
  const { outcome } = find(id, owner);
  if (!outcome) throw gone();
  return outcome;
}

/** Returns the owners of the shells connected to the node `place`, by server session id. */
export function shellOwners(place: string): Map<string, string> {
  const there = [...shells().values()].filter((shell) => shell.place === place);
  return new Map(there.map(({ session, owner }) => [String(session.id), owner]));
}

/** Records who is cancelling a session's work, so that its owner can be informed. */
export function noteStopped(place: string, sessionId: string, by: string): void {
  for (const shell of shells().values())
    if (shell.place === place && String(shell.session.id) === sessionId) shell.stoppedBy = by;
}

/** Identifies the requested shell: the page's existing shell, if any, and its node. */
interface WantedShell {
  shellId?: string | undefined;
  owner: string;
  place?: string;
  login?: string | undefined;
  isOneOff?: boolean | undefined;
}

/** Returns the id of the requested shell, or of a new one if it does not exist or has closed. Throws like `openShell`. */
export async function someShell(
  { shellId, owner, place = '', login = '', isOneOff }: WantedShell,
  connect: () => Promise<DdbSession>,
): Promise<string> {
  sweep();
  const shell = shells().get(shellId ?? '');
  return shell?.owner === owner && shell.place === place && shell.login === login
    ? shell.id
    : openShell(owner, connect, place, login, isOneOff);
}

export interface ScriptHooks extends Pick<RunOptions, 'onPrint'> {
  /** Called just before the script is sent. If it throws, the script does not run. */
  onOpen?(shellId: string): void;
}

/** Runs a script and returns the shell's id with the result. It never resends a script, because a lost connection hides how far it got. Throws as `openShell` and `runInShell`. */
export async function runInSomeShell(
  { script, ...wanted }: WantedShell & { script: string },
  connect: () => Promise<DdbSession>,
  { onOpen, ...options }: RunOptions & ScriptHooks = {},
): Promise<ScriptOutcome & { shellId: string }> {
  const shellId = await someShell(wanted, connect);
  onOpen?.(shellId);
  return { shellId, ...(await runInShell(shellId, wanted.owner, script, options)) };
}

/** Returns another page of the last result of a shell. */
export function shellPage(id: string, owner: string, page: Page): DdbValue {
  const shell = find(id, owner);
  shell.lastUsed = performance.now();
  return shell.last ? toValue(shell.last, { limit: SHELL_PAGE, ...page }) : { form: 'void' };
}

/** Uses a shell's session, which counts as busy until `work` ends. Throws SHELL-GONE. */
export async function inShell<T>(
  id: string,
  owner: string,
  work: (session: DdbSession) => Promise<T>,
): Promise<T> {
  const shell = find(id, owner);
  return busy(shell, () => work(shell.session));
}

/**
 * Cancels a shell's running script on behalf of `by`. Uses a second session of the same user, because the first is
 * busy with the call. The shell and its variables are kept. Returns the shell's place.
 */
export async function cancelShell(id: string, owner: string, by: string): Promise<string> {
  const shell = find(id, owner);
  shell.stoppedBy = by;
  const jobs = `deckJobs = exec rootJobId from getConsoleJobs() where sessionId = ${shell.session.id}\nif (size(deckJobs))\n    cancelConsoleJob(deckJobs)\n`;
  await closeAfter(await shell.connect(), (second) => second.run(jobs, { timeoutMs: 10_000 }));
  return shell.place;
}

/** Closes the shells that match and cancels their scripts on behalf of `by`. */
export async function endShells(
  matches: (shell: Pick<Shell, 'id' | 'owner' | 'place' | 'login'>) => boolean,
  by: string,
): Promise<void> {
  await Promise.all(
    [...shells().values()].filter(matches).map(async (shell) => {
      // An unresponsive server must not keep the account alive. Its script stops when the session closes.
      if (shell.running > 0) await cancelShell(shell.id, shell.owner, by).catch(() => undefined);
      end(shell);
    }),
  );
}

/** Closes all of a user's shells and cancels their scripts on behalf of `by`. */
export const endShellsOf = (owner: string, by: string): Promise<void> =>
  endShells((shell) => shell.owner === owner, by);
