import { Fault } from '../../../bricks/kit'
import type { MemberAttestation } from '../../interfaces'
import { OUTCOME_SLOT, type Outcome } from '../../protocol/attest/attestation'
import type { WorkerCard } from '../../protocol/committee/committee'
import { statementSchema } from '../../protocol/offences/equivocation'
import { equivocationFile, type OffenceFile } from '../../protocol/offences/offence-file'
import { type OutcomeContext, outcomeStatement } from '../../protocol/offences/outcome-statement'
import type { RuntimeDeps } from '../deps'

/**
 * Detects equivocation: a member that signed two different outcomes for the same run and slot. Returns the proof and the id of the affected
 * brick, or undefined if there is none.
 */
export function findEquivocation(
  signed: readonly MemberAttestation[],
  outcome: Outcome,
  runContext: OutcomeContext,
  worker: string,
): { node: string; proof: OffenceFile } | undefined {
  for (const { slot, of } of signed) {
    const statement = statementSchema.safeParse(of).data
    const own = signed.find((one) => one.slot === slot && one.of === undefined)
    if (!statement || !own) continue
    const report = outcome.reports.find((one) => one.slot === slot)
    if (own.digest !== (slot === OUTCOME_SLOT ? outcome.outcomeDigest : report?.digest)) continue
    try {
      const proof = equivocationFile({ ...outcomeStatement(outcome, slot, runContext), signature: own.signature }, statement)
      if (proof.worker === worker) return { node: report?.node ?? '', proof }
    } catch {
      // `equivocationFile` throws if the two statements do not prove an offence. Try the next pair.
    }
  }
  return undefined
}

/** Stores the proof if a member has equivocated. A failure to store it is only logged, and the run continues without that member. */
export async function recordEquivocation(
  { store, clock, log }: Pick<RuntimeDeps, 'store' | 'clock' | 'log'>,
  { index, address }: WorkerCard,
  signed: readonly MemberAttestation[],
  outcome: Outcome,
  runContext: OutcomeContext,
): Promise<void> {
  const found = findEquivocation(signed, outcome, runContext, address)
  if (!found) return
  const offence = { run: runContext.run, worker: index, address, node: found.node, atMs: clock.nowMs() }
  await store.saveEquivocation(offence, found.proof).catch((error: unknown) =>
    log(`Worker ${index} signed twice in run ${runContext.run}, and the proof could not be stored: ${Fault.from(error).message}`, {
      run: runContext.run,
      deployment: runContext.deployment,
    }),
  )
}
