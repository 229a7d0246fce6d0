'use client';

import { usePathname } from 'next/navigation';
import type { ReactNode } from 'react';
import { LinkTabs } from '@/components/ui/link-tabs';
import { locate, type NavSection } from '@/lib/search/locate';

interface Props {
  sections: NavSection[];
  secondary?: boolean;
  markOf?: (href: string) => ReactNode;
}

/** The pages of the open section, if it has several. */
export function PageTabs({ sections, secondary, markOf }: Props) {
  const here = locate(sections, usePathname());
  if (!here || here.section.pages.length < 2) return null;
  const tabs = here.section.pages
    .filter(({ href, unlisted }) => !unlisted || href === here.href)
    .map((page) => ({ ...page, mark: markOf?.(page.href) }));
  return <LinkTabs label={here.section.label} tabs={tabs} current={here.href} secondary={secondary} />;
}
