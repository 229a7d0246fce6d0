import 'server-only';
import { registerReaders } from '@/lib/cluster/observe/unfinished';
import { observeNodes } from '@/lib/cluster/rollout/observe-nodes';
import { onAccessChange } from '@/lib/inventory/hosts/access-changes';
import { fitMeasured } from '@/lib/operations/deploy/unmeasured';
import { registerDeclaration } from '@/lib/runs/declaration';
import { registerGuard, reserveGuard } from '@/lib/runs/guards';
import { registerAction } from '@/lib/runs/registry';
import { registerRule } from '@/lib/runs/rules';
import { registerUndo } from '@/lib/runs/undo-advice';
import { registerNodeObserver } from '@/lib/runs/watch';
import { undoOf } from '@/lib/safety/rewind/undo';
import { allActions } from './actions';
import { declarations } from './kinds';
import { guards, readers, rules } from './safety-order';

/** Registers every operation's actions, declarations and guards with the engine. */
export function registerOperations(): void {
  for (const action of allActions) registerAction(action);
  for (const declaration of declarations) registerDeclaration(declaration);
  registerUndo(undoOf);
  registerNodeObserver(observeNodes);
  registerReaders(readers);
  onAccessChange(fitMeasured);
  for (const guard of guards) {
    if (typeof guard === 'string') reserveGuard(guard);
    else registerGuard(guard);
  }
  for (const rule of rules) registerRule(rule);
}
