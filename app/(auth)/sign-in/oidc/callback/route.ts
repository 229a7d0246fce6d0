import { finishOidc } from '@/lib/identity/sign-in/oidc/flow';
import { seeOther } from '../../see-other';

export async function GET(request: Request): Promise<Response> {
  return seeOther(await finishOidc(new URL(request.url).searchParams));
}
