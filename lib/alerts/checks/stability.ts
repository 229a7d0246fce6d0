import { effectOf } from '@/lib/state/effect';
import { fails } from '@/lib/state/service';
import { type Checks, type Observed, type Scene, seeNextStep, standard } from './check';
import { isOutagePlanned } from './excuses';
import { follows } from './links';
import { allClear } from './results';

export const stabilityChecks = {
  'service-down': {
    name: { en: 'Clients are affected', zh: '业务受到影响' },
    explanation: {
      en: 'Reads or writes fail, wholly, in part or at times, and nobody planned it.',
      zh: '读取或写入全部、部分或间歇性失败，且并非计划内操作所致。',
    },
    remedy: seeNextStep,
    standard: standard('critical', 15, 15),
    nature: 'broken',
    source: 'tables',
    advice: 'always',
    causes: [follows(['any-incident'])],
    judge({ state }: Scene): Observed[] {
      const effect = effectOf(state);
      const names = (['reads', 'writes'] as const).filter((what) => fails(effect[what]));
      if (names.length === 0) return effect.kind === 'unknown' ? [] : [allClear('')];
      if (isOutagePlanned(state)) return state.activeRun ? [] : [allClear('')];
      return [{ state: 'bad', names, message: effect.headline, seen: '' }];
    },
  },
} satisfies Checks;
