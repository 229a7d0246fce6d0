import { expect, test } from 'vitest';
import { reportOpen } from './still-open';

const base = "deck run upgrade-rollback --cluster 'my lab'";
const command = `${base} --yes --wait`;
const text = { en: 'Way', zh: '方式' };
const open = [{ cluster: 'my lab', message: text, commands: [{ label: text, command }] }];

test('a command is shown in a form that asks, and returned as Deck sent it', async () => {
  const lines = [];
  const out = { t: ({ en }) => en, progress: (line) => lines.push(line.en) };
  const returned = await reportOpen({ api: { get: async () => ({ open }) }, out }, 'all');
  expect(lines.at(-1)).toBe("    Way: deck rollback 'my lab'");
  expect(returned[0].commands[0].command).toBe(command);
});
