import type { Point } from '@/app/_graph/geometry'
import type { Graph, Wire } from '@/engine/core'
import type { ControlQuestion } from '../conditions/control-wire'
import type { DraftSource } from '../draft/source'
import type { KeepSecretFix } from '../edit/keep-secret'
import type { Edit } from '../edit/nodes'
import type { FieldDrop, ResponseField } from '../response/response-field'

/** A saved version by its number, or the current graph. */
export type VersionRef = number | 'now'

/** A dialog or sheet over the editor. Only one is open at a time. */
export type Overlay =
  | { kind: 'help' }
  | { kind: 'share' }
  | { kind: 'import' }
  | { kind: 'draft'; source: DraftSource }
  | { kind: 'rename' }
  | { kind: 'versions'; at?: number }
  | { kind: 'name-version'; version?: { n: number; label: string | null } }
  | { kind: 'compare'; before: VersionRef; after: VersionRef; from?: number }
  | { kind: 'deploy' }
  | { kind: 'stress' }
  | { kind: 'backtest' }
  | { kind: 'keep-secret'; fix: KeepSecretFix }
  /** `entry` is a position in the list of a Sources brick. One past the end adds a source. */
  | { kind: 'source'; node: string; entry?: number | undefined; refused?: true }
  /** The question that a field of a response raises before it can become a value. */
  | { kind: 'field'; field: ResponseField; drop?: FieldDrop | undefined; isEmpty: boolean }
  | { kind: 'custom-inside'; node: string; inner?: string }
  | { kind: 'custom-update'; brick: string }
  | { kind: 'custom-save' }
  | { kind: 'custom-import'; file: Graph }
  | { kind: 'publish' }
  | { kind: 'connect'; node: string }
  /** `edit` is committed with the answer. It was made from the graph `base`. */
  | { kind: 'second-condition'; question: ControlQuestion; edit: Edit; base: Graph }
  | { kind: 'picker'; at: Point; screen: Point; from?: PortEnd; after?: string; splice?: Wire['to'] }

/** A loose end of a wire. */
export interface PortEnd {
  node: string
  port: string
  direction: 'from' | 'to'
}
