import { readiness } from '@/lib/monitoring/status/healthz';

/** For load balancers: 200 only from the active Deck. A standby responds before Next does (lib/deck-recovery/standby/notice.ts). */
export async function GET(): Promise<Response> {
  const state = await readiness();
  const ready = state === 'active';
  return Response.json(
    { ready, state },
    { status: ready ? 200 : 503, headers: { 'Cache-Control': 'no-store' } },
  );
}
