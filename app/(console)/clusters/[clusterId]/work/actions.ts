'use server';

import { defineAction } from '@/lib/auth/action';
import { EndWorkInput } from '@/lib/work/types';
import { endWork } from '@/lib/work/work';
import { asChange } from '../../../change';

export const endWorkAction = defineAction('operator', EndWorkInput, asChange(endWork));
