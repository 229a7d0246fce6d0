import type { Metadata } from 'next';
import { headers } from 'next/headers';
import type { ReactNode } from 'react';
import { QueriesProvider } from '@/components/form/queries-provider';
import { ToastProvider } from '@/components/ui/toast';
import { Tooltips } from '@/components/ui/tooltips';
import { LocaleProvider } from '@/lib/core/i18n/client';
import { getLocale, getTheme, getZone } from '@/lib/core/i18n/locale';
import './globals.css';

export const metadata: Metadata = { title: { default: 'DolphinDB Deck', template: '%s · DolphinDB Deck' } };

// Every page depends on the user. Without this, the build would render pages, and so open a database, to find that
// out.
export const dynamic = 'force-dynamic';

// Sets the theme before the first paint for users who follow their system theme.
const followSystem = `(function(){var e=document.documentElement;if(e.dataset.theme==='system')e.dataset.theme=matchMedia('(prefers-color-scheme: dark)').matches?'dark':'light'})()`;

export default async function RootLayout({ children }: { children: ReactNode }) {
  const locale = await getLocale();
  const nonce = (await headers()).get('x-nonce') ?? '';
  return (
    <html lang={locale === 'zh' ? 'zh-CN' : 'en'} data-theme={await getTheme()} suppressHydrationWarning>
      <head>
        {/* Browsers hide the nonce from scripts, so it differs when React hydrates. */}
        {/* biome-ignore lint/security/noDangerouslySetInnerHtml: a constant of this file */}
        <script nonce={nonce} suppressHydrationWarning dangerouslySetInnerHTML={{ __html: followSystem }} />
      </head>
      <body className="font-sans">
        <LocaleProvider locale={locale} zone={await getZone()}>
          <QueriesProvider>
            <ToastProvider>{children}</ToastProvider>
          </QueriesProvider>
          <Tooltips />
        </LocaleProvider>
      </body>
    </html>
  );
}
