import { beforeAll, onTestFinished, test } from 'vitest';
import { buildPackage } from '@/lib/testing/packages';
import { hosts, onEveryHost, onHost } from '../support/hosts';
import { removeByHand } from '../support/typing';
import { withBystanders } from './bystanders';
import { type Combination, combinations, labelOf } from './choices';
import { buildCluster } from './cluster';
import { openDeck } from './deck';
import { removeHostSettings } from './host-settings';
import { removeLaunchers } from './launchers';
import { namesFor } from './names';
import { NEW_VERSION, STEPS, type Step, Walk } from './walk';

interface Case {
  combination: Combination;
  steps: readonly Step[];
  /** Blockers whose remedy is not followed. */
  final?: string[];
}

const hard = {
  environment: 'custom',
  options: 'extra',
  plugins: 'own',
  controllers: 'single',
  scheduling: 'pinned',
} as const;

/** To keep the whole check short, the first has no reboot and only the upgrade's backup, and the second never gets sudo. */
const ALWAYS: Case[] = [
  {
    combination: {
      ...hard,
      launcher: 'rc-local',
      login: 'work-as',
      addressing: 'names',
      package: 'downloaded',
      directory: 'symlink',
      logout: 'kills',
      config: 'config-links',
      storage: 'linked-disk',
      bystanders: 'same-binaries',
    },
    steps: ['configure', 'upgrade', 'move'],
  },
  {
    combination: {
      ...hard,
      launcher: 'unit-each',
      login: 'no-sudo',
      addressing: 'addresses',
      package: 'uploaded',
      directory: 'plain',
      logout: 'keeps',
      config: 'config-files',
      storage: 'one-disk',
      bystanders: 'own-binaries',
    },
    steps: STEPS,
    final: ['SYSTEMD-NEEDS-ROOT'],
  },
];

const seed = Number(process.env.HAND_BUILT_SEED ?? 0);
const cases: Case[] = process.env.HAND_BUILT_SEED
  ? combinations(seed).map((combination) => ({ combination, steps: STEPS }))
  : ALWAYS;

beforeAll(() => void buildPackage(NEW_VERSION));

test.each(cases.map((each, at) => [labelOf(each.combination), each, namesFor(seed * 100 + at)] as const))(
  '%s',
  async (label, { combination, steps, final }, names) => {
    const scene = withBystanders(buildCluster(combination, hosts, names), combination, names);
    const walk = new Walk(scene, final);
    const deck = await openDeck();
    onTestFinished(async () => {
      console.log(`${label}: ${JSON.stringify(walk.outcomes)}\n${JSON.stringify(names)}`);
      await deck.remove();
      for (const { host, pid } of (await walk.baseline.processes()).others)
        await onHost(host, `kill -9 ${pid}`);
      await onEveryHost(`${removeLaunchers(names)}\n${removeHostSettings(names)}`);
      await removeByHand(hosts, [scene]);
    });
    await walk.run(deck, steps);
  },
);
