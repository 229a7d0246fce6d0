// biome-ignore lint/style/noRestrictedImports: this is the one place
import NextLink from 'next/link';
import type { ComponentProps } from 'react';
import { LinkProgress } from './link-progress';

/** A link within Deck. Every page is rendered when it is opened, so prefetching would cost requests for each link in view and save none. */
export function Link({ children, ...props }: Omit<ComponentProps<typeof NextLink>, 'prefetch'>) {
  return (
    <NextLink {...props} prefetch={false}>
      {children}
      <LinkProgress />
    </NextLink>
  );
}
