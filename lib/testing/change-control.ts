import { afterEach, beforeEach, vi } from 'vitest';
import { directChangeLock } from '@/lib/change-control/direct-changes';
import { changeControl } from '@/lib/change-control/held-runs';
import type { ChangeRules } from '@/lib/change-control/policy-schema';
import { getRequest } from '@/lib/change-control/queries';
import { saveRules } from '@/lib/change-control/save-rules';
import type { RequestRef, StartOptions } from '@/lib/change-control/schemas';
import { startOperation } from '@/lib/change-control/start';
import { registerChangeLock } from '@/lib/core/access/change-lock';
import type { RoleName } from '@/lib/core/access/roles';
import type { Finding } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { operations } from '@/lib/registry/kinds';
import { registerGuard } from '@/lib/runs/guards';
import { storeCluster } from './rows';
import { withEngine } from './runs/engine';
import { type FakeWorld, planOf } from './runs/plans';

let made = 0;

/** Adds a user with a Deck-wide role. */
export async function addUser(userName: string, role: RoleName): Promise<Actor & { userId: string }> {
  const userId = `${userName}-${++made}`;
  await db().user.create({ data: { id: userId, name: userName, email: `${userId}@example.test`, role } });
  return { userId, userName, role };
}

/** Enforces change control as at boot, but leaves running the scheduler to the test. */
export function enforceChangeControl(): void {
  registerGuard(changeControl);
  registerChangeLock(directChangeLock);
}

/** Returns a time on Monday 4 January 2027 in Shanghai, or some days later. */
export const monday = (time: string, days = 0): string =>
  new Date(Date.parse(`2027-01-04T${time}+08:00`) + days * 86_400_000).toISOString();

export const tradingHours = { windows: [{ days: [1, 2, 3, 4, 5], from: '09:00', to: '15:00' }] };

interface Scene {
  clusterId: string;
  world: FakeWorld;
  /** Two operators and an administrator. */
  olga: Actor;
  otto: Actor;
  ada: Actor;
  /** The step arguments and findings of the stubbed `restart` operation. */
  stub: { args: Record<string, unknown>; findings: Finding[] };
}

/** Creates, for each test, a cluster whose `restart` operation has two in-memory steps, at 10:00 on that Monday. */
export function withStubbedRestart() {
  const scene = {} as Scene;
  withEngine((given) => Object.assign(scene, given));
  beforeEach(async () => {
    vi.useFakeTimers({ toFake: ['Date'], now: new Date(monday('10:00')), shouldAdvanceTime: true });
    enforceChangeControl();
    // Addresses are unique in the inventory, and nothing connects to them.
    const hosts = [1, 2, 3].map((n) => ({ name: `P${n}`, address: `127.0.${made + 1}.${n}` }));
    scene.clusterId = (await storeCluster(defaultHaSpec(hosts), { name: `stub-${made}` })).clusterId;
    await db().changeRequest.deleteMany();
    scene.olga = await addUser('olga', 'operator');
    scene.otto = await addUser('otto', 'operator');
    scene.ada = await addUser('ada', 'administrator');
    scene.stub = { args: {}, findings: [] };
    vi.spyOn(operations.restart, 'validate').mockImplementation(() => scene.stub.findings);
    vi.spyOn(operations.restart, 'plan').mockImplementation(
      ({ id, at }) =>
        planOf({ steps: [{ key: 'one', args: { id, since: at, ...scene.stub.args } }, { key: 'two' }] })
          .stages,
    );
  });
  afterEach(() => {
    vi.useRealTimers();
    vi.restoreAllMocks();
  });
  const restart = (actor: Actor, options: StartOptions = {}) =>
    startOperation(
      { kind: 'restart', input: { clusterId: scene.clusterId }, consent: { accepted: [] }, ...options },
      actor,
    );
  return {
    scene,
    restart,
    setRules: (rules: Partial<ChangeRules>) =>
      saveRules(
        {
          approval: false,
          lockDirect: true,
          timeZone: 'Asia/Shanghai',
          windows: [],
          exceptions: [],
          ...rules,
          clusterId: scene.clusterId,
        },
        scene.ada,
      ),
    /** Requests a restart that has to wait. */
    async request(actor: Actor, options?: StartOptions): Promise<RequestRef> {
      const outcome = await restart(actor, options);
      if (outcome.state !== 'waiting') throw new Error('the run did not wait');
      return { clusterId: scene.clusterId, id: outcome.requestId };
    },
    /** Returns a request's state, followed by its error code if it has one. */
    async stateOf(which: RequestRef): Promise<string> {
      const { state, error } = await getRequest(which, 'viewer');
      return error ? `${state} ${error.code}` : state;
    },
    runs: () => db().run.findMany({ where: { clusterId: scene.clusterId }, orderBy: { createdAt: 'asc' } }),
    audit: async (): Promise<string[]> =>
      (await db().auditEntry.findMany({ where: { objectId: scene.clusterId }, orderBy: { id: 'asc' } })).map(
        ({ userName, action, outcome }) => `${userName} ${action} ${outcome}`,
      ),
  };
}
