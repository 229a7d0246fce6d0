import { TraceQuery } from '@/lib/health/support/schemas';
import { tracePage } from '@/lib/health/support/stack-traces';
import { defineRoute } from '@/lib/identity/auth/route';

export const GET = defineRoute('operator', TraceQuery, tracePage);
