import 'server-only';
import { env } from '@/lib/core/env';
import { AppError } from '@/lib/core/errors/errors';
import { outbound } from '@/lib/core/http/outbound';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { healthz } from '@/lib/monitoring/status/healthz';

const TIMEOUT_MS = 10_000;

/** Returns why the call failed, without the URL: its path is usually a secret. */
async function call(url: string): Promise<string | undefined> {
  const { fetch, proxyDispatcher } = await outbound();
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

async function beat(url: string): Promise<void> {
  const { ok } = await healthz();
  const problem = ok ? await call(url) : 'Deck is not healthy';
  if (problem)
    throw new AppError('HEARTBEAT-FAILED', {
      en: 'The heartbeat was not delivered.',
      zh: '心跳未能送达。',
      remedy: {
        en: 'Check /healthz, DECK_HEARTBEAT_URL and the proxy variables. The address must respond without a redirect.',
        zh: '请检查 /healthz、DECK_HEARTBEAT_URL 和代理变量。该地址不能返回重定向。',
      },
      seen: problem,
    });
}

/** Calls DECK_HEARTBEAT_URL at intervals while Deck is healthy, so that an outside monitor notices when the calls stop. */
export function startHeartbeat(): void {
  const { DECK_HEARTBEAT_URL: url, DECK_HEARTBEAT_SECONDS: seconds } = env();
  if (!url) return;
  startJob({
    name: 'heartbeat',
    title: { en: 'Send the heartbeat', zh: '发送心跳' },
    firstMs: 0,
    everyMs: seconds * 1000,
    run: () => beat(url),
  });
}
