import type { Hex } from 'viem'
import type { DeploymentActivity } from '../../../adapters/prisma/store'
import type { VerifyCurrentQuote } from '../../../protocol/enclave/check-enclave'
import type { Problem } from '../../../protocol/health/findings/finding'
import type { RuntimeDeps } from '../../deps'

/** The dependencies of health checks. Only an engine’s scan has the optional ones. */
export type HealthDeps = Pick<RuntimeDeps, 'store' | 'clock' | 'chains' | 'substrateChains' | 'catalogue'> & {
  verifyCurrentQuote?: VerifyCurrentQuote | undefined
}

/** One read, whose problems apply to all of the deployments `ids`. A check has at most one for each deployment and chain. */
export interface Reading {
  ids: readonly Hex[]
  chain?: string
  /** Receives the problems that it found last time. If it throws or times out, those stay, and `check_failed` is added. */
  read(previous: readonly Problem[]): Promise<readonly Problem[]> | readonly Problem[]
}

/** Who runs a check. Only a `full` scan covers all running deployments, and a `page` must respond quickly and store nothing. */
export type CheckScope = 'full' | 'quick' | 'page'

/** Looks for problems that are too expensive to find on every request, such as those that need a chain. */
export interface Check {
  /** Checks whose names are equal up to a slash share one `check_failed`. */
  name: string
  /** Completes the sentence “… could not be checked.” */
  title: string
  /** Whether it is also planned for the paused and closed deployments that are assessed. */
  coversStopped?: true
  plan(deps: HealthDeps, running: readonly (DeploymentActivity & { chainIds: string[] })[], scope: CheckScope): Promise<Reading[]>
}
