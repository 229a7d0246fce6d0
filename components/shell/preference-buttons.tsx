'use client';

import type { ReactNode } from 'react';
import { renderPage } from '@/components/form/outdate';
import { buttonClass } from '@/components/ui/button';
import { remember, useLocale, useT, useZone } from '@/lib/core/i18n/client';

const look = `${buttonClass('quiet', true)} rail:px-0.5 rail:w-full rail:text-2xs`;

/** Such as `GMT+8`. */
const offsetOf = (timeZone: string) =>
  new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'shortOffset' })
    .formatToParts()
    .find(({ type }) => type === 'timeZoneName')?.value;

/** `children` are the theme button's icons. */
export function PreferenceButtons({ children }: { children: ReactNode }) {
  const t = useT();
  const locale = useLocale();
  const zone = useZone();
  const switchLocale = () => {
    remember('deck-locale', locale === 'zh' ? 'en' : 'zh');
    renderPage();
  };
  const switchTheme = () => {
    const html = document.documentElement;
    const next = html.dataset.theme === 'dark' ? 'light' : 'dark';
    html.dataset.theme = next;
    remember('deck-theme', next);
  };
  return (
    <div className="flex flex-wrap items-center gap-1.5 rail:flex-col rail:text-xs">
      <button type="button" className={look} onClick={switchLocale} lang={locale === 'zh' ? 'en' : 'zh-CN'}>
        {locale === 'zh' ? 'English' : '中文'}
      </button>
      <button
        type="button"
        className={look}
        onClick={switchTheme}
        aria-label={t({ en: 'Dark or light', zh: '切换深色或浅色' })}
      >
        {children}
      </button>
      <span
        className="ml-auto rail:ml-0 rail:text-2xs text-xs text-muted"
        title={t({ en: `Times are shown in ${zone}`, zh: `时间按 ${zone} 显示` })}
      >
        {offsetOf(zone)}
      </span>
    </div>
  );
}
