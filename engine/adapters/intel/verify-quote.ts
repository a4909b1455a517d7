/** Wraps Intel’s quote verification. The library is large and synchronous, so import this module on demand, and never in a request handler. */

import { X509Certificate } from 'node:crypto'
import { intel, Quote, QuoteVerifier, type Report, utils } from '@phala/dcap-qvl'
import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import type { Hex } from '../../../bricks/kit/chains/hex'
import type { Measurements, VerifyQuote } from '../../protocol/enclave/check-enclave'
import { type Collateral, collateralSchema } from '../../protocol/enclave/claim'
import { tryParseJson } from '../../protocol/enclave/event-log'

const bytesOf = (hex: Hex): Buffer => Buffer.from(hex.slice(2), 'hex')
const hexOf = (bytes: Uint8Array): Hex => `0x${Buffer.from(bytes).toString('hex')}`

/** The library’s refusals that have a code of their own. It has no codes, so a test covers each pattern. */
const REFUSALS = [
  {
    pattern: /^CRL is expired|^TCBInfo expired|^QE Identity expired/,
    code: 'enclave_collateral_expired',
    message: 'Intel’s collateral has expired',
    remedy: 'Use current collateral, and check this machine’s clock.',
  },
  {
    pattern: /^CRL is not yet valid|issue date is in the future/,
    code: 'enclave_collateral',
    message: 'Intel’s collateral was issued after the time of the check',
    remedy: 'Check this machine’s clock.',
  },
  {
    pattern: /^Debug mode|^TD profiling/,
    code: 'enclave_debug',
    message: 'The machine’s host can inspect it',
    remedy: 'Start the machine without debug mode and profiling.',
  },
  {
    pattern: /^No matching TCB level|^Certificate is revoked|^TCB status is invalid/,
    code: 'enclave_revoked',
    message: 'Intel has revoked this machine, or its firmware is below every level that Intel lists',
    remedy: 'Keep the old node running, because an update can lose its key. Replace it with a new node on an updated machine.',
  },
]

/** Runs a step of the library. Whatever it throws is a refusal, because it checks dates before signatures. */
function orRefuse<Result>(step: () => Result): Result {
  try {
    return step()
  } catch (cause) {
    if (cause instanceof Fault) throw cause
    const reason = cause instanceof Error ? cause.message : String(cause)
    const known = REFUSALS.find(({ pattern }) => pattern.test(reason))
    if (known) throw new Fault(known.code, `${known.message}: ${reason}.`, { remedy: known.remedy, cause })
    throw new Fault('enclave_quote', `The quote does not verify against Intel’s root certificate: ${reason}.`, {
      remedy: 'Use an unchanged quote, and the collateral for its processor.',
      cause,
    })
  }
}

function measurementsOf(report: Report): Measurements {
  const tdx = report.asTd10()
  if (tdx)
    return {
      kind: 'tdx',
      mrtd: hexOf(tdx.mrTd),
      rtmr0: hexOf(tdx.rtMr0),
      rtmr1: hexOf(tdx.rtMr1),
      rtmr2: hexOf(tdx.rtMr2),
      rtmr3: hexOf(tdx.rtMr3),
      reportData: hexOf(tdx.reportData),
    }
  const sgx = report.asSgx()
  if (!sgx) throw new Error(`Unsupported report type ${report.type}`)
  return { kind: 'sgx', mrenclave: hexOf(sgx.mrEnclave), mrsigner: hexOf(sgx.mrSigner), reportData: hexOf(sgx.reportData) }
}

/** Reads what a quote states, without verifying it. @throws {Fault} `enclave_quote`. */
export const readUnverified = (quote: Hex): Measurements => orRefuse(() => measurementsOf(Quote.parse(bytesOf(quote)).report))

/** What selects the collateral for a quote. `fmspc` identifies the processor’s model and platform, and `ca` its certificate authority. */
export interface Platform {
  tee: 'sgx' | 'tdx'
  fmspc: string
  ca: string
}

/** @throws {Fault} `enclave_quote`. */
export const platformOf = (quote: Hex): Platform =>
  orRefuse(() => {
    const parsed = Quote.parse(bytesOf(quote))
    return { tee: parsed.header.isSgx() ? 'sgx' : 'tdx', fmspc: hexOf(intel.getFmspc(parsed)).slice(2), ca: intel.getCa(parsed) }
  })

const dateSchema = z.iso.datetime().transform(Date.parse)
const ratingSchema = z.object({ issueDate: dateSchema, nextUpdate: dateSchema, tcbEvaluationDataNumber: z.int() })

function ratingOf(json: string) {
  const rating = ratingSchema.safeParse(tryParseJson(json)).data
  if (!rating) throw new Error('The collateral has a rating without a date or number')
  return rating
}

/** Reads a date of a revocation list from its first two UTCTimes. A wrong result can only lead to a refusal. */
function crlTimeMs(crl: string, field: 'thisUpdate' | 'nextUpdate'): number {
  const times = /170d(?<thisUpdate>(?:3\d){12})5a(?:170d(?<nextUpdate>(?:3\d){12})5a)?/i.exec(crl)?.groups
  const digits = Buffer.from(times?.[field] ?? '', 'hex').toString()
  return Date.parse(digits.replace(/^(..)(..)(..)(..)(..)(..)$/, '20$1-$2-$3T$4:$5:$6Z'))
}

/**
 * Returns the first time at which the four parts of the collateral and the processor’s certificate had all been issued. A new machine’s
 * certificate can be younger than the collateral. @throws {Fault} `enclave_quote`.
 */
export const issuedMsOf = (quote: Hex, collateral: Collateral): number =>
  orRefuse(() => {
    const certificates = utils.extractCerts(Buffer.from(Quote.parse(bytesOf(quote)).rawCertChain()))
    return Math.max(
      ...certificates.map((certificate) => Date.parse(new X509Certificate(certificate).validFrom)),
      ...[collateral.root_ca_crl, collateral.pck_crl].map((crl) => crlTimeMs(crl, 'thisUpdate')),
      ...[collateral.tcb_info, collateral.qe_identity].map((json) => ratingOf(json).issueDate),
    )
  })

/** Whether all parts of the collateral were valid for a quote at one time. No signature is checked. @throws {Fault} `enclave_quote`. */
export function isValidTogether(quote: Hex, collateral: Collateral): boolean {
  const issuedMs = issuedMsOf(quote, collateral)
  const expiriesMs = [
    ...[collateral.root_ca_crl, collateral.pck_crl].map((crl) => crlTimeMs(crl, 'nextUpdate')),
    ...[collateral.tcb_info, collateral.qe_identity].map((json) => ratingOf(json).nextUpdate),
  ]
  return issuedMs < Math.min(...expiriesMs)
}

/** Creates a verifier that trusts Intel’s root certificate. Only tests pass another `root`; it must never come from a setting. */
export const createQuoteVerifier =
  (root?: Buffer): VerifyQuote =>
  (quote, collateral, at) =>
    orRefuse(() => {
      const atMs = at === 'issued' ? issuedMsOf(quote, collateral) : at
      const verified = new QuoteVerifier(root).verify(bytesOf(quote), collateralSchema.parse(collateral), Math.ceil(atMs / 1000))
      const { issueDate: ratedMs, tcbEvaluationDataNumber: evaluation } = ratingOf(collateral.tcb_info)
      return {
        measurements: measurementsOf(verified.report),
        status: verified.status,
        advisories: verified.advisory_ids,
        ratedMs,
        evaluation,
      }
    })
