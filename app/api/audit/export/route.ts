import { Readable } from 'node:stream';
import { download } from '@/lib/core/http/download';
import { getLocale } from '@/lib/core/i18n/locale';
import { defineRoute } from '@/lib/identity/auth/route';
import { auditCsv } from '@/lib/platform/audit/export';
import { AuditFilter } from '@/lib/platform/audit/queries';

/** The filtered audit log as a file. */
export const GET = defineRoute(
  'viewer',
  AuditFilter,
  async (filter, { actor }) => {
    const lines = Readable.from(await auditCsv(filter, await getLocale(), actor));
    return download(`audit-${new Date().toISOString().slice(0, 10)}.csv`, 'text/csv', lines);
  },
  { on: 'any' },
);
