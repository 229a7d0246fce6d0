import type { ReactNode } from 'react';
import { cx } from './cx';
import { Link } from './link';

interface Props {
  label: string;
  /** A `mark`, such as a count, follows the label. */
  tabs: { href: string; label: string; mark?: ReactNode }[];
  /** The `href` of the open tab. */
  current: string | undefined;
  /** A row below other tabs. */
  secondary?: boolean;
}

/** Tabs that link to separate pages. They wrap on a narrow screen, so that none is out of sight. */
export function LinkTabs({ label, tabs, current, secondary }: Props) {
  return (
    <nav aria-label={label} className={cx('grow print:hidden', !secondary && 'border-line border-b')}>
      <ul className="-mb-px flex flex-wrap gap-x-1">
        {tabs.map(({ href, label: text, mark }) => (
          <li key={href}>
            <Link
              href={href}
              aria-current={href === current ? 'page' : undefined}
              className={cx(
                'touch flex items-center gap-1.5 px-2.5',
                secondary ? 'rounded border py-1' : 'border-b-2 py-1.5',
                href === current
                  ? ['font-semibold', secondary ? 'border-line bg-panel' : 'border-accent'].join(' ')
                  : 'border-transparent text-muted hover:border-line-strong hover:text-ink',
              )}
            >
              {text}
              {mark}
            </Link>
          </li>
        ))}
      </ul>
    </nav>
  );
}
