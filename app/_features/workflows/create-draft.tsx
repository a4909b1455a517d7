'use client'
import { useReopenedDraft } from '@/app/_editor/draft/use-reopened-draft'
import { lazyComponent } from '@/app/_ui/lazy-component'
import type { Creation } from './use-import'

// Loaded lazily, because it imports the compiler, which the list does not need.
const DraftWindow = lazyComponent(() => import('@/app/_editor/draft/draft-window').then(({ DraftWindow }) => DraftWindow), { rare: true })

/** The dialog that drafts a workflow from the sentence or job that was entered in a list, if there is one. */
export function CreateDraft({ creation: { drafted, draft } }: { creation: Creation }) {
  useReopenedDraft(draft)
  return drafted ? <DraftWindow key={drafted.text} source={drafted} onClose={() => draft(undefined)} /> : null
}
