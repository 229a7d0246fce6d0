import type { Locale, Text } from '@/lib/core/text';
import movedPages from './moved-pages.json';

/** Pages that became a section of another page. Their addresses are released, so they redirect. */
const MOVED = new Map<string, { page: string; anchor: Text }>(Object.entries(movedPages));

/** Returns the new address of a page that has moved. */
export function movedTo(page: string, locale: Locale): string | undefined {
  const moved = MOVED.get(page);
  return moved && `/manual/${moved.page}#${encodeURIComponent(moved.anchor[locale])}`;
}
