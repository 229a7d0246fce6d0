import 'server-only';
import { setTimeout as sleep } from 'node:timers/promises';
import { type EventWriter, eventStream } from '@/lib/core/http/sse';
import { logger } from '@/lib/core/logger';
import { eachChange } from './events';
import { followLog } from './log-reader';
import { getRunView } from './queries';

const CHANGE_MS = 200;
const BUFFER_BYTES = 256 * 1024;

export interface RunStreamOptions {
  runId: string;
  /** Number of the last log line that the reader has. */
  after: number;
  /** Aborted when the reader disconnects. */
  signal: AbortSignal;
}

/**
 * Returns the server-sent events of one run: `run` (RunView) at the start and after changes, `log` (LogLine[], id =
 * last number) without gaps or duplicates, and a heartbeat comment.
 */
export function runEventStream({ runId, after, signal }: RunStreamOptions): ReadableStream<Uint8Array> {
  return eventStream(signal, BUFFER_BYTES, (out, end) => {
    out.keepAlive();
    Promise.all([sendViews(runId, out), sendLogs(runId, after, out)]).then(end, (error) => {
      if (!out.signal.aborted) logger().error({ err: error, runId }, 'run event stream failed');
      end();
    });
  });
}

async function sendViews(runId: string, out: EventWriter): Promise<void> {
  const { signal } = out;
  for await (const _ of eachChange(runId, ['changed', 'step', 'progress'], signal)) {
    out.event('run', await getRunView(runId));
    await sleep(CHANGE_MS, undefined, { signal }).catch(() => undefined);
  }
}

async function sendLogs(runId: string, after: number, out: EventWriter): Promise<void> {
  for await (const lines of followLog(runId, after, out.signal)) {
    out.event('log', lines, lines.at(-1)?.seq);
    await out.room();
  }
}
