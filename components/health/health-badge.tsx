'use client';

import { lazily } from '@/components/ui/lazily';

/** What is broken now and the number of risks, as a link to the Health page. */
export const HealthBadge = lazily(() => import('./verdict-link'));
