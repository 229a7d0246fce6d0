'use client';

import { type ComponentProps, type ReactNode, useEffect, useRef, useSyncExternalStore } from 'react';
import { DialogFooter } from '@/components/ui/dialog-footer';
import { Confirmation } from './consent-fields';
import { HazardReminder } from './hazard-reminder';
import { NoteField } from './note-field';
import { ChooseTime, StartFields } from './start-fields';

interface Props extends ComponentProps<typeof DialogFooter> {
  /** Absent while the review is blocked or asks for no consent. */
  asking: ComponentProps<typeof Confirmation> | false | undefined;
  timing: ComponentProps<typeof StartFields> | false | undefined;
  /** An `OutdatedReview`. */
  outdated?: ReactNode;
}

const isTall = (): boolean => window.matchMedia('(width >= 48rem) and (height >= 44rem)').matches;

function onResize(changed: () => void): () => void {
  window.addEventListener('resize', changed);
  return () => window.removeEventListener('resize', changed);
}

/** Why and when the run starts, then the confirmation and the buttons, which stay in sight while the review scrolls. */
export function ReviewFooter({ asking, timing, outdated, ...footer }: Props): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const own = ref.current;
    const form = own?.parentElement;
    // The browser does not know that a control behind the footer is hidden.
    const uncover = ({ target }: FocusEvent): void => {
      if (!own || !(target instanceof Element) || own.contains(target) || !target.matches(':focus-visible'))
        return;
      if (target.getBoundingClientRect().bottom > own.getBoundingClientRect().top) target.scrollIntoView();
    };
    form?.addEventListener('focusin', uncover);
    return () => form?.removeEventListener('focusin', uncover);
  }, []);
  // The fields of a freeze or an approval would leave a small window no room for the review.
  const isPinned = useSyncExternalStore(onResize, isTall, () => true);
  return (
    <>
      {timing ? (
        <NoteField
          {...timing.form.group('terms.note', 'note')}
          value={timing.form.values.terms.note}
          onChange={({ target }) =>
            timing.form.set({ terms: { ...timing.form.values.terms, note: target.value } })
          }
          needsApproval={timing.control.approval}
        />
      ) : null}
      {timing && !isPinned ? <StartFields {...timing} /> : null}
      <div
        ref={ref}
        className="-mx-4 -mb-4 roomy:sticky bottom-0 z-5 rounded-b border-line-strong border-t bg-panel"
      >
        <HazardReminder />
        <div className="flex flex-col gap-2 px-4 py-3">
          {outdated}
          {timing && isPinned ? <StartFields {...timing} /> : null}
          {asking ? <Confirmation {...asking} /> : null}
          <DialogFooter {...footer} aside={timing && <ChooseTime form={timing.form} />} />
        </div>
      </div>
    </>
  );
}
