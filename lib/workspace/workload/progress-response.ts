import 'server-only';
import { onShutdown } from '@/lib/core/async/shutdown';
import { publicError } from '@/lib/core/http/http';
import { eventStreamHeaders } from '@/lib/core/http/sse';
import { forScripts } from '@/lib/core/remedies/for-scripts';
import { withRemedies } from '@/lib/core/remedies/remedies';
import type { WorkloadProgress } from './types';

const REPORT_MS = 250;
/** Progress is repeated while nothing moves, so that no proxy closes the stream. */
const REPEAT_MS = 5000;

interface Watched {
  signal: AbortSignal;
  onProgress(progress: WorkloadProgress): void;
}

/** Streams the progress of `work`, then its result or error. Closing the stream cancels the work. */
export function progressResponse(
  { signal: caller, isForScript }: { signal: AbortSignal; isForScript: boolean },
  work: (watched: Watched) => Promise<object>,
): Response {
  const stop = new AbortController();
  const { signal } = stop;
  const cancel = () => stop.abort();
  let isOpen = true;
  const start = async (controller: ReadableStreamDefaultController<Uint8Array>) => {
    let progress: WorkloadProgress = { readBytes: 0, totalBytes: 0 };
    let sent = progress;
    let sentAt = 0;
    const write = (event: string, data: object) =>
      signal.aborted || controller.enqueue(Buffer.from(`event: ${event}\ndata: ${JSON.stringify(data)}\n\n`));
    const report = () => {
      if (progress === sent && sentAt && performance.now() - sentAt < REPEAT_MS) return;
      sent = progress;
      sentAt = performance.now();
      write('progress', progress);
    };
    const timer = setInterval(report, REPORT_MS);
    const forget = onShutdown(cancel);
    caller.addEventListener('abort', cancel, { signal });
    if (caller.aborted) cancel();
    report();
    try {
      const onProgress = (latest: WorkloadProgress) => {
        progress = latest;
      };
      const workload = await work({ signal, onProgress });
      report();
      write('result', workload);
    } catch (error) {
      if (signal.aborted) return;
      const problem = withRemedies(publicError(error));
      write('problem', isForScript ? forScripts(problem) : problem);
    } finally {
      clearInterval(timer);
      forget();
      cancel();
      if (isOpen) controller.close();
    }
  };
  const body = new ReadableStream<Uint8Array>({
    start: (controller) => void start(controller),
    cancel() {
      isOpen = false;
      cancel();
    },
  });
  return new Response(body, { headers: eventStreamHeaders });
}
