// Keeps requests that rely on a failed reader from being sent, so that nothing acts on their replies (ADR 088).

import { AsyncLocalStorage } from 'node:async_hooks';
import { failuresIn, gatedReaders, type ReaderTest, readers, reliesOn } from '@/lib/core/dolphindb/readers';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { below } from '@/lib/core/lint/version';
import { singleton } from '@/lib/core/singleton';
import { unreadableReply } from './cannot-tell';
import { type NodeAddress, policyOf } from './node-policy';
import { version } from './nodes';
import { wordsIn } from './reply-shape';
import type { CallOptions, DdbSession } from './session-types';

const testing = singleton('reader-gate', () => new AsyncLocalStorage<true>());
const versions = new WeakMap<DdbSession, string>();
const TESTED = new RegExp([...new Set(gatedReaders.map((name) => readers[name].call))].join('|'));

/** Lets the requests of a test through. */
export const ungated = <T>(test: () => Promise<T>): Promise<T> => testing.run(true, test);

export const isGated = (request: string): boolean => TESTED.test(request) && !testing.getStore();

/** True if the gate threw this error. */
export const isOfFailedReader = (error: unknown): boolean => error instanceof Error && 'reader' in error;

/** Returns the version under which a node's results are stored. It is empty if the node does not tell. */
export async function testedVersion(session: DdbSession, options: CallOptions = {}): Promise<string> {
  try {
    if (!versions.has(session)) versions.set(session, (await version(session, options)).number);
  } catch (error) {
    if (!cannotTellOf(error)) throw error;
  }
  return versions.get(session) ?? '';
}

/** Returns the test that counts for a node. An upgrade tests the new version last, so the old results count until then. */
export function testFor(tests: ReaderTest[], version: string, isUpgrading: boolean): ReaderTest | undefined {
  const own = tests.find((test) => test.version === version);
  return own ?? (isUpgrading ? tests.findLast((test) => below(test.version, version)) : undefined);
}

/** Throws "cannot tell" if the request relies on a reader that has failed on this node's version. */
export async function passGate(
  session: DdbSession,
  node: NodeAddress,
  request: string,
  { timeoutMs, signal }: CallOptions,
): Promise<void> {
  const policy = await policyOf(node);
  const tests = (await policy?.readerTests?.()) ?? [];
  const failureIn = (test: ReaderTest | undefined) =>
    failuresIn(test).find(
      ({ reader }) => gatedReaders.includes(reader) && reliesOn(wordsIn(request), reader),
    );
  if (!tests.some(failureIn)) return;
  const running = await testedVersion(session, { timeoutMs, signal });
  const failure = failureIn(testFor(tests, running, policy?.isUpgrading ?? false));
  if (!failure) return;
  const { reader, seen } = failure;
  throw Object.assign(unreadableReply(readers[reader].call, `on a scratch table, ${seen}`), { reader });
}
