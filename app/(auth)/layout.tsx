import { headers } from 'next/headers';
import type { ReactNode } from 'react';
import { AddressNotice } from '@/components/shell/address-notice';
import { GuestPage } from '@/components/shell/guest-page';
import { Mark } from '@/components/shell/mark';
import { Preferences } from '@/components/shell/preferences';
import { env } from '@/lib/core/env';
import { deckVersion } from '@/lib/core/version';
import { hostOf } from '@/server/own-origin.mjs';

export default async function AuthLayout({ children }: { children: ReactNode }) {
  const host = hostOf(Object.fromEntries(await headers()));
  return (
    <main className="flex min-h-screen flex-col items-center justify-center gap-4 p-4">
      <Mark size={48} />
      <h1 className="font-semibold text-xl">DolphinDB Deck</h1>
      <AddressNotice deckUrl={env().DECK_URL} host={host} />
      <div className="w-full max-w-sm rounded border border-line bg-panel p-6">{children}</div>
      <Preferences />
      <GuestPage />
      <p className="text-xs text-muted">v{deckVersion}</p>
    </main>
  );
}
