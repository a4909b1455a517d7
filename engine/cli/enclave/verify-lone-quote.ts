import { createHash } from 'node:crypto'
import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import { type Hex, hexSchema } from '../../../bricks/kit/chains/hex'
import { INTEL_PCS_URL } from '../../adapters/intel/fetch-collateral'
import { createQuoteVerifier, issuedMsOf, readUnverified } from '../../adapters/intel/verify-quote'
import type { EnclavePolicy } from '../../protocol/deploy/enclave-policy'
import {
  describeRating,
  EXPERIMENTAL_NOTE,
  KEY_PROVIDER_NOTES,
  type Measurements,
  systemOf,
  type VerifiedQuote,
} from '../../protocol/enclave/check-enclave'
import {
  type Collateral,
  collateralSchema,
  enclaveClaimSchema,
  quoteSchema,
  type RuntimeEvent,
  reportDataOf,
  runtimeEventsSchema,
} from '../../protocol/enclave/claim'
import { type Boot, readBoot, runtimeEventsOf } from '../../protocol/enclave/event-log'
import { UsageError } from '../command'
import { openCollateral } from './collateral-source'
import type { QuoteFile } from './find-quote'

interface QuoteCheck {
  id: keyof typeof TITLES
  title: string
  ok: boolean
  detail: string
  code?: string
}

/** What `phat verify` finds in a quote. `measurements` and `boot` are only the file’s statements unless `status` is present. */
export interface QuoteVerdict {
  ok: boolean
  checks: QuoteCheck[]
  quote: Partial<Omit<VerifiedQuote, 'measurements'>> & { measurements?: Measurements & Partial<Boot> & { system?: Hex } }
  /** The policy that admits exactly this machine’s system and program. Present only if every check has passed. */
  policy?: EnclavePolicy
  notes: string[]
}

const TITLES = {
  quote: 'Intel’s signatures cover the quote',
  log: 'The event log leads to the quote’s RTMR3',
  key: 'The quote is for the file’s address and sealing key',
  program: 'The file’s appCompose is the measured program',
  format: 'The file is valid evidence',
}

const DSTACK_VERSION_NOTE =
  'Accept only a system built from dstack 0.5.12, or 0.6.1 and later. Before them, a request for a public log could reach Docker’s API. This command cannot tell the version from the measurements.'

const NO_EVIDENCE = 'The file is a quote, which is no evidence of a run. To accept a quote, add --quote.'

/** The options of `phat verify` for a quote. Without `quote`, the verdict is never ok, because scripts take that for valid evidence. */
export interface QuoteOptions {
  quote?: boolean
  collateral?: string[]
  time?: string
}

/** Verifies a quote at `time`, or by this machine’s clock. The file never chooses the time. @throws {UsageError} */
export async function verifyLoneQuote(file: QuoteFile, options: QuoteOptions): Promise<QuoteVerdict> {
  const atMs = options.time === undefined ? Date.now() : parseTime(options.time)
  const source = options.collateral && (await openCollateral(options.collateral))
  const checks: QuoteCheck[] = []
  async function check<Result>(id: QuoteCheck['id'], work: () => Promise<[Result, string]> | [Result, string]) {
    try {
      const [result, detail] = await work()
      checks.push({ id, title: TITLES[id], ok: true, detail })
      return result
    } catch (error) {
      const { code, message, remedy } = Fault.from(error)
      checks.push({ id, title: TITLES[id], ok: false, code, detail: `${message} ${remedy}` })
      return undefined
    }
  }
  const read: { measurements?: Measurements } = {}
  const verified = await check('quote', async () => {
    const quote = parseQuote(file.quote)
    read.measurements = readUnverified(quote)
    const result = verifyAt(quote, source ? await source(quote) : collateralIn(file), atMs)
    return [result, `Intel rated its machine ${describeRating(result)}. Checked as of ${new Date(atMs).toISOString()}.`]
  })
  const { measurements } = read
  const tdx = measurements?.kind === 'tdx' ? measurements : undefined
  const hasLog = (file.eventLog ?? file.event_log ?? file.events) !== undefined
  const boot = tdx && hasLog ? await check('log', () => replay(eventsIn(file), tdx.rtmr3)) : undefined
  if (measurements && file.address !== undefined) await check('key', () => [true, compareKeys(file, measurements)])
  if (measurements && file.appCompose !== undefined) await check('program', () => [true, compareProgram(file, boot)])
  if (!options.quote) checks.push({ id: 'format', title: TITLES.format, ok: false, detail: NO_EVIDENCE })
  const ok = checks.every((one) => one.ok)
  const system = tdx && systemOf(tdx)
  const policy = ok && boot && system && { programs: [boot.program], systems: [system], keyProvider: boot.keyProvider }
  const notes = [
    !verified && measurements && 'The quote is unverified, so anyone could have written these measurements.',
    verified && verified.status !== 'UpToDate' && `phat deploy refuses this machine, because its status is ${verified.status}.`,
    measurements?.kind === 'sgx' && 'This is an SGX quote. A node must run in Intel TDX.',
    tdx && !hasLog && 'The file has no event log, so the program and the key provider are unknown.',
    policy && KEY_PROVIDER_NOTES[policy.keyProvider.name],
    policy && 'A policy that is copied from a quote trusts whoever made the quote. Reproduce its measurements before you sign it.',
    boot && DSTACK_VERSION_NOTE,
    policy && EXPERIMENTAL_NOTE,
  ].filter((note) => typeof note === 'string')
  return {
    ok,
    checks,
    quote: { ...verified, ...(measurements && { measurements: { ...measurements, ...(system && { system }), ...boot } }) },
    ...(policy && { policy }),
    notes,
  }
}

const replay = (events: readonly RuntimeEvent[], rtmr3: Hex): [Boot, string] => [readBoot(events, rtmr3), `${events.length} events`]

const keysSchema = z.object({ address: z.string().toLowerCase().pipe(hexSchema(20)), sealingKey: enclaveClaimSchema.shape.sealingKey })

function compareKeys(file: QuoteFile, { reportData }: Measurements): Hex {
  const keys = keysSchema.safeParse(file).data
  if (keys && reportDataOf(keys.address, keys.sealingKey) === reportData) return keys.address
  const problem = keys ? 'The quote is for another node or another sealing key.' : 'The file lacks a valid address or sealingKey.'
  throw new Fault('enclave_key', problem, { remedy: 'Use the unchanged description of the operator, and compare it with its node’s log.' })
}

function compareProgram({ appCompose }: QuoteFile, boot: Boot | undefined): string {
  const hash = typeof appCompose === 'string' && `0x${createHash('sha256').update(appCompose).digest('hex')}`
  if (hash === boot?.program) return hash
  const problem = !hash
    ? 'is not text'
    : boot
      ? `has the hash ${hash}, but the machine ran ${boot.program}`
      : 'has no valid event log to confirm it'
  throw new Fault('enclave_program', `The file’s appCompose ${problem}.`, {
    remedy: 'Do not rely on it. Ask for the exact text of the machine’s app-compose.json, and for its event log.',
  })
}

function parseTime(text: string): number {
  if (z.union([z.iso.date(), z.iso.datetime({ offset: true })]).safeParse(text).success) return Date.parse(text)
  throw new UsageError('--time takes a date such as 2026-04-01, or a time such as 2026-04-01T12:00:00Z.')
}

function parseQuote(text: string): Hex {
  const parsed = quoteSchema.safeParse(`0x${text.toLowerCase().replace(/^0x/, '')}`)
  if (parsed.success) return parsed.data
  throw new Fault('enclave_quote', 'The quote is not hex of 432 to 16,384 bytes.', { remedy: 'Use the whole quote, as hex or in binary.' })
}

function collateralIn({ collateral }: QuoteFile): Collateral {
  const parsed = collateralSchema.safeParse(collateral)
  if (parsed.success) return parsed.data
  const problem = collateral === undefined ? 'no collateral' : `malformed collateral at “${parsed.error.issues[0]?.path.join('.')}”`
  throw new Fault('enclave_collateral', `The file has ${problem}, so the quote is unverified.`, {
    remedy: `Add --collateral FILE, or fetch it with --collateral ${INTEL_PCS_URL}.`,
  })
}

function eventsIn({ eventLog, event_log, events }: QuoteFile): RuntimeEvent[] {
  return runtimeEventsSchema.safeParse(events).data ?? runtimeEventsOf(eventLog ?? event_log ?? events)
}

/** Adds the options of this command to the remedy for expired collateral. */
function verifyAt(quote: Hex, collateral: Collateral, atMs: number): VerifiedQuote {
  try {
    return createQuoteVerifier()(quote, collateral, atMs)
  } catch (cause) {
    const { code, message } = Fault.from(cause)
    if (code !== 'enclave_collateral_expired') throw cause
    const issued = new Date(issuedMsOf(quote, collateral)).toISOString().replace('.000', '')
    throw new Fault(code, message, {
      remedy: `For today’s rating, add --collateral ${INTEL_PCS_URL}. For the rating in this collateral, add --time ${issued}.`,
      cause,
    })
  }
}

/** Returns a verdict as the lines that the command prints. */
export function quoteLines({ checks, quote: { measurements }, policy, notes }: QuoteVerdict): string[] {
  const { keyProvider, ...values } = measurements ?? {}
  const rows = Object.entries({ ...values, ...(keyProvider && { keyProvider: `${keyProvider.name} ${keyProvider.id}` }) })
  return [
    ...checks
      .filter(({ id }) => id !== 'format')
      .map(({ ok, title, detail, code }) => (ok ? `ok    ${title}: ${detail}` : `DIFF  ${code}: ${detail}`)),
    ...rows.map(([name, value]) => `      ${name.padEnd(12)}${value}`),
    ...notes.map((note) => `note  ${note}`),
    ...checks.filter(({ id }) => id === 'format').map(({ title, detail }) => `DIFF  ${title}: ${detail}`),
    ...(policy ? ['', 'A policy for “phat deploy --enclave FILE” to start from:', ...JSON.stringify(policy, null, 2).split('\n')] : []),
  ]
}
