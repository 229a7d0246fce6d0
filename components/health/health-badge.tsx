'use client';

import { lazily } from '@/components/ui/lazily';

/** A cluster's verdict, as a link to its Health page. */
export const HealthBadge = lazily(() => import('./verdict-link'));
