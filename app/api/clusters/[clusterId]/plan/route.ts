import { defineRoute } from '@/lib/identity/auth/route';
import { deploy } from '@/lib/operations/deploy/operation';
import { planOf } from '@/lib/operations/operation';
import { planScript } from '@/lib/runs/script';
import { download } from '../../../download';

/** The plan of a deployment as a shell script, `?until=start`. */
export const GET = defineRoute('operator', deploy.input, async (input) =>
  download('deploy.sh', 'text/x-shellscript', planScript(await planOf(deploy, input))),
);
