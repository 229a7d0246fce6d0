import 'server-only';
import { csvLine, csvMark, noFormula } from '@/lib/core/format/csv';
import { zoned } from '@/lib/core/format/zones';
import { visibleLines } from '@/lib/core/show';
import type { Locale } from '@/lib/core/text';
import type { AuditFilter } from '@/lib/platform/audit/queries';
import { labelled } from '@/lib/platform/audit/sentences';
import { type Actor, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { AuditEntry } from '@/lib/platform/db/generated/client';
import { auditPage } from './entries';
import { shownEntry } from './shown-entry';

const heads = {
  en: ['Time', 'User', 'Address', 'Cluster', 'Action', 'Outcome', 'Details', 'Code', 'Note'],
  zh: ['时间', '用户', '来源地址', '集群', '操作', '结果', '详情', '代码', '备注'],
};

function lineOf(row: AuditEntry, locale: Locale, zone: string | undefined): string {
  const { address, cluster, sentence, outcomeWord, pairs, action, note } = shownEntry(row, locale);
  const details = pairs.map((pair) => labelled(pair, locale)).join('\n');
  const cells = [
    zoned(row.at.getTime(), zone),
    row.userName,
    address,
    cluster,
    sentence,
    outcomeWord,
    details,
    action,
    note,
  ];
  return csvLine(cells.map(noFormula).map(visibleLines));
}

async function* linesOf(
  filter: AuditFilter,
  locale: Locale,
  { access, userId }: Actor,
): AsyncGenerator<string> {
  yield csvMark + csvLine(heads[locale]);
  for (let before = filter.before; ; ) {
    const { rows, next } = await auditPage({ ...filter, ...(before && { before }) }, access, { userId });
    yield rows.map((row) => lineOf(row, locale, filter.zone)).join('');
    if (next === undefined) return;
    before = next;
  }
}

/** Streams the matching rows as CSV in the user's language, in batches. Audits the export, but does not include that row. */
export async function auditCsv(
  filter: AuditFilter,
  locale: Locale,
  actor: Actor,
): Promise<AsyncGenerator<string>> {
  const last = await db().auditEntry.findFirst({ select: { id: true }, orderBy: { id: 'desc' } });
  await writeAudit(db(), actor, { action: 'audit.export', details: filter });
  return linesOf({ before: (last?.id ?? 0) + 1, ...filter }, locale, actor);
}
