'use client';

import * as Tooltip from '@radix-ui/react-tooltip';
import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';

export interface Tip {
  element: HTMLElement;
  text: string;
}

/** It is hidden from screen readers, which read the element's `title`. */
export function TooltipPopup({ element, text }: Tip): ReactNode {
  const { top, left, width, height } = element.getBoundingClientRect();
  return createPortal(
    <div aria-hidden className="pointer-events-none">
      <Tooltip.Provider>
        <Tooltip.Root open>
          <Tooltip.Trigger asChild>
            <span className="fixed" style={{ top, left, width, height }} />
          </Tooltip.Trigger>
          <Tooltip.Content
            data-tooltip={text}
            sideOffset={4}
            collisionPadding={8}
            className="z-50 max-w-[min(28rem,92vw)] whitespace-pre-line break-words rounded bg-ink px-2 py-1 text-panel text-sm before:content-[attr(data-tooltip)]"
          />
        </Tooltip.Root>
      </Tooltip.Provider>
    </div>,
    // A modal dialog covers everything outside of it.
    element.closest('dialog') ?? document.body,
  );
}
