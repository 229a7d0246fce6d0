import { healthz } from '@/lib/status/healthz';

/** For load balancers: 200 only from the active Deck. A standby responds before Next does (lib/standby/notice.ts). */
export async function GET(): Promise<Response> {
  const { engine, status } = await healthz();
  // With a full disk the console still works and reports the problem.
  const ready = engine && status;
  return Response.json(
    { ready, state: ready ? 'active' : 'starting' },
    { status: ready ? 200 : 503, headers: { 'Cache-Control': 'no-store' } },
  );
}
