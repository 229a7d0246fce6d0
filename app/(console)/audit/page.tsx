import type { Metadata } from 'next';
import { AuditTable } from '@/components/platform/audit/audit-table';
import { AuditFilterForm } from '@/components/platform/audit/filter-form';
import { addressOf } from '@/components/platform/audit/words';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { EmptyState, PageHeader, Panel } from '@/components/ui/panel';
import { auditPage } from '@/lib/audit-search/entries';
import { shownEntry } from '@/lib/audit-search/shown-entry';
import { getLocale, getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { AuditFilter, auditActions } from '@/lib/platform/audit/queries';
import { auditSentence } from '@/lib/platform/audit/sentences';

export const metadata: Metadata = { title: 'Audit · 审计' };

const PAGE_SIZE = 25;

type Params = Record<string, string | string[] | undefined>;

function readFilter(params: Params): AuditFilter {
  const given = Object.fromEntries(
    Object.entries(params).filter(([, value]) => typeof value === 'string' && value !== ''),
  );
  const parsed = AuditFilter.safeParse(given);
  return parsed.success ? parsed.data : {};
}

export default async function AuditPage({ searchParams }: { searchParams: Promise<Params> }) {
  const { access, id: userId } = await pageUser('viewer', 'any');
  const params = await searchParams;
  const filter = readFilter(params);
  const housekeeping = params.housekeeping === 'shown' ? 'shown' : undefined;
  // Choosing an action asks for its entries, routine or not.
  const hidesHousekeeping = !housekeeping && !filter.action;
  const [t, locale, { rows, next }, actions] = await Promise.all([
    getT(),
    getLocale(),
    auditPage(filter, access, { size: PAGE_SIZE, hidesHousekeeping, userId }),
    auditActions(access),
  ]);
  const pageAt = (before?: number): string => addressOf('/audit', { ...filter, housekeeping, before });
  return (
    <>
      <PageHeader
        title={t({ en: 'Audit', zh: '审计' })}
        lead={
          filter.action ? undefined : (
            <>
              {housekeeping
                ? t({ en: 'All entries, newest first. ', zh: '全部记录，最新的在前。' })
                : t({
                    en: 'Deck’s routine entries are hidden, but exports include them. ',
                    zh: '已隐藏 Deck 的例行记录，导出时仍会包含。',
                  })}
              <Link
                className="text-accent underline"
                href={addressOf('/audit', {
                  ...filter,
                  before: undefined,
                  housekeeping: housekeeping ? undefined : 'shown',
                })}
              >
                {housekeeping
                  ? t({ en: 'Hide routine entries', zh: '隐藏例行记录' })
                  : t({ en: 'Show routine entries', zh: '显示例行记录' })}
              </Link>
            </>
          )
        }
      />
      <Panel>
        <AuditFilterForm
          filter={filter}
          housekeeping={housekeeping}
          actions={actions.map((id) => ({ id, name: auditSentence({ action: id }, locale) }))}
        />
        {rows.length > 0 ? (
          <AuditTable entries={rows.map((row) => shownEntry(row, locale))} />
        ) : (
          <EmptyState title={t({ en: 'No entries match.', zh: '没有符合条件的记录。' })} />
        )}
        <p className="flex gap-2 p-3 empty:hidden">
          {filter.before ? (
            <Link className={buttonClass()} href={pageAt()}>
              {t({ en: 'Newest entries', zh: '最新的记录' })}
            </Link>
          ) : null}
          {next ? (
            <Link className={buttonClass()} href={pageAt(next)}>
              {t({ en: 'Older entries', zh: '更早的记录' })}
            </Link>
          ) : null}
        </p>
      </Panel>
    </>
  );
}
