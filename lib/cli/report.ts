import type { Finding, Severity } from '@/lib/core/findings/finding';
import { forScripts } from '@/lib/core/remedies/for-scripts';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { show } from '@/lib/core/show';
import { counted, type Locale, pick } from '@/lib/core/text';
import { advise } from './advice/advise';
import { printable, printableJson } from './printable';

export const severityWords: Record<Locale, Record<Severity, string>> = {
  en: { error: 'error', warning: 'warning', info: 'info' },
  zh: { error: '错误', warning: '警告', info: '提示' },
};

/** Returns findings as a JSON array of `{rule, severity, file, line?, message}` in one language, with `seen` and `remedy` where there are any. */
export function asJson(findings: readonly Finding[], locale: Locale): string {
  const rows = withRemedies(findings).map(
    ({ rule, severity, file, line, alias, host, message, seen, remedy }) => ({
      rule,
      severity,
      file: file ?? '',
      line,
      message: pick(message, locale),
      alias,
      host,
      seen,
      remedy: remedy && pick(remedy, locale),
    }),
  );
  return printableJson(rows);
}

/**
 * Returns findings as aligned lines `severity rule file:line message` with a summary as the last line. Each distinct
 * remedy is printed once, indented under its first finding.
 */
export function asText(findings: readonly Finding[], locale: Locale): string {
  const rows = forScripts(withRemedies(findings)).map(
    ({ rule, severity, file = '', line, message, remedy }) => ({
      severity: severityWords[locale][severity],
      rule,
      place: show(file) + (line === undefined ? '' : `:${line}`),
      message: pick(message, locale),
      remedy: remedy && advise(remedy, locale, {}),
    }),
  );
  const width = (key: 'severity' | 'rule' | 'place') =>
    rows.reduce((max, row) => Math.max(max, row[key].length), 0);
  const severity = width('severity');
  const rule = width('rule');
  const location = Math.min(width('place'), 60);
  const printed = new Set<string>();
  const lines = rows.flatMap((row) => {
    const line = `${row.severity.padEnd(severity)}  ${row.rule.padEnd(rule)}  ${row.place.padEnd(location)}  ${row.message}`;
    if (!row.remedy || printed.has(row.remedy)) return [line];
    printed.add(row.remedy);
    return [line, ...row.remedy.split('\n').map((part) => `    ${part}`)];
  });
  return printable([...lines, summary(findings, locale), ''].join('\n'));
}

function summary(findings: readonly Finding[], locale: Locale): string {
  const count = (severity: Severity) => findings.filter((finding) => finding.severity === severity).length;
  const errors = count('error');
  const warnings = count('warning');
  const infos = count('info');
  if (locale === 'zh') return `${errors} 个错误，${warnings} 个警告，${infos} 条提示`;
  return `${counted(errors, 'error')}, ${counted(warnings, 'warning')}, ${infos} info`;
}
