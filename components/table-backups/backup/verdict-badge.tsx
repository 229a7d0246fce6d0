'use client';

import { Badge } from '@/components/ui/badge';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { BackupVerdict } from '@/lib/table-backups/policies/verdict';
import { backupWords } from '@/lib/table-backups/policies/verdict-words';

const partly: Text = { en: 'some tables not backed up yet', zh: '部分表尚未备份' };

/** `hasBackup`: some of the database's tables are in a restore point. */
export function VerdictBadge({ verdict, hasBackup }: { verdict: BackupVerdict; hasBackup?: boolean }) {
  const [tone, text] = backupWords[verdict];
  return <Badge tone={tone}>{useT()(verdict === 'not-backed-up' && hasBackup ? partly : text)}</Badge>;
}
