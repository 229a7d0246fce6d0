import { until } from '../support/poll.ts';

/** Calls Deck's API: a GET, or a POST if there is a body. */
export type Api = <T>(path: string, body?: object) => Promise<T>;

export const apiOf =
  (url: string, token: string): Api =>
  async (path, body) => {
    const response = await fetch(`${url}/api/v1${path}`, {
      method: body ? 'POST' : 'GET',
      headers: { authorization: `Bearer ${token}`, connection: 'close' },
      body: body instanceof Blob ? body : JSON.stringify(body),
    });
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return response.json();
  };

/** Runs an operation to its end, and throws unless it succeeds. It accepts no hazard. */
export async function operate(api: Api, cluster: string, kind: string, input: object): Promise<void> {
  const { runId } = await api<{ runId: string }>(`${cluster}/operations/${kind}/start`, {
    input,
    consent: { routine: true },
  });
  const { status, error } = await until(`${kind} ends`, async () => {
    const run = await api<{ active: boolean; status: string; error?: object }>(`/runs/${runId}`);
    return !run.active && run;
  });
  if (status !== 'succeeded') throw new Error(`${kind} ${status}: ${JSON.stringify(error)}`);
}
