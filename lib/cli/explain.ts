import { ownMessage } from '@/lib/core/diagnosis/explain';
import type { UnknownErrors } from '@/lib/core/diagnosis/unknown-errors';
import { show } from '@/lib/core/show';
import { type Locale, pick } from '@/lib/core/text';
import { maskLikelySecrets } from '@/lib/monitoring/logs/redactor';
import { redactError } from '@/lib/protocols/dolphindb/redact';
import { explainLog, type Trouble } from './explain-logs';
import type { Options } from './options';
import { printable, printableJson } from './printable';

const UNKNOWN_SHOWN = 10;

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

function unknownReport(file: string, unknown: UnknownErrors, locale: Locale): string {
  if (unknown.total === 0) return '';
  const heading = {
    en: `Errors that Deck does not recognise: ${unknown.total}. The most frequent:`,
    zh: `有 ${unknown.total} 条错误 Deck 无法识别，其中最常见的是：`,
  };
  const rows = unknown
    .mostFrequent(UNKNOWN_SHOWN)
    .map(
      ({ count, line, lineNumber }) =>
        `    ${count}×  ${show(file)}:${lineNumber}  ${redactError(maskLikelySecrets(ownMessage(line)))}\n`,
    );
  return printable(`${pick(heading, locale)}\n${rows.join('')}`);
}

/** Runs `deck explain`. An unreadable file gives exit code 2, but what the other files show is still printed. */
export async function explainFiles(files: string[], { json, locale }: Options): Promise<number> {
  const all: Trouble[] = [];
  let others = '';
  let failed = false;
  for (const file of files.length > 0 ? files : ['-']) {
    const { troubles, unknown, unreadable } = await explainLog(file);
    all.push(...troubles);
    others += unknownReport(file, unknown, locale);
    if (unreadable) process.stderr.write(`${unreadable}\n`);
    failed ||= unreadable !== undefined;
  }
  // An empty list would claim that nothing is wrong.
  if (!failed || all.length > 0) process.stdout.write(report(all, json, locale));
  // Scripts take every element of the JSON array for a known problem.
  if (others) (json ? process.stderr : process.stdout).write(others);
  if (failed) return 2;
  return all.some(({ impact }) => impact !== 'routine') ? 1 : 0;
}
