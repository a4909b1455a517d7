import { Fault } from '../../../bricks/kit'
import { operatorsOf } from '../../protocol/deploy/terms'
import { UsageError } from '../command'
import type { ProposalSource } from './proposal-source'
import type { Review } from './review-proposal'

/** What the quotes of a proposed version’s operators show, or why they do not meet its policy. */
export interface ProposedQuotes {
  notes: string[]
  warnings: string[]
}

export const NO_QUOTES: ProposedQuotes = { notes: [], warnings: [] }

/**
 * Checks the proposed operators against the proposed enclave policy. A failure is a warning, so that an outdated machine cannot prevent the
 * replacement of a stolen owner’s key. @throws {UsageError}
 */
export async function checkProposedQuotes({ act }: Review, { claims }: ProposalSource, collateral?: string[]): Promise<ProposedQuotes> {
  if (act.action !== 'upgrade' || !act.terms.enclave) return NO_QUOTES
  const { verifyOperators } = await import('../enclave/verify-operators')
  try {
    const { notes } = await verifyOperators((address) => claims?.[address], operatorsOf(act.terms) ?? [], act.terms.enclave, collateral)
    return { notes, warnings: [] }
  } catch (error) {
    if (error instanceof UsageError) throw error
    const { message, remedy } = Fault.from(error)
    return { notes: [], warnings: [`The proposed operators are NOT shown to run in enclaves. ${message} ${remedy}`] }
  }
}
