'use client';

import { type ComponentProps, type ReactNode, useEffect, useRef } from 'react';
import { DialogFooter } from '@/components/ui/dialog-footer';
import { Confirmation, notesOf } from './consent-fields';
import { ShowWarnings } from './review-notes';
import { ChooseTime, StartFields } from './start-fields';

interface Props extends ComponentProps<typeof DialogFooter> {
  hazards: ReactNode;
  /** Absent while the review is blocked or asks for no consent. */
  asking: ComponentProps<typeof Confirmation> | false | undefined;
  timing: ComponentProps<typeof StartFields> | false | undefined;
}

/** All that a review asks of the user, with its buttons. It stays in sight while the review scrolls. */
export function ReviewFooter({ hazards, asking, timing, ...footer }: Props): ReactNode {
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
  return (
    <div
      ref={ref}
      className="-mx-4 -mb-4 roomy:sticky bottom-0 z-5 flex flex-col gap-2 rounded-b border-line-strong border-t bg-panel px-4 py-3"
    >
      <div className="-m-1 flex roomy:max-h-[36vh] flex-col gap-2 overflow-y-auto p-1 empty:hidden">
        {hazards}
        {timing ? <StartFields {...timing} /> : null}
      </div>
      {asking ? <Confirmation {...asking} /> : null}
      <DialogFooter
        {...footer}
        aside={
          timing && (
            <>
              <ChooseTime {...timing} />
              {asking ? <ShowWarnings notes={notesOf(asking.review)} /> : null}
            </>
          )
        }
      />
    </div>
  );
}
