import 'server-only';
import { Readable } from 'node:stream';
import { z } from 'zod';
import { auditPage } from '@/lib/audit-search/entries';
import { auditCsv } from '@/lib/audit-search/export';
import { detailsOf, shownEntry } from '@/lib/audit-search/shown-entry';
import { download } from '@/lib/core/http/download';
import { getLocale } from '@/lib/core/i18n/locale';
import { Moment } from '@/lib/core/input/dates';
import { AuditFilter } from '@/lib/platform/audit/queries';
import type { AuditEntry as Stored } from '@/lib/platform/db/generated/client';
import { numberCursor, Paging, pageOf, toPage } from '../paging';
import { request } from '../request';
import { Text, Time } from '../schemas';

const AuditEntry = z.object({
  id: z.number(),
  at: Time,
  userName: z.string().describe('For a token: "OWNER (API token NAME)".'),
  address: z.string().nullable(),
  action: z.string(),
  summary: Text,
  objectType: z.string().nullable(),
  objectId: z.string().nullable(),
  objectName: z.string().nullable(),
  outcome: z.string().describe('ok, refused, failed or begun.'),
  note: z.string().nullable().describe('The note or ticket that came with the change.'),
  details: z
    .record(z.string(), z.unknown())
    .describe('A script’s text is only for its author and administrators.'),
});
export type AuditEntry = z.infer<typeof AuditEntry>;

function entryView(row: Stored): AuditEntry {
  const { at, outcome, note, sentence } = shownEntry(row, 'en');
  const summary = { en: sentence, zh: shownEntry(row, 'zh').sentence };
  return { ...row, at, outcome, note: note || null, details: detailsOf(row), summary };
}

const read = { method: 'GET', role: 'viewer', on: 'any' } as const;

export const audit = {
  listAudit: request({
    ...read,
    path: '/audit',
    tag: 'Audit',
    summary: 'List audit entries, newest first',
    input: Paging.extend({
      clusterId: z.string().max(100).optional(),
      action: AuditFilter.shape.action.describe(
        'Only entries with this action name. A prefix also works: `run.` matches all actions on runs.',
      ),
      from: Moment.optional().describe('Only entries at or after this time.'),
      to: Moment.optional().describe('Only entries before this time.'),
      search: AuditFilter.shape.text.describe(
        'Only entries that show this text in the console, in either language and ignoring case.',
      ),
    }),
    output: pageOf(AuditEntry),
    async run({ clusterId, action, from, to, search, ...paging }, { access, userId }, { http }) {
      const where = {
        ...(clusterId && { objectType: 'cluster', objectId: clusterId }),
        at: { gte: from && new Date(from), lt: to && new Date(to) },
      };
      const filter = { text: search, action, before: numberCursor(paging) };
      const view = { size: paging.limit + 1, userId, where, signal: http.signal };
      const { rows } = await auditPage(filter, access, view);
      return toPage(rows.map(entryView), paging, ({ id }) => id);
    },
  }),
  exportAudit: request({
    ...read,
    download: 'text/csv',
    input: AuditFilter,
    async run(filter, actor) {
      const lines = Readable.from(await auditCsv(filter, await getLocale(), actor));
      return download(`audit-${new Date().toISOString().slice(0, 10)}.csv`, 'text/csv', lines);
    },
  }),
};
