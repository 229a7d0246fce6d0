import { isAppError } from '@/lib/core/errors/errors';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { clockOffset, readDate } from './clock';
import { HostFacts } from './facts-schema';
import { parseFacts } from './parse-facts';
import { rootScript, userScript } from './script';

const TIMEOUT_MS = 30_000;

/**
 * Returns facts about a host and about `directories` on it (e.g. the planned installation directory). Runs one
 * script as the user and, if the credential allows it, another as root in parallel. Throws like `exec`.
 */
export async function gatherFacts(
  conn: HostConnection,
  { directories = [], login }: { directories?: string[]; login?: string } = {},
): Promise<HostFacts> {
  const samples: { hostMs: number; arrivedAt: number }[] = [];
  let clockNext = false;
  const onLine = (stream: 'out' | 'err', line: string) => {
    const arrivedAt = Date.now();
    const hostMs = stream === 'out' && clockNext ? readDate(line) : undefined;
    if (hostMs !== undefined) samples.push({ hostMs, arrivedAt });
    clockNext = line === '@@deck clock';
  };
  const sentAt = Date.now();
  const [user, root] = await Promise.all([
    conn.exec(userScript(directories), { timeoutMs: TIMEOUT_MS, onLine, label: 'gather facts' }),
    asRoot(conn),
  ]);
  const parsed = parseFacts(user.stdout, root.output);
  const clock = {
    ...parsed.clock,
    ...(samples.length > 0 ? clockOffset(sentAt, samples) : { offsetMs: 0, uncertaintyMs: 0 }),
  };
  return HostFacts.parse({
    ...parsed,
    clock,
    login,
    root: root.state,
    refusal: root.refusal,
    gatheredAt: sentAt,
  });
}

async function asRoot(
  conn: HostConnection,
): Promise<{ state: HostFacts['root']; output?: string; refusal?: string }> {
  try {
    const result = await conn.exec(rootScript(), {
      timeoutMs: TIMEOUT_MS,
      root: true,
      label: 'gather facts as root',
    });
    return { state: 'yes', output: result.stdout };
  } catch (error) {
    if (isAppError(error) && error.code === 'SSH-NO-SUDO') return { state: 'no', refusal: error.detail.seen };
    if (isAppError(error) && error.code === 'SSH-SUDO-PASSWORD') return { state: 'wrong-password' };
    throw error;
  }
}
