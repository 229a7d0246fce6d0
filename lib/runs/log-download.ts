import 'server-only';
import type { Locale } from '@/lib/core/text';
import { type LogQuery, readLog } from './log-reader';
import type { LogLine } from './view';

/** Returns the stored log as text in one language, streamed page by page as the reader consumes it. */
export function logTextStream(runId: string, query: LogQuery, locale: Locale): ReadableStream<Uint8Array> {
  const encoder = new TextEncoder();
  let last = query.after ?? 0;
  return new ReadableStream({
    async pull(controller) {
      const lines = await readLog(runId, { ...query, after: last });
      const end = lines.at(-1);
      if (!end) return controller.close();
      last = end.seq;
      controller.enqueue(encoder.encode(lines.map((line) => textLine(line, locale)).join('')));
    },
  });
}

function textLine({ at, stepKey, stream, text, zh = text }: LogLine, locale: Locale): string {
  return `${at} ${stepKey ?? '-'} ${stream} ${locale === 'zh' ? zh : text}\n`;
}
