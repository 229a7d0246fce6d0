import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { traceShell } from '@/lib/core/commands/trace';
import { dial } from './dial';
import { Link } from './link';
import { startRun } from './start-run';
import type { SshTarget } from './types';
import { killGroup, type RemoteProcess, wrap } from './wrap';

const KILL_TIMEOUT_MS = 8000;
/** Delays before each attempt to reconnect to a host with an orphaned command. */
const REAP_PAUSES_MS = [1000, 4000, 10_000, 20_000, 30_000, 60_000];

interface Orphan {
  process: RemoteProcess;
  root: boolean;
}

/** Commands whose connection was lost before they ended, by host and user. */
const orphans = new Map<string, Orphan[]>();

/** Kills a command's process group: over a second channel or, if the connection is lost, over the next connection. */
export async function endRemote(link: Link, process: RemoteProcess, root: boolean): Promise<void> {
  if (!link.gone && (await tryKill(link, { process, root }))) return;
  const key = keyOf(link.target);
  const list = orphans.get(key);
  if (list) list.push({ process, root });
  else {
    orphans.set(key, [{ process, root }]);
    void reap(link.target);
  }
}

/** Kills what an earlier, lost connection to the same host left running. Called on each new connection. */
export async function endOrphans(link: Link): Promise<void> {
  const key = keyOf(link.target);
  const list = orphans.get(key);
  if (!list) return;
  const ended = await Promise.all(list.map((orphan) => tryKill(link, orphan)));
  const left = (orphans.get(key) ?? []).filter(
    (orphan) => !list.includes(orphan) || !ended[list.indexOf(orphan)],
  );
  if (left.length > 0) orphans.set(key, left);
  else orphans.delete(key);
}

async function reap(target: SshTarget): Promise<void> {
  for (const pauseMs of REAP_PAUSES_MS) {
    await sleep(pauseMs, undefined, { ref: false });
    if (!orphans.has(keyOf(target))) return;
    await reapOnce(target).catch(() => {});
  }
  orphans.delete(keyOf(target));
}

async function reapOnce(target: SshTarget): Promise<void> {
  const link = new Link(await dial(target, { timeoutMs: KILL_TIMEOUT_MS }), target);
  await endOrphans(link).finally(() => link.end());
}

async function tryKill(link: Link, { process, root }: Orphan): Promise<boolean> {
  try {
    const how = link.becoming(root);
    const nonce = `deck-${randomBytes(6).toString('hex')}`;
    const command = killGroup(process);
    traceShell({ command });
    const line = wrap(command, { nonce, ...how, watch: false });
    const open = () => link.openExec(line, AbortSignal.timeout(KILL_TIMEOUT_MS));
    const run = await startRun(link, open, { nonce, ...how }, { timeoutMs: KILL_TIMEOUT_MS });
    const ending = await Promise.race([run.ended, sleep(KILL_TIMEOUT_MS, undefined, { ref: false })]);
    await run.leaveSudo();
    if (!ending) run.abandon();
    return ending?.code === 0;
  } catch {
    return false;
  }
}

function keyOf({ address, port, username }: SshTarget): string {
  return `${username}@${address}:${port}`;
}
