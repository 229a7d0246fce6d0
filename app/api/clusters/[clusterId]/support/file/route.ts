import { bundlePage } from '@/lib/health/support/bundles';
import { FileQuery } from '@/lib/health/support/schemas';
import { defineRoute } from '@/lib/identity/auth/route';

export const GET = defineRoute('operator', FileQuery, (query, { actor }) => bundlePage(query, actor));
