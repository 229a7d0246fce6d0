import { z } from 'zod';
import { defineRoute } from '@/lib/auth/route';
import { visibleProblems } from '@/lib/clusters/connection-problems';

export const GET = defineRoute('viewer', z.object({}), (_input, { user }) => visibleProblems(user.access), {
  on: 'any',
});
