'use client';

import { useCurrentPage } from '@/components/form/outdate';

/** Lets the language switch render a page that has no live connection. */
export function GuestPage(): null {
  useCurrentPage('/sign-in', undefined);
  return null;
}
