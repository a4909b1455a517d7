import { parseArgs } from 'node:util'
import * as z from 'zod'
import { Fault, hostOf } from '../../../bricks/kit'
import { describeFailure } from '../../../bricks/kit/storage/read-failover'
import type { Replay } from '../../analysis/dry-run/verify/replay'
import { SIGNER_SET_LIMITS, type SignerSummary } from '../../analysis/dry-run/verify/signers'
import { replayEvidence, unreadableEvidence, type Verification } from '../../analysis/dry-run/verify-evidence'
import { type OffenceVerdict, verifyOffence } from '../../analysis/offences/verify-offence'
import { loadBricksOf } from '../../host/start/load-catalogue'
import { loadQuoteVerifier } from '../../host/start/load-verifier'
import { isOffence } from '../../protocol/offences/offence-file'
import { isSignedByQuorum } from '../../protocol/record/evidence-members'
import { splitRuntimes } from '../../protocol/record/runtimes'
import { loadBundle } from '../../workflow/bundle/migrate-bundle'
import { type Command, EXIT, onlyFile, UsageError, wholeNumber } from '../command'
import { findBareQuote, findQuote, type QuoteFile } from '../enclave/find-quote'
import type { QuoteOptions } from '../enclave/verify-lone-quote'
import { checkLine } from '../outcome/check-line'
import { actionLines, demoDataLines, describeActions, describeWrite, unverifiedLines } from '../outcome/describe-actions'
import { parsePlain, readBytes } from '../read-graph'
import { oneLine } from '../terminal/safe-console'
import { type BundleSummary, bundleLines, isBundle, verifyBundle } from '../verify-bundle'

const DEFAULT_TIMEOUT_SECONDS = 60
const MAX_TIMEOUT_SECONDS = 3600

const OPTIONS = {
  json: { type: 'boolean' },
  rpc: { type: 'string', multiple: true },
  gateway: { type: 'string', multiple: true },
  timeout: { type: 'string' },
  quote: { type: 'boolean' },
  collateral: { type: 'string', multiple: true },
  time: { type: 'string' },
} as const

/** `phat verify`: replays a run from its evidence, or checks an offence proof or a bundle. The input may be on IPFS or Arweave. */
export const command: Command = {
  help: `phat verify EVIDENCE [--rpc URL]… [--json]
phat verify ipfs://CID[/PATH] | ar://ID [--gateway URL]… [--timeout SECONDS] [--json]
phat verify --quote QUOTE [--collateral FILE|URL] [--time DATE] [--json]

Checks the signatures in a run’s evidence file and replays the run, without a server or network. It prints what the committee agreed to write or send, and then each check.
The file can also be the proof of a worker’s offence. The command then prints whether the proof would be upheld.
If the file is a bundle, which is a compiled workflow, the command prints its id and permissions.
For a run on the nodes of named operators, it lists who signed and who is missing. If the owner requires enclaves, it checks that a quorum of the signers has quotes that meet the policy, and names the nodes that do not.
If another release made the run and today’s bricks compute another result, it is “signed, not replayed”: the command prints only what was signed, and names the brick and the release that can replay it. If the file comes from a newer release that this one cannot read, the command asks you to upgrade.
It does not prove that a report was delivered, and contacts a chain only with --rpc.
For a Substrate target, it checks that the deployment’s account derives from the keys that founded it. It also checks the feed’s key or the call against the bundle and the signed terms.
A bundle has no signature, so compare its id with that of a deployment or a run.

--rpc      A node of an EVM chain that the run writes to. Repeat it for each chain. The signers must be that chain’s current
           committee, and each feed must have the writer and the controller of the signed terms.

An ipfs:// or ar:// address is fetched first, and its content is verified against the address.
--gateway  A gateway to fetch from. Repeat it for up to 5, which are tried in order. The default is
           PHAT_IPFS_GATEWAY for IPFS, and PHAT_ARWEAVE_GATEWAY or https://arweave.net for Arweave.
--timeout  The timeout of each request. The default is 60 seconds. A transient failure is retried once.
--json     Print {ok, checks}, and failure, bundle, source, notReplayed, releases, runtimes, warnings, chainWarnings or needsUpgrade where they apply.

QUOTE is an Intel TDX or SGX quote: in binary, as hex, or as JSON with quote and optionally eventLog and collateral. It can also be the API’s description of an operator.
The command prints Intel’s rating, the measurements, and a policy for “phat deploy --enclave” to start from. This is experimental.
If the file has an address and a sealing key, or appCompose, they must match the quote.
--quote       Accept a quote, and nothing else. Without it, a quote is printed but exits with 1, because it is no evidence.
--collateral  Intel’s revocation lists and ratings, instead of those in the file. Only a URL makes the command use the network.
--time        Verify as of this date instead of now, for collateral that has expired.
With --json, it prints {ok, checks, quote, policy, notes}. With --quote, it exits with 0 if the quote and its log verify, whatever the rating.

Exit 0: the replay matches, and all signatures are valid, even if the run failed. 1: a check failed; the first difference is printed.
2: the address or a gateway is invalid, or no IPFS gateway is set.
3: the file is missing or larger than 512 MiB, an RPC node failed, or no gateway served the address’s content (at most 32 MiB).
5: signed, not replayed. This is no pass, and shows no offence.`,
  async run(args) {
    const { values, positionals } = parseArgs({ args, allowPositionals: true, options: OPTIONS })
    const input = onlyFile(positionals, 'evidence file')
    const { bytes, source } = await readInput(input, values)
    const verdict = await verifyBytes(input, bytes)
    if (values.rpc && ('quoteFile' in verdict || ((verdict.ok || verdict.notReplayed) && !verdict.signed)))
      throw new UsageError('--rpc applies only to a run’s evidence.')
    if ('quoteFile' in verdict) return printQuote(verdict.quoteFile, values)
    if (values.quote) throw new UsageError(`${input} is not a quote. To verify evidence, a proof or a bundle, leave out --quote.`)
    if ((values.collateral ?? values.time) !== undefined) throw new UsageError('--collateral and --time apply only to a quote.')
    const { isMatch, checks, signers, chainWarnings } = await compareWithChains(verdict, values.rpc)
    const { failure, bundle, runtimes, warnings, needsUpgrade, outcome = [] } = verdict
    const ok = verdict.ok && isMatch
    const notReplayed = isMatch ? verdict.notReplayed : undefined
    const releases = notReplayed?.releases
    const undecided = needsUpgrade || verdict.notReplayed ? verdict.checks.at(-1) : undefined
    if (values.json)
      console.log(
        JSON.stringify({
          ok,
          checks,
          signers,
          failure,
          bundle,
          source,
          notReplayed,
          releases,
          runtimes,
          warnings,
          chainWarnings,
          needsUpgrade,
        }),
      )
    else {
      const lines = [
        ...outcome,
        ...(source ? sourceLines(source) : []),
        ...checks.map((check) => checkLine(check, check === undecided)),
        ...(chainWarnings ?? []).map((warning) => `warn  ${warning}`),
        ...(bundle ? bundleLines(bundle) : []),
        ...(signers ? signerLines(signers) : []),
        ...(warnings ?? []).map((warning) => `note  Warning of ${warning}`),
        ...(runtimes ? [`note  The file states these runtimes: ${runtimes}`] : []),
        ...(failure ? [`note  The file states that the run ended as ${failure.end.replace('_', ' ')}: ${failure.reason}`] : []),
      ]
      for (const line of lines) console.log(oneLine(line))
    }
    if (notReplayed) return EXIT.notReplayed
    return ok ? EXIT.ok : EXIT.different
  },
}

/** Adds the checks of `--rpc` to the verdict on valid evidence. */
async function compareWithChains({ checks, signers, signed }: Verdict, urls: readonly string[] | undefined) {
  if (!urls || !signed) return { isMatch: true, checks, signers, chainWarnings: undefined }
  const { checkOnChains } = await import('./inspect/check-evidence')
  const found = await checkOnChains(signed, urls)
  const isMatch = found.checks.every((check) => check.ok)
  const removed = isMatch && found.unchecked.length === 0 ? SIGNER_SET_LIMITS : []
  return {
    isMatch,
    checks: [...checks, ...found.checks],
    signers: signers && { ...signers, limits: signers.limits.filter((limit) => !removed.includes(limit)) },
    chainWarnings: [...found.warnings, ...found.unchecked.map((chain) => `${chain} was not checked. Add --rpc with one of its nodes.`)],
  }
}

async function printQuote(file: QuoteFile, options: QuoteOptions & { json?: boolean }): Promise<number> {
  const { quoteLines, verifyLoneQuote } = await import('../enclave/verify-lone-quote')
  const verdict = await verifyLoneQuote(file, options)
  if (options.json) console.log(JSON.stringify(verdict))
  else for (const line of quoteLines(verdict)) console.log(oneLine(line))
  return verdict.ok ? EXIT.ok : EXIT.different
}

/** Where fetched content came from. Gateways are named by their hosts, because a URL may contain an access token. */
interface Source {
  uri: string
  size: number
  gateway: string
  /** Why each earlier gateway was skipped. */
  skipped: string[]
}

/** An input that cannot be read gets no verdict. @throws {Fault} `no_file`, `file_too_large`, and the faults of `fetchStored`. */
async function readInput(
  input: string,
  { gateway = [], timeout }: { gateway?: string[]; timeout?: string },
): Promise<{ bytes: Uint8Array; source?: Source }> {
  if (!/^(?:ipfs|ar):\/\//i.test(input)) {
    if (gateway.length > 0 || timeout !== undefined) throw new UsageError('--gateway and --timeout need an ipfs:// or ar:// address.')
    return { bytes: await readBytes(input) }
  }
  const seconds = timeout === undefined ? DEFAULT_TIMEOUT_SECONDS : wholeNumber(timeout, '--timeout', 1, MAX_TIMEOUT_SECONDS)
  const { fetchStored } = await import('../fetch-stored')
  const { bytes, failures, ...served } = await fetchStored(input, gateway, seconds * 1000)
  return { bytes, source: { uri: input, size: bytes.length, gateway: hostOf(served.gateway), skipped: failures.map(describeFailure) } }
}

const sourceLines = ({ uri, size, gateway, skipped }: Source): string[] => [
  ...skipped.map((cause) => `note  Skipped a gateway: ${cause}`),
  `ok    The content matches its address: ${uri}, ${size.toLocaleString('en-US')} bytes from ${gateway}`,
]

const STATE_LABELS = { signed: 'signed', observed: 'observed, but did not sign', missing: 'is missing' } as const

const signerLines = ({ operators, limits }: SignerSummary): string[] => [
  ...operators.map(({ name, address, state }) => `      Operator ${name} (${address}) ${STATE_LABELS[state]}.`),
  ...limits.map((limit) => `note  ${limit}`),
]

/** `failure` is set if valid evidence is of a run that failed, so that “ok” is not read as the run’s success. No signature covers it. */
type Verdict = Pick<OffenceVerdict, 'ok' | 'checks'> &
  Omit<Verification, 'checks'> & {
    failure?: { end: string; reason: string }
    bundle?: BundleSummary
    runtimes?: string | undefined
    /** What the verified run writes or sends. */
    outcome?: string[]
    signed?: Replay
  }

/** The error body of `runs/{id}/evidence`, which a download may have saved instead of the evidence. */
const refusalSchema = z.object({
  type: z.templateLiteral([z.string(), '/docs/errors#', z.string()]),
  detail: z.string(),
  remedy: z.string(),
})

/** Content that cannot be read as JSON is no evidence. */
async function verifyBytes(name: string, bytes: Uint8Array): Promise<Verdict | { quoteFile: QuoteFile }> {
  const bareQuote = findBareQuote(bytes)
  if (bareQuote) return { quoteFile: bareQuote }
  let evidence: unknown
  try {
    evidence = parsePlain(name, bytes)
    const refusal = refusalSchema.safeParse(evidence)
    if (refusal.success)
      return unreadableEvidence(`The file is an error response from the server: ${refusal.data.detail} ${refusal.data.remedy}`)
  } catch (error) {
    const fault = Fault.from(error)
    return unreadableEvidence(`${fault.message} ${fault.remedy}`)
  }
  const quoteFile = findQuote(evidence)
  if (quoteFile) return { quoteFile }
  if (isBundle(evidence)) return verifyBundle(bytes)
  if (isOffence(evidence)) return verifyOffence(evidence, loadBricksOf)
  const { replay, ...verification } = await replayEvidence(evidence, loadBricksOf, loadQuoteVerifier)
  if (verification.signed && !replay) return { ...verification, outcome: signedLines(verification.signed) }
  const end = replay?.evidence.run.end
  const { reason, runtimes } = splitRuntimes(replay?.evidence.run.reason)
  const verdict = { ...verification, runtimes, ...(replay && { outcome: outcomeLines(replay) }) }
  return end === 'failed' || end === 'partly_settled' ? { ...verdict, failure: { end, reason } } : verdict
}

/** Lists the reports that a quorum signed. No brick decodes them, because today’s may read them differently. */
function signedLines({ evidence, bundle }: Replay): string[] {
  const reports = evidence.reports.filter(({ slot }) => isSignedByQuorum(evidence, slot))
  const actions = reports.flatMap((one) =>
    actionLines('The committee signed a report to', describeWrite({ ...one, receiver: one.report.receiver }, bundle.content, new Map())),
  )
  return [...(actions.length > 0 ? actions : ['The file has no report that a quorum signed.']), '']
}

/** The evidence proves what was agreed, and not that it was delivered. */
function outcomeLines({ tail, evidence, catalogue }: Replay): string[] {
  // The replay of a retry has a bundle without steps, but its call is described by the step that first made it.
  const bundle = loadBundle(evidence.bundle.text, catalogue, evidence.bundle.id)
  const actions = tail ? describeActions(tail, bundle, catalogue).flatMap((action) => actionLines('The committee agreed to', action)) : []
  const nothing = `The run had nothing to write or send.${tail ? ` ${tail.reason}` : ''}`
  return [
    ...(actions.length > 0 ? actions : [nothing]),
    ...unverifiedLines(bundle.content, catalogue),
    ...demoDataLines(bundle.content, catalogue),
    '',
  ]
}
