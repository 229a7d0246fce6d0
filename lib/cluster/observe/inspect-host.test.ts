import { beforeEach, expect, test, vi } from 'vitest';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { rememberingSilence, silentAddresses } from '@/lib/core/async/silence';
import { AppError } from '@/lib/core/errors/errors';
import { DdbError } from '@/lib/protocols/dolphindb/errors';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import { caseOf } from '@/lib/testing/case';
import { knownCluster } from '@/lib/testing/operations/known';
import type { HostEvidence } from './evidence';
import { inspectHost } from './inspect-host';
import { type Guesses, presuming } from './presume';

const { login, openNode, processes } = vi.hoisted(() => ({
  login: vi.fn(),
  openNode: vi.fn(),
  processes: vi.fn(),
}));
vi.mock('@/lib/inventory/hosts/connections', () => ({ sharedConnection: login }));
vi.mock('@/lib/cluster/installations/sessions/open-node', () => ({ openNode }));
vi.mock('@/lib/cluster/installations/sessions/version', () => ({ versionOf: async () => '3.00.2' }));
vi.mock('@/lib/cluster/installations/process/processes', () => ({ processesOf: async () => [] }));
vi.mock('@/lib/cluster/installations/process/process-scan', () => ({ findNode: processes }));

const [at] = caseOf(knownCluster(), {}, {}).cluster.installations;
const nodes = nodesIn(at);
const data = nodes.find(({ role }) => role === 'datanode');
const text = { en: 'No reply.', zh: '无响应。' };
const open = { close: () => undefined };
const siteOf = ({ address, port }: NodeArgs): string => `${address}:${port}`;

function inspect(isOnline: boolean, guesses?: Guesses): Promise<HostEvidence> {
  const rows = nodes.map(({ alias }) => ({ alias, online: isOnline }));
  const view = { leader: { alias: 'controller2' }, quorum: true, controllers: [], nodes: rows };
  return inspectHost([at], Promise.resolve(view as unknown as LeaderView), guesses);
}

async function dropPackets(node: NodeArgs): Promise<never> {
  const error = new DdbError('DDB-UNREACHABLE', text);
  silentAddresses()?.set(siteOf(node), error);
  throw error;
}

/** The login ends only once the review has got past the host. Returns the result, and what each pass has seen. */
async function reviewBefore(outcome: () => Promise<unknown>) {
  const passes: HostEvidence[] = [];
  let endLogin = (): void => undefined;
  const pending = new Promise<void>((resolve) => {
    endLogin = resolve;
  });
  login.mockImplementation(() => pending.then(outcome));
  const review = async (guesses?: Guesses): Promise<HostEvidence> => {
    const host = await inspect(false, guesses);
    passes.push(host);
    endLogin();
    if (passes.length === 1 && host.error && outcome === signIn) throw new Error('The host is down.');
    return host;
  };
  return { result: await rememberingSilence(() => presuming(review)), passes };
}

const signIn = async () => open;
const failWith = (code: string) => () => Promise.reject(new AppError(code, text));

beforeEach(() => {
  login.mockReset().mockImplementation(signIn);
  openNode.mockReset().mockImplementation(dropPackets);
  processes.mockReset();
});

test('a review continues while the login to a dead host times out', async () => {
  const { result, passes } = await reviewBefore(failWith('SSH-UNREACHABLE'));
  expect(passes).toEqual([result]);
  expect(result).toEqual(await rememberingSilence(() => inspect(false)));
});

test('a review is repeated if the host signs Deck in after all, even if it has failed', async () => {
  const { result, passes } = await reviewBefore(signIn);
  expect(passes).toHaveLength(2);
  expect(result.signedIn).toBe(true);
});

test('a review is repeated if the host rejects the login', async () => {
  expect((await reviewBefore(failWith('SSH-AUTH'))).result.error).toBe('SSH-AUTH');
});

test('a review is repeated if another node of the host responds', async () => {
  openNode.mockImplementation(async (node: NodeArgs) => (node.role === 'agent' ? open : dropPackets(node)));
  expect((await reviewBefore(failWith('SSH-UNREACHABLE'))).result.responding).toEqual([at.agent.alias]);
});

test.each([
  { isOnline: false, halted: false, isRemembered: true },
  { isOnline: true, halted: true, isRemembered: true },
  { isOnline: true, halted: false, isRemembered: false },
])('a silent node is spared further attempts only if it has failed: %j', async (given) => {
  openNode.mockImplementation(async ({ alias }: NodeArgs) =>
    alias === data.alias ? Promise.reject(new DdbError('DDB-TIMEOUT', text)) : open,
  );
  processes.mockReturnValue({ ageMs: 600_000, halted: given.halted });
  await rememberingSilence(async () => {
    expect((await inspect(given.isOnline)).silent).toEqual([data.alias]);
    expect([...silentAddresses().keys()]).toEqual(given.isRemembered ? [siteOf(data)] : []);
  });
});

test.each(['DDB-UNREACHABLE', 'DDB-TIMEOUT'])(
  'an agent that fails with %s is noticed while the leader still lists it',
  async (code) => {
    openNode.mockImplementation(async ({ role }: NodeArgs) =>
      role === 'agent' ? Promise.reject(new DdbError(code, text)) : open,
    );
    const { responding, ages } = await inspect(true);
    expect(responding).toContain(data.alias);
    expect(responding).not.toContain(at.agent.alias);
    expect(ages).toBeDefined();
  },
);
