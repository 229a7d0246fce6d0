'use server';

import { defineAction } from '@/lib/identity/auth/action';
import { saveReceiver, testReceiver } from '@/lib/platform/syslog/receiver';
import { ReceiverInput } from '@/lib/platform/syslog/schemas';
import { asChange } from '../../change';

const page = '/settings/audit-forwarding';

export const saveSyslogAction = defineAction('administrator', ReceiverInput, asChange(saveReceiver, page), {
  exempt: 'deck-only',
});

export const testSyslogAction = defineAction('administrator', ReceiverInput, asChange(testReceiver), {
  exempt: 'reads',
});
