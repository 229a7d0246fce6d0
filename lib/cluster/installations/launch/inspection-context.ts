import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { HostContext } from '@/lib/runs/action';

const INSPECT_MS = 60_000;

export function inspectionBase(clusterId: string): Omit<HostContext, 'conn' | 'connect' | 'signal'> {
  const title = { en: 'Inspect launchers', zh: '检查启动方式' };
  return {
    runId: '',
    clusterId,
    step: { key: 'inspect', title, action: 'inspect', args: {}, timeoutMs: INSPECT_MS },
    log: () => undefined,
    progress: () => undefined,
  };
}

/** Returns the context for inspecting launchers outside a run. */
export function inspectionContext(clusterId: string, conn: HostConnection): HostContext {
  return {
    ...inspectionBase(clusterId),
    signal: AbortSignal.timeout(INSPECT_MS),
    connect: async () => conn,
    conn,
  };
}
