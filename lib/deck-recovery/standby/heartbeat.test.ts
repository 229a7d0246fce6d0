import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { closeAll } from '@/lib/core/async/shutdown';
import { jobMetricsText } from '@/lib/core/scheduler/metrics';
import { jobStates } from '@/lib/core/scheduler/scheduler';
import { httpSink } from '@/lib/testing/alerts/http-sink';
import { startHeartbeat } from './heartbeat';

const settings = vi.hoisted(() => ({ DECK_HEARTBEAT_URL: '', DECK_HEARTBEAT_SECONDS: 0.01 }));
vi.mock('@/lib/core/env', async (original) => {
  const real = await original<typeof import('@/lib/core/env')>();
  return { ...real, env: () => ({ ...real.env(), ...settings }) };
});
vi.mock('@/lib/monitoring/status/healthz', () => ({ healthz: async () => ({ ok: true }) }));

const state = () => jobStates().find(({ name }) => name === 'heartbeat');

afterEach(closeAll);

test('a heartbeat that the monitor rejects is a failing job until one is accepted', async () => {
  const sink = await httpSink();
  onTestFinished(sink.close);
  sink.answer = (response) => void response.writeHead(503).end();
  settings.DECK_HEARTBEAT_URL = sink.url;
  startHeartbeat();
  await vi.waitFor(() => expect(state()?.health).toBe('failing'), 10_000);
  expect(state()?.lastError?.seen).toBe('HTTP 503');
  expect(await jobMetricsText()).toContain('deck_job_failing{name="heartbeat"} 1');
  sink.answer = (response) => void response.end();
  await vi.waitFor(() => expect(state()?.health).toBe('ok'), 10_000);
});
