import { Moon, Sun } from 'lucide-react';
import type { ReactNode } from 'react';
import { PreferenceButtons } from './preference-buttons';

/** Renders the icons on the server, so that they add nothing to the first-load JavaScript. */
export function Preferences(): ReactNode {
  return (
    <PreferenceButtons>
      <Sun aria-hidden className="hidden size-4 dark:block" />
      <Moon aria-hidden className="size-4 dark:hidden" />
    </PreferenceButtons>
  );
}
