import { Readable } from 'node:stream';
import { auditCsv } from '@/lib/audit/export';
import { AuditFilter } from '@/lib/audit/queries';
import { defineRoute } from '@/lib/auth/route';
import { getLocale } from '@/lib/i18n/locale';
import { download } from '../../download';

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
