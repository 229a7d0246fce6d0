import { startOidc } from '@/lib/identity/sign-in/oidc/flow';
import { seeOther } from '../see-other';

export async function GET(request: Request): Promise<Response> {
  return seeOther(await startOidc(new URL(request.url).searchParams.get('back')));
}
