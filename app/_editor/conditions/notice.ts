import type { Graph } from '@/engine/core'
import type { WeakenedWrite } from './lost-conditions'

/** The notice that an edit lets writes happen in more runs. */
export interface WeakeningNotice {
  title: string
  text: string
  writes: readonly WeakenedWrite[]
  /** The graphs on both sides of the edit. */
  before: Graph
  after: Graph
}
