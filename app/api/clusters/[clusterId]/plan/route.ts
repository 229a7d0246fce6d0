import { z } from 'zod';
import { download } from '@/lib/core/http/download';
import { defineRoute } from '@/lib/identity/auth/route';
import { deploy } from '@/lib/operations/deploy/operation';
import { planOf } from '@/lib/operations/operation';
import { planScript } from '@/lib/runs/script';

/** In a query, `declined` lists the options that are off. */
const Query = z.preprocess(({ declined, ...query }: Record<string, unknown>) => {
  const names = typeof declined === 'string' ? declined.split(',').filter(Boolean) : undefined;
  return { ...query, options: names && Object.fromEntries(names.map((name) => [name, false])) };
}, deploy.input);

/** The plan of a deployment as a shell script, `?until=start`. */
export const GET = defineRoute('operator', Query, async (input) =>
  download('deploy.sh', 'text/x-shellscript', planScript(await planOf(deploy, input))),
);
