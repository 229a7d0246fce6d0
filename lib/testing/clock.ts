import { clockSource } from '@/lib/inventory/hosts/clocks';

/**
 * Sets the time that all hosts report, until the test file ends. By default they follow Deck's clock, so that moving
 * it means that time passes. With undefined from `now`, they do not answer.
 */
export function setHostTime(now: () => number | undefined = () => Date.now()): void {
  clockSource().read = async () => {
    const at = now();
    return at === undefined ? undefined : { offsetMs: at - Date.now(), uncertaintyMs: 0 };
  };
}
