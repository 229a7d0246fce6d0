import { show } from '@/lib/core/show';
import { type Locale, pick } from '@/lib/core/text';
import { explainLog, type Trouble } from './explain-logs';
import type { Options } from './options';
import { printable, printableJson } from './printable';

/** Formats problems as a JSON array, or as two lines each. */
function report(troubles: readonly Trouble[], json: boolean, locale: Locale): string {
  const rows = troubles.map(({ code, line, file, cause, remedy, seen, refId, impact }) => ({
    code,
    line,
    file,
    text: pick(cause, locale),
    remedy: pick(remedy, locale),
    seen,
    refId,
    severity: impact === 'routine' ? 'info' : 'error',
  }));
  if (json) return printableJson(rows);
  return rows
    .map(({ code, line, file, text, remedy }) => `${code}  ${show(file)}:${line}  ${text}\n    ${remedy}\n`)
    .map(printable)
    .join('');
}

/** Runs `deck explain`. An unreadable file gives exit code 2, but what the other files show is still printed. */
export async function explainFiles(files: string[], { json, locale }: Options): Promise<number> {
  const all: Trouble[] = [];
  let failed = false;
  for (const file of files.length > 0 ? files : ['-']) {
    const { troubles, unreadable } = await explainLog(file);
    all.push(...troubles);
    if (unreadable) process.stderr.write(`${unreadable}\n`);
    failed ||= unreadable !== undefined;
  }
  // An empty list would claim that nothing is wrong.
  if (!failed || all.length > 0) process.stdout.write(report(all, json, locale));
  if (failed) return 2;
  return all.some(({ impact }) => impact !== 'routine') ? 1 : 0;
}
