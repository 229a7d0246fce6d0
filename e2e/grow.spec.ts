import { expectContents, fill } from './migrations/contents.ts';
import { accept, choose, otherChanges, takenOver, upkeep } from './migrations/steps.ts';
import { pseudoHighAvailability } from './support/by-hand.ts';
import { findings } from './support/findings.ts';
import { hosts, killEverything, onHost } from './support/hosts.ts';
import { runEnds, signIn } from './support/pages.ts';
import { expect, test } from './support/test.ts';

const [first = '', second = '', third = ''] = hosts;
const dir = '/home/ops/dolphindb/ha';

test.use({
  scenario: {
    hosts: true,
    package: 'upload',
    credential: { username: 'ddb', sudo: 'nopasswd', workAs: 'ops' },
  },
});

test('a two-server cluster run by a non-root user is spread over three servers and survives losing the first', async ({
  page,
}) => {
  await signIn(page);
  const setup = await takenOver(page, pseudoHighAvailability([first, second], { dir, user: 'ops' }));
  await fill(`${first}:9901`);
  await page.goto(setup);
  await choose(page, 'Spread over 3 servers', [third]);
  await expect(page.getByText('Estimated downtime')).toBeVisible();
  expect(await findings(page)).toEqual([]);
  await accept(page);
  await runEnds(page);
  await expect(page.getByRole('link', { name: 'Go to Scaling' })).toHaveAttribute('href', setup);
  expect(await onHost(third, 'find /home/ops/dolphindb ! -user ops')).toBe('');

  await test.step('the old host keeps its copies until the move is finalized', async () => {
    const kept = () => onHost(first, "find /home/ops -name '*.deck-moved' -printf '%f\\n' | sort");
    expect(await kept()).toBe('controller3.deck-moved\nnode3.deck-moved');
    await upkeep(page, setup, 'Finalize the move');
    expect(await kept()).toBe('');
    await page.goto(setup);
    await otherChanges(page);
    await expect(page.getByRole('menuitem', { name: 'Grow to 5 controllers' })).toBeVisible();
    await expect(page.getByRole('button', { name: 'Finalize the move' })).toHaveCount(0);
  });

  await expectContents(`${first}:9901`, 2);
  await onHost(first, killEverything);
  await expectContents(`${third}:9903`, 1);
});
