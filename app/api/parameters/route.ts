import { z } from 'zod';
import { defineRoute } from '@/lib/auth/route';
import { parameterChoices } from '@/lib/clusters/parameter-choices';

export const GET = defineRoute('viewer', z.object({}), parameterChoices, { on: 'any' });
