'use client';

import { usePathname } from 'next/navigation';
import type { ReactNode } from 'react';
import { AlertCount } from '@/components/monitoring/status/alert-count';
import { useAlertCounts } from '@/components/monitoring/status/use-live';
import { cx } from '@/components/ui/cx';
import { Link } from '@/components/ui/link';
import { useT } from '@/lib/core/i18n/client';
import { locate, type NavSection } from '@/lib/search/locate';

/** The main menu. `icons` are by the section's address. */
export function Nav({ sections, icons }: { sections: NavSection[]; icons: Record<string, ReactNode> }) {
  const t = useT();
  const path = usePathname();
  // A run is shown inside its cluster.
  const current = locate(sections, /^\/runs\/[^/]+$/.test(path) ? '/clusters' : path)?.section.href;
  const alerts = Object.values(useAlertCounts().incidents ?? {}).reduce((sum, count) => sum + count, 0);
  const help = t({ en: 'Help for this page', zh: '本页帮助' });
  return (
    <nav aria-label={t({ en: 'Main', zh: '主导航' })}>
      <ul className="grid gap-0.5 max-md:grid-cols-2">
        {sections.map(({ href, label }) => {
          const here = href === current;
          return (
            <li key={href}>
              <Link
                href={href}
                title={label}
                aria-current={here ? 'page' : undefined}
                className={cx(
                  'touch flex items-center gap-2 rounded px-2.5 py-1.5 rail:flex-col rail:gap-1 rail:px-0 rail:py-2.5',
                  here ? 'bg-raised font-semibold' : 'text-muted hover:bg-raised hover:text-ink',
                )}
              >
                {icons[href]}
                <span className="rail:sr-only">{label}</span>
                {href === '/alerts' && alerts > 0 ? (
                  <span className="ml-auto rail:ml-0 flex">
                    <AlertCount>
                      {alerts}
                      <span className="sr-only">{t({ en: ' open', zh: ' 条未恢复' })}</span>
                    </AlertCount>
                  </span>
                ) : null}
              </Link>
            </li>
          );
        })}
      </ul>
      <a
        href={`/manual?for=${path}`}
        title={help}
        target="_blank"
        rel="noreferrer"
        className="touch mt-3 block px-2.5 py-1.5 text-muted underline hover:text-ink rail:flex rail:justify-center"
      >
        <span className="rail:block hidden">{icons['/manual']}</span>
        <span className="rail:sr-only">{help}</span>
      </a>
    </nav>
  );
}
