'use server';

import { approveRequest, dryRunRequest, rejectRequest, withdrawRequest } from '@/lib/change-control/decide';
import { RequestRef, StartOptions } from '@/lib/change-control/schemas';
import { defineAction } from '@/lib/identity/auth/action';
import { asChange } from '../../change';

const Decision = RequestRef.extend(StartOptions.shape);

export const approveRequestAction = defineAction('operator', Decision, asChange(approveRequest), {
  exempt: 'request',
});

export const rejectRequestAction = defineAction('operator', Decision, asChange(rejectRequest), {
  exempt: 'request',
});

export const withdrawRequestAction = defineAction('operator', RequestRef, asChange(withdrawRequest), {
  exempt: 'request',
});

export const dryRunRequestAction = defineAction('operator', RequestRef, asChange(dryRunRequest), {
  exempt: 'reads',
});
