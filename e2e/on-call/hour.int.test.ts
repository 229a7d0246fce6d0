import { expect, test } from 'vitest';
import { setTiming, withBusyWorld } from '../busy/scene';
import { DOCUMENTED, FURTHER_SCENES, type HostScene, HUNG_NODES, SCENES } from './hosts/scenes';
import { Shift } from './hosts/shift';
import { readMessage } from './message';
import { only } from './record';
import { HEADER, report } from './report';
import { score, undelivered } from './score';

const MINUTES = Number(process.env.ON_CALL_MINUTES ?? 0);

const isChosen = ({ name }: HostScene): boolean => name.match(process.env.ON_CALL_SCENES ?? '') !== null;

const calm = (seconds: number): HostScene => ({
  name: 'calm',
  causes: 0,
  keepsRedundancy: true,
  strike: ({ hold }) => hold(seconds),
});

async function oneScene(shift: Shift): Promise<void> {
  const { record } = shift;
  const told = () => only(record, 'chat').flatMap(({ text }) => readMessage(text).failing);
  await expect.poll(() => only(record, 'badge').at(-1)?.why).toContain('Reads and writes work');
  try {
    await HUNG_NODES.strike({
      ...shift,
      hold: () => expect.poll(told, { timeout: 300_000 }).toContain('writes'),
    });
    await expect.poll(() => only(record, 'client').filter(({ ok }) => !ok)).not.toEqual([]);
    await expect.poll(() => only(record, 'badge').at(-1)?.badge).toBe('critical');
    await expect.poll(() => only(record, 'alert')).not.toEqual([]);
    await expect.poll(() => undelivered(record)).toEqual([]);
  } finally {
    await HUNG_NODES.mend?.();
  }
  await shift.countRows();
}

async function allScenes(shift: Shift): Promise<void> {
  const end = Date.now() + MINUTES * 60_000;
  const minutesLeft = (): number => (end - Date.now()) / 60_000;
  await setTiming(DOCUMENTED);
  // A new cluster's risks are reported now.
  await shift.hold(120);
  for (const scene of SCENES.filter(isChosen)) await shift.play(scene);
  for (const scene of FURTHER_SCENES.filter(isChosen)) if (minutesLeft() > 4) await shift.play(scene);
  if (minutesLeft() > 0) await shift.play(calm(60 * Math.max(0, minutesLeft() - 2.5)));
  process.stdout.write(HEADER + report(shift.record));
  expect(score(shift.record).flatMap(({ misses }) => misses)).toEqual([]);
}

withBusyWorld();

test('the messages and the badge agree with a real writer and reader', {
  timeout: (15 + 2 * MINUTES) * 60_000,
}, async () => {
  await (MINUTES ? allScenes : oneScene)(await Shift.begin());
});
