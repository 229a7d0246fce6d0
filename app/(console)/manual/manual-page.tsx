import type { ReactNode } from 'react';
import { Link } from '@/components/ui/link';
import { getLocale, getT } from '@/lib/core/i18n/locale';
import { readManual } from '@/lib/manual/read';
import { renderManual } from '@/lib/manual/render';
import { or404 } from '../or-404';
import './manual.css';

/** A page of the manual in the reader's language. Without `page`, the table of contents. */
export async function ManualPage({ page }: { page?: string }): Promise<ReactNode> {
  const t = await getT();
  const html = renderManual(await or404(readManual(page, await getLocale())));
  return (
    <div className="max-w-5xl">
      {page ? (
        <Link href="/manual" className="text-accent underline">
          {t({ en: 'All manual pages', zh: '手册目录' })}
        </Link>
      ) : null}
      {/* biome-ignore lint/security/noDangerouslySetInnerHtml: made from Deck's own files, with raw HTML escaped */}
      <article className="manual" dangerouslySetInnerHTML={{ __html: html }} />
    </div>
  );
}
