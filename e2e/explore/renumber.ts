// A host gets another address that stays, and the administrator tells Deck.
import { setAddresses, spareOf } from './addresses.ts';
import { recover, take } from './recover.ts';
import type { Scene } from './scene.ts';

async function changeAddress(scene: Scene, host: string, address: string): Promise<boolean> {
  const { status } = await take(scene, {
    command: `deck nodes set-address walk ${host} ${address}`,
    operation: 'setup',
    input: { addresses: [{ host, address }] },
  });
  return status === 'succeeded';
}

/** First without warning, and then back as planned, because faults find a host by its first address. */
export async function renumber(scene: Scene, alias: string): Promise<void> {
  const { model, journal } = scene;
  const host = scene.nodes.find((node) => node.alias === alias)?.host;
  if (!host) throw new Error(`There is no node ${alias}.`);
  const spare = spareOf(host);
  const refuted = (): void => model.report('no-recovery', `Deck does not change the address of ${host}.`);

  model.disturbed();
  await setAddresses(host, [spare]);
  journal.count('Faults between runs', 'renumbering');
  await scene.wait(15);
  while (model.awaitsAdmission()) await scene.wait(30);
  if (!(await changeAddress(scene, host, spare))) return refuted();
  await recover(scene);

  await setAddresses(host, [spare, host]);
  if (!(await changeAddress(scene, spare, host))) return refuted();
  await setAddresses(host, [host]);
  await recover(scene);
}
