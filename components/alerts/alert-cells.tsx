'use client';

import { Badge } from '@/components/ui/badge';
import type { AlertRow } from '@/lib/alerts/incidents/view';
import { severityNames } from '@/lib/alerts/words';
import { useT } from '@/lib/core/i18n/client';
import { severityTones } from './words';

export function SeverityBadge({ severity }: Pick<AlertRow, 'severity'>) {
  const t = useT();
  return <Badge tone={severityTones[severity]}>{t(severityNames[severity])}</Badge>;
}

export function EnabledBadge({ enabled }: { enabled: boolean }) {
  const t = useT();
  if (enabled) return <Badge tone="running">{t({ en: 'on', zh: '启用' })}</Badge>;
  return <Badge tone="stopped">{t({ en: 'off', zh: '停用' })}</Badge>;
}
