'use client';

import { createContext, type ReactNode, useContext, useEffect, useState } from 'react';
import { type Locale, pick, type Text } from '@/lib/core/text';

const LocaleContext = createContext<Locale>('en');

const ZoneContext = createContext('UTC');

/** Stores a non-secret preference in a cookie, which the server reads on the next request. */
export function remember(name: string, value: string): void {
  // biome-ignore lint/suspicious/noDocumentCookie: the server reads it
  document.cookie = `${name}=${encodeURIComponent(value)}; path=/; max-age=31536000; samesite=lax`;
}

interface ProviderProps {
  locale: Locale;
  /** The time zone that the browser last reported. */
  zone: string;
  children: ReactNode;
}

/** Provides the user's language and time zone to its children. */
export function LocaleProvider({ locale, zone: told, children }: ProviderProps) {
  const [zone, setZone] = useState(told);
  useEffect(() => {
    const own = Intl.DateTimeFormat().resolvedOptions().timeZone;
    remember('deck-zone', own);
    setZone(own);
  }, []);
  return (
    <LocaleContext value={locale}>
      <ZoneContext value={zone}>{children}</ZoneContext>
    </LocaleContext>
  );
}

/** Returns the user's language. */
export function useLocale(): Locale {
  return useContext(LocaleContext);
}

/** Returns the function that picks a message in the user's language. */
export function useT(): (text: Text) => string {
  const locale = useContext(LocaleContext);
  return (text) => pick(text, locale);
}

/** Returns the user's time zone, such as `Asia/Shanghai`. */
export function useZone(): string {
  return useContext(ZoneContext);
}
