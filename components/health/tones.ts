import type { Tone } from '@/components/ui/badge';
import type { HealthVerdict, Level } from '@/lib/health/types';

export const healthTones: Record<Level | HealthVerdict, Tone> = {
  critical: 'failed',
  warning: 'attention',
  unknown: 'stopped',
  info: 'plain',
  healthy: 'running',
};
