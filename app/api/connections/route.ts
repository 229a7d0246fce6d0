import { z } from 'zod';
import { visibleProblems } from '@/lib/cluster/records/connection-problems';
import { defineRoute } from '@/lib/identity/auth/route';

export const GET = defineRoute('viewer', z.object({}), (_input, { user }) => visibleProblems(user.access), {
  on: 'any',
});
