import { z } from 'zod';
import { verdictsFor } from '@/lib/health/health';
import { defineRoute } from '@/lib/identity/auth/route';

export const GET = defineRoute(
  'viewer',
  z.object({ only: z.string().max(60).optional() }),
  ({ only }, { user }) => verdictsFor(user.access, only),
  { on: 'any' },
);
