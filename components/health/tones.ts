import type { Tone } from '@/components/ui/badge';
import type { Level, Verdict } from '@/lib/health/types';

export const healthTones: Record<Level | Verdict, Tone> = {
  critical: 'failed',
  warning: 'attention',
  unknown: 'stopped',
  info: 'plain',
  healthy: 'running',
};
