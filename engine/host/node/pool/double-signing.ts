import type { Address } from 'viem'
import * as z from 'zod'
import { Fault } from '../../../../bricks/kit'
import { familyOf } from '../../../../bricks/kit/chains/chain-id'
import { ANCHOR_ADDRESS } from '../../../contracts/addresses.gen'
import { chainNumber } from '../../../protocol/attest/families'
import { equivocationIn, type Statement } from '../../../protocol/offences/equivocation'
import { isOffence, offenceSchema } from '../../../protocol/offences/offence-file'
import { evidenceSchema } from '../../../protocol/record/evidence'
import type { SignedReport } from '../../../protocol/settle/pool'

type ReportStatement = Extract<Statement, { of: 'report' }>

/** Two different reports that one key signed for the same deployment, run and slot. */
export interface DoubleSigning {
  node: Address
  reports: [SignedReport, SignedReport]
}

/** The parts of an evidence file that prove a signature. The rest need not be valid: a forged run’s evidence would not verify. */
const signedReportsSchema = z.object(evidenceSchema.shape).pick({ reports: true, attestations: true })

const noProof = (message: string): Fault =>
  new Fault('no_equivocation', message, {
    remedy: 'Use two evidence files of one run with different reports, or a phat.offence file that holds two reports.',
  })

function statementsIn(document: unknown, position: number): Statement[] {
  const offence = isOffence(document) ? offenceSchema.safeParse(document).data : undefined
  if (offence) return offence.kind === 'equivocated' ? offence.statements : statementsIn(offence.evidence, position)
  const evidence = signedReportsSchema.safeParse(document).data
  if (!evidence) throw noProof(`File ${position + 1} is neither a run’s evidence nor a phat.offence file.`)
  return evidence.reports.flatMap(({ slot, chain, anchor, report }) =>
    evidence.attestations.filter((one) => one.slot === slot).map(({ signature }) => ({ of: 'report', chain, anchor, report, signature })),
  )
}

const toSignedReport = ({ chain, report, signature }: ReportStatement): SignedReport => ({
  chainId: chainNumber(chain),
  report: {
    ...report,
    setVersion: BigInt(report.setVersion),
    observedAt: BigInt(report.observedAt),
    validUntil: BigInt(report.validUntil),
  },
  signature,
})

function signerOfBoth(first: ReportStatement, second: ReportStatement): Address | undefined {
  if (first.report.deployment !== second.report.deployment || JSON.stringify(first.report) === JSON.stringify(second.report)) return
  try {
    return equivocationIn(first, second).worker
  } catch (error) {
    if (error instanceof Fault && error.code === 'no_equivocation') return
    throw error
  }
}

/**
 * Finds every key that the documents prove to have signed twice, by the rule of `Pool.slash`: only reports for the second-generation anchor
 * contract count, and so none for a Substrate chain.
 * @throws {Fault} `no_equivocation` if there is none.
 */
export function findDoubleSigning(documents: readonly unknown[]): DoubleSigning[] {
  const statements = documents.flatMap(statementsIn)
  const reports = statements.filter(
    (statement): statement is ReportStatement => statement.of === 'report' && statement.anchor === ANCHOR_ADDRESS,
  )
  const found = new Map<Address, DoubleSigning>()
  for (const [index, first] of reports.entries())
    for (const second of reports.slice(index + 1)) {
      const node = signerOfBoth(first, second)
      if (node) found.set(node, { node, reports: [toSignedReport(first), toSignedReport(second)] })
    }
  if (found.size > 0) return [...found.values()]
  const hasSubstrate = statements.some((statement) => statement.of === 'report' && familyOf(statement.chain) === 'substrate')
  const note = hasSubstrate ? ' Reports for Substrate chains do not count, because the pool’s contract cannot verify them.' : ''
  throw noProof(`No key in these files signed two different second-generation reports for one slot of one run.${note}`)
}
