'use server';

import { revalidatePath } from 'next/cache';
import { z } from 'zod';
import { defineAction } from '@/lib/identity/auth/action';
import { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import { saveBackupSettings } from '@/lib/table-backups/policies/save-schedule';

export const saveBackupSettingsAction = defineAction(
  'administrator',
  z.object({ clusterId: z.string().max(64), settings: BackupSettings }),
  async ({ clusterId, settings }, { actor }) => {
    await saveBackupSettings(clusterId, settings, actor);
    revalidatePath(`/clusters/${clusterId}/backups`);
  },
  { exempt: 'request' },
);
