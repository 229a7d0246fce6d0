import 'server-only';
import { fetch } from 'undici';
import { env } from '@/lib/env';
import { logger } from '@/lib/logger';
import { proxyDispatcher } from '@/lib/proxy';
import { onShutdown } from '@/lib/shutdown';
import { healthz } from '@/lib/status/healthz';

const TIMEOUT_MS = 10_000;

/** Returns why the call failed, without the URL: its path is usually a secret. */
async function call(url: string): Promise<string | undefined> {
  const dispatcher = proxyDispatcher();
  try {
    const { status } = await fetch(url, {
      dispatcher,
      redirect: 'manual',
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    return status < 300 ? undefined : `HTTP ${status}`;
  } catch (error) {
    const { name, cause } = error as Error & { cause?: { code?: string } };
    return cause?.code ?? name;
  } finally {
    await dispatcher.destroy();
  }
}

/** Calls DECK_HEARTBEAT_URL at intervals while Deck is healthy, so that an outside monitor notices when the calls stop. */
export function startHeartbeat(): void {
  const { DECK_HEARTBEAT_URL: url, DECK_HEARTBEAT_SECONDS: seconds } = env();
  if (!url) return;
  let lastProblem: string | undefined;
  const beat = async (): Promise<void> => {
    const { ok } = await healthz().catch(() => ({ ok: false }));
    const problem = ok ? await call(url) : 'Deck is not healthy';
    if (problem && problem !== lastProblem) logger().warn({ problem }, 'the heartbeat was not delivered');
    lastProblem = problem;
  };
  const timer = setInterval(beat, seconds * 1000).unref();
  onShutdown(() => clearInterval(timer));
  void beat();
}
