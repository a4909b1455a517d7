import type { WorkflowFacts } from './definition/execute'

/** What the checks of a table or a list need from the run that reads it. */
export interface Reading {
  itemUses: WorkflowFacts['itemUses']
  explain(reason: string): void
}

/** Returns the {@link Reading} for the context of a brick’s `execute`. */
export const readingOf = ({ workflow, explain }: { workflow?: WorkflowFacts | undefined; explain: Reading['explain'] }): Reading => ({
  itemUses: workflow?.itemUses ?? [],
  explain,
})

/** The reading of a preview, which shows no explanations. */
export const PREVIEW: Reading = { itemUses: [], explain() {} }

/** Whether a later brick combines all items of the output into one number. `ifUnread` is the answer if no brick reads the output. */
export const combinesItems = ({ itemUses }: Reading, ifUnread: boolean): boolean =>
  itemUses.length === 0 ? ifUnread : itemUses.includes('sums') || itemUses.includes('combines')
