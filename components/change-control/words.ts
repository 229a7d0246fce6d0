import type { Tone } from '@/components/ui/badge';
import type { RequestState } from '@/lib/change-control/schemas';
import { stateNames } from '@/lib/change-control/state-names';
import type { Text } from '@/lib/core/text';

export const stateWords: Record<RequestState, { tone: Tone; text: Text }> = {
  pending: { tone: 'attention', text: stateNames.pending },
  scheduled: { tone: 'starting', text: stateNames.scheduled },
  started: { tone: 'running', text: stateNames.started },
  applied: { tone: 'running', text: stateNames.applied },
  rejected: { tone: 'stopped', text: stateNames.rejected },
  withdrawn: { tone: 'stopped', text: stateNames.withdrawn },
  expired: { tone: 'stopped', text: stateNames.expired },
  void: { tone: 'failed', text: stateNames.void },
  missed: { tone: 'failed', text: stateNames.missed },
  blocked: { tone: 'failed', text: stateNames.blocked },
};
