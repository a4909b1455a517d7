import * as z from 'zod'
import { hexSchema } from '../../../bricks/kit/chains/hex'
import { Fault } from '../../../bricks/kit/fault'
import { outcomeDigestOf } from '../attest/evaluate-tail'
import { digestOfReport, withBigints } from '../attest/families'
import { fitsFamily, OTHER_FAMILY, placedReportShape } from '../attest/report-schema'
import { observationSchema } from '../observe/observation'
import { recoverSigner } from '../observe/signature'
import { type Hex, observationHash } from '../observe/witness'
import type { Strike } from './strike'

const signature = hexSchema(65)

/** The full content that a member signs in a run. A digest alone does not show what was signed. */
export const statementSchema = z.discriminatedUnion('of', [
  z.strictObject({ of: z.literal('observation'), ...observationSchema.shape }),
  z.strictObject({ of: z.literal('report'), ...placedReportShape, signature }).refine(fitsFamily, OTHER_FAMILY),
  z.strictObject({
    of: z.literal('outcome'),
    outcome: z.strictObject({
      deployment: hexSchema(32),
      run: hexSchema(32),
      kind: z.enum(['settle', 'skip', 'fail']),
      stateVersion: z.int().min(0),
      stateHash: hexSchema(32),
      effects: hexSchema(32).optional(),
      termsNonce: z.int().min(0).exactOptional(),
    }),
    signature,
  }),
])

export type Statement = z.output<typeof statementSchema>
type WithoutSignature<T> = T extends unknown ? Omit<T, 'signature'> : never
/** A statement without its signature. */
export type Unsigned = WithoutSignature<Statement>

/** Returns a statement’s subject. An honest worker signs one statement per subject. */
export function statementSubject(statement: Statement): { run: Hex; about: string } {
  switch (statement.of) {
    case 'observation':
      return { run: statement.body.run, about: 'what it saw' }
    case 'report':
      return { run: statement.report.run, about: `the report of slot ${statement.report.slot}` }
    case 'outcome':
      return { run: statement.outcome.run, about: 'how the run ended' }
  }
}

/** The digest that a statement’s signature is over. */
export function digestOf(statement: Unsigned): Hex {
  switch (statement.of) {
    case 'observation':
      return observationHash(statement.body)
    case 'outcome': {
      const { effects, ...outcome } = statement.outcome
      return outcomeDigestOf(effects ? { ...outcome, effects } : outcome)
    }
    case 'report':
      return digestOfReport(withBigints(statement.report), statement)
  }
}

/**
 * Proves from two statements alone that their signer equivocated: it signed conflicting statements on one subject.
 * @throws {Fault} `no_equivocation` if they do not prove that.
 */
export function equivocationIn(first: Statement, second: Statement): Extract<Strike, { level: 4 }> {
  const [one, other] = [statementSubject(first), statementSubject(second)]
  if (one.run !== other.run || one.about !== other.about) throw noEquivocationFault('They are about different subjects.')
  const digests = [digestOf(first), digestOf(second)] as const
  if (digests[0] === digests[1]) throw noEquivocationFault('They do not conflict.')
  const worker = signerOf(digests[0], first)
  if (signerOf(digests[1], second) !== worker) throw noEquivocationFault('Different workers signed them.')
  return { kind: 'equivocated', level: 4, run: one.run, worker, about: one.about }
}

function signerOf(digest: Hex, statement: Statement): Hex {
  let signer: Hex
  try {
    signer = recoverSigner(digest, statement.signature)
  } catch (cause) {
    throw noEquivocationFault('One is not signed.', cause)
  }
  if (statement.of === 'observation' && signer !== statement.body.worker)
    throw noEquivocationFault('One is not signed by the worker that it names.')
  return signer
}

const noEquivocationFault = (why: string, cause?: unknown): Fault =>
  new Fault('no_equivocation', `These two statements do not prove double-signing. ${why}`, {
    remedy: 'Submit two conflicting statements that one worker signed about the same subject.',
    cause,
  })
