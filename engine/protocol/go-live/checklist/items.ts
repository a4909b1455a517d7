/** The items of the go-live checklist. The owner comes first, because a new one needs its own alert channel and the nodes’ permission. */
export const CHECKLIST_ITEMS = [
  'owner',
  'controller',
  'consumer',
  'safe',
  'sources',
  'operators',
  'approvers',
  'gas',
  'budget',
  'alerts',
  'monitor',
  'backup',
] as const
export type ChecklistItemId = (typeof CHECKLIST_ITEMS)[number]

/** The items that only an admin can fix, and therefore waive. */
export const ADMIN_ITEMS: readonly ChecklistItemId[] = ['gas', 'budget', 'monitor', 'backup']

/** One reason why an item is not done. */
export interface ChecklistFinding {
  /** Identifies the risk within its item, whatever the message’s wording is. */
  key: string
  /** Rises as this risk gets worse. */
  severity: number
  message: string
  remedy: string
  chain?: string
  /** An account to fund. */
  address?: string
}

/** The result of an item’s check. `done` describes it if there are no findings. */
export interface Check {
  done: string
  findings: ChecklistFinding[]
  /** What the owner should know whether or not the item is done. */
  notes?: string[]
}

/** Builds a finding. */
export const finding = (key: string, message: string, remedy: string, severity = 0): ChecklistFinding => ({
  key,
  severity,
  message,
  remedy,
})
