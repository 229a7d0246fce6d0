'use server';

import { revalidatePath } from 'next/cache';
import { headers } from 'next/headers';
import { type ActionResult, actionResult } from '@/lib/core/http/action-result';
import { performInConsole } from './console';

/** The server action through which the console sends every change. Call it with `send`, which knows the types. */
export async function requestAction(name: string, input: object): Promise<ActionResult<unknown>> {
  return actionResult(async () => {
    const sent = await headers();
    const { request, result, saved } = await performInConsole(
      name,
      (each) => !each.upload && !each.download,
      {
        http: new Request('http://deck', { headers: sent }),
        // An action is posted to the page that shows it.
        source: URL.parse(sent.get('referer') ?? '')?.pathname,
        fields: async () => input,
      },
    );
    if (request.refreshes) revalidatePath('/', 'layout');
    return { data: result, saved };
  });
}
