import { type CannotTell, cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { versionNumberIn } from '@/lib/core/lint/version';
import { singleton } from '@/lib/core/singleton';
import { unreadableReply } from './cannot-tell';
import { redactError } from './redact';
import type { CallOptions, DdbSession } from './session-types';
import { scalar } from './values';

const START_TIMEOUT_MS = 60_000;

/**
 * Requests the leader to start data and compute nodes through their agents. Returns once the request is sent, so
 * poll `clusterPerf` for the outcome.
 */
export async function startNodes(session: DdbSession, aliases: string[]): Promise<void> {
  if (aliases.length > 0) await session.call('startDataNode', [aliases], { timeoutMs: START_TIMEOUT_MS });
}

/** Requests the leader to stop data and compute nodes. Returns once the request is sent. */
export async function stopNodes(session: DdbSession, aliases: string[]): Promise<void> {
  if (aliases.length > 0) await session.call('stopDataNode', [aliases], { timeoutMs: START_TIMEOUT_MS });
}

/** Resolves if the node replies at all, even in a way that Deck cannot read. */
export async function ping(session: DdbSession, options: CallOptions): Promise<true> {
  await session
    .call('getNodeAlias', [], options)
    .catch((error) => cannotTellOf(error) ?? Promise.reject(error));
  return true;
}

export interface ServerVersion {
  /** The whole text, e.g. `3.00.2.1 2024.11.15 LINUX x86_64`. */
  full: string;
  /** E.g. `3.00.2.1`. */
  number: string;
  /** The server's reply said nothing, so this is the version that is installed on its host. */
  untold?: CannotTell;
}

type InstalledVersion = () => Promise<string | undefined>;

const installed = () => singleton('installed-versions', () => new Map<string, InstalledVersion>());

/** Tells `version` how to ask the host of the node that was last verified at a site. */
export function setInstalledVersion(site: string, read: InstalledVersion): void {
  installed().set(site, read);
}

/** Returns the version of the connected node. */
export async function version(session: DdbSession, options: CallOptions = {}): Promise<ServerVersion> {
  try {
    const full = String(scalar(await session.call('version', [], options)) ?? '');
    const number = versionNumberIn(full);
    if (!number)
      throw unreadableReply('version', `no version number in "${redactError(full).slice(0, 100)}"`);
    return { full, number };
  } catch (error) {
    const untold = cannotTellOf(error);
    const number = untold && (await installed().get(session.site)?.());
    if (!number) throw error;
    return { full: number, number, untold };
  }
}

/** Returns whether a data node has finished loading its metadata. `state` 1 alone does not mean that it can serve queries. */
export async function isDataNodeReady(session: DdbSession, options: CallOptions = {}): Promise<boolean> {
  const answer = String(scalar(await session.call('isDataNodeInitialized', [], options)));
  if (['true', '1'].includes(answer.toLowerCase())) return true;
  if (['false', '0'].includes(answer.toLowerCase())) return false;
  throw unreadableReply('isDataNodeInitialized', `expected true or false, received ${answer.slice(0, 20)}`);
}

const SINGLE_MODE = 3;

/** Returns whether the connected node is a standalone server. */
export async function isSingleMode(session: DdbSession, options: CallOptions = {}): Promise<boolean> {
  return scalar(await session.call('getNodeType', [], options)) === SINGLE_MODE;
}
