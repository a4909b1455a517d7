import type { Graph } from '@/engine/core'
import type { ApplySettings } from '../backtest/backtest-sheet'
import type { OfferedChain } from './chain-terms'
import type { DryRunControl, LastDryRun } from './checks/dry-run-check'
import type { DeployForm, FormContext } from './deploy-form'
import type { GoLive } from './go-live/use-go-live'
import type { Purpose } from './use-purpose'
import type { QuoteRequest } from './use-quote'

export type SheetFocus = NonNullable<FormContext['focus']>

/** What the sheet deploys. If the owner already has a deployment of this workflow, the sheet offers to upgrade it. */
export interface DeploySheetProps {
  open: boolean
  onOpenChange: (open: boolean) => void
  graph: Graph
  workflowId?: string
  /** The saved revision that `graph` is. */
  revision?: number
  lastDryRun: LastDryRun
  /** The deployment in which an operator is replaced. `graph` is then the one that it runs, and its other terms stay as they are. */
  replacesOperatorIn?: string
  /** The deployment to upgrade, if `graph` is the one that it runs with some settings changed. Its terms stay as they are. */
  upgrades?: string
  focus?: SheetFocus
  /** Asks the questions of Go live first, and always creates a new deployment. */
  isGoingLive?: boolean
  /** Returns to Go live. It is set in an ordinary sheet if this browser has begun to take the workflow live. */
  onContinueLive?: (() => void) | undefined
  onDeployed?: () => void
  /** Absent outside the editor, where the sheet only reports the last dry run. */
  dryRun?: DryRunControl
  /** Gives the workflow the name that it was deployed under, if the sheet asked for one. */
  onRename?: (name: string) => void
  /** Replaces the workflow with one in which a warning is resolved or confirmations are chosen. Absent outside the editor. */
  onEdit?: (graph: Graph) => void
  /** Opens the stress test’s findings. Absent outside the editor, where no guard can be added. */
  onOpenStressTest?: () => void
  /** Applies a setting that was picked in a backtest. Absent outside the editor, where the sheet offers no backtest. */
  onApplySettings?: ApplySettings
}

/** What the open sheet has loaded, and what it keeps while the form is replaced. */
export interface FormSheetProps extends DeploySheetProps {
  title: string
  /** The name to sign: the one that was typed, or else the workflow’s. */
  name: string
  typedName: string
  onTypeName: (name: string) => void
  chains: readonly OfferedChain[]
  purpose: Purpose
  goLive: GoLive | undefined
  typed: DeployForm | undefined
  onType: (form: DeployForm) => void
  onSign: () => void
  onFail: () => void
  onBacktest: ((quoteRequest: QuoteRequest | undefined) => void) | undefined
}
