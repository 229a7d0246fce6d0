import { z } from 'zod';
import { parameterChoices } from '@/lib/cluster/records/parameter-choices';
import { defineRoute } from '@/lib/identity/auth/route';

export const GET = defineRoute('viewer', z.object({}), parameterChoices, { on: 'any' });
