import type { Location, Source } from '@/bricks/kit/confirmed/source'
import type { Marks, RowRole } from './marks'

/** How a place differs between the confirmed response and a new one. */
export type Change = 'new' | 'gone' | 'changed'

/** What the tree and its tables need to render a response. Without `onPick`, it is read-only. */
export interface View {
  source: Source
  marks: Marks
  /** The search text, in lower case. */
  query: string
  /** The differences, by path. */
  changes?: ReadonlyMap<string, Change> | undefined
  onPick?: ((location: Location) => void) | undefined
  /** Picks a column of the list at `list`. `row` is a row that has it. */
  onPickColumn?: ((list: Location, row: number, column: Location) => void) | undefined
  onRole?: ((row: RowRole, role: Exclude<RowRole['role'], 'blank'>) => void) | undefined
}

/** How many rows or fields are rendered at first, and how many more with each “Show more”. */
export const PAGE_SIZE = 30
export const MORE_SIZE = 100
