import {
  Bell,
  Boxes,
  CircleHelp,
  Database,
  History,
  ListChecks,
  Search,
  Server,
  Settings,
  User,
} from 'lucide-react';
import type { ReactNode } from 'react';
import { SearchButton } from '@/components/search/search-button';
import type { Access } from '@/lib/core/access/access';
import { getT } from '@/lib/core/i18n/locale';
import { deckVersion } from '@/lib/core/version';
import { navigation } from '@/lib/search/navigation';
import { Mark } from './mark';
import { Nav } from './nav';
import { PhoneMenu } from './phone-menu';
import { Preferences } from './preferences';

// Rendered on the server, so that they add nothing to the first-load JavaScript.
const icons = Object.fromEntries(
  Object.entries({
    '/clusters': Database,
    '/hosts': Server,
    '/packages': Boxes,
    '/runs': ListChecks,
    '/alerts': Bell,
    '/audit': History,
    // Administration opens at the first page that the user's role allows.
    '/settings/users': Settings,
    '/settings/monitoring': Settings,
    '/settings/account': User,
    '/manual': CircleHelp,
  }).map(([href, Icon]) => [href, <Icon key={href} aria-hidden className="rail:size-5 size-4 shrink-0" />]),
);

/** The search and the main menu: beside the page, as icons in a narrow window, or above it on a phone. `children` go last. */
export async function Sidebar({ access, children }: { access: Access; children: ReactNode }) {
  const t = await getT();
  return (
    <aside className="flex border-line bg-panel max-md:flex-wrap max-md:items-center max-md:border-b max-md:px-1 md:sticky md:top-0 md:h-screen md:flex-col md:gap-3 md:overflow-y-auto md:border-r rail:px-1 md:py-3 lg:px-3 print:hidden">
      <p className="flex items-center rail:justify-center gap-2 max-md:px-1.5 max-md:grow">
        <Mark size={28} />
        <span className="rail:hidden whitespace-nowrap font-semibold text-base leading-tight">
          DolphinDB Deck{' '}
          <span className="block font-normal text-xs text-muted max-md:hidden">v{deckVersion}</span>
        </span>
      </p>
      <SearchButton>
        <Search aria-hidden className="size-4 shrink-0" />
        <span className="max-lg:sr-only">{t({ en: 'Search', zh: '搜索' })}</span>
        <kbd className="ml-auto font-sans text-xs max-lg:hidden">Ctrl K</kbd>
      </SearchButton>
      <PhoneMenu label={t({ en: 'Menu', zh: '菜单' })}>
        <Nav sections={navigation(access, t)} icons={icons} />
        <div className="flex flex-col gap-3 max-md:px-2">
          <Preferences />
          {children}
        </div>
      </PhoneMenu>
    </aside>
  );
}
