import { Fault } from '../../../bricks/kit'
import { loadDomainTables } from '../../../bricks/kit/standards/url/domain'
import { evidenceHash, evidenceSchema, isSecondGeneration } from '../../protocol/record/evidence'
import { operatorsIn } from '../../protocol/record/evidence-members'
import type { Bundle, BundleStep } from '../../workflow/bundle/bundle'
import { assertKnownBricks } from '../../workflow/bundle/known-bricks'
import { readBundle } from '../../workflow/bundle/make-bundle'
import { findUnknownPart, UnknownPart } from '../../workflow/bundle/unknown-parts'
import type { Catalogue } from '../../workflow/compile/resolve'
import { checkCommittee } from './verify/committee'
import { pastRulesOf, underRulesOf } from './verify/past-rules'
import { checkQuotes, involvesQuotes, type LoadQuoteVerifier, quoteLimits } from './verify/quotes'
import { Difference, type Replay, throwDifference } from './verify/replay'
import { checkAgreement, checkReplay, checkReports } from './verify/replayed'
import { checkAttestations, checkObservations, checkOwner, checkTrigger } from './verify/signed'
import { type SignerSummary, summarizeSigners } from './verify/signers'
import { tzdataCaveat } from './verify/time-zones'
import { checkUnsigned } from './verify/unsigned'

/** One thing that a replay compared. */
export interface EvidenceCheck {
  id:
    | 'format'
    | 'bundle'
    | 'owner'
    | 'trigger'
    | 'committee'
    | 'targets'
    | 'observations'
    | 'replay'
    | 'agreement'
    | 'reports'
    | 'attestations'
    | 'quotes'
    | 'unsigned'
    | 'file'
  title: string
  ok: boolean
  /** What was found; for a failure, where and what differs. */
  detail: string
}

/** The result of verifying evidence: every check up to the first that failed. */
export interface Verification {
  ok: boolean
  checks: EvidenceCheck[]
  /** Present for valid evidence of a second-generation deployment. */
  signers?: SignerSummary
  /** Present if valid evidence needed the rules of past releases. Each is written as `VERSION (COMMIT)`. */
  releases?: string[]
  /** Present if steps of a valid run doubted their input, such as a row that may be a total. Each starts with the step’s id. */
  warnings?: string[]
  /** Set if the check failed because the file has a feature, a brick version or a field that this version lacks. */
  needsUpgrade?: true
}

const TITLES: Record<EvidenceCheck['id'], string> = {
  format: 'The file is valid evidence',
  bundle: 'The bundle matches its id',
  owner: 'The owner signed this deployment',
  trigger: 'The run matches its trigger',
  committee: 'The committee matches the epoch’s draw',
  targets: 'The anchor and the receivers follow from the signed terms',
  observations: 'Every observation is signed by its member',
  replay: 'The observations match the recorded responses',
  agreement: 'The recomputed agreement matches',
  reports: 'The recomputed reports match',
  attestations: 'A quorum signed every report',
  quotes: 'Nodes whose quotes meet the enclave policy',
  unsigned: 'The committee did not sign the writes’ results or the steps after them',
  file: 'Nothing else was changed',
}

const OPERATORS_TITLE = 'The committee is the list of operators that the owner signed'

/** Returns the result for a file that cannot be parsed as evidence. */
export const unreadableEvidence = (detail: string): Verification => ({
  ok: false,
  checks: [{ id: 'format', title: TITLES.format, ok: false, detail }],
})

/** A whole catalogue, or a function that loads only a bundle’s bricks. */
export type BricksOf = Catalogue | ((bundle: Bundle) => Promise<Catalogue>)

type Step = [EvidenceCheck['id'], (replay: Replay) => Promise<string> | string]

/** Feed addresses are derived from the contracts’ bytecode, which is large, so this check loads on demand. */
const TARGETS_STEP: Step = ['targets', async (replay) => (await import('./verify/targets')).checkTargets(replay)]

/** Replays a run from its evidence alone and stops at the first difference. Nothing is fetched, and quotes are not checked. */
export async function verifyEvidence(input: unknown, bricks: BricksOf): Promise<Verification> {
  const { replay: _, ...verification } = await replayEvidence(input, bricks)
  return verification
}

/** Like {@link verifyEvidence}, but also returns the replay’s results if every check passes. With a verifier, it checks quotes too. */
export async function replayEvidence(
  input: unknown,
  bricks: BricksOf,
  loadVerifier?: LoadQuoteVerifier,
): Promise<Verification & { replay?: Replay }> {
  const checks: EvidenceCheck[] = []
  const parsed = evidenceSchema.safeParse(input)
  const titles = parsed.success && operatorsIn(parsed.data) ? { ...TITLES, committee: OPERATORS_TITLE } : TITLES
  let needsUpgrade = false
  const failed = (): Verification => ({ ok: false, checks, ...(needsUpgrade && { needsUpgrade }) })
  const check = async (id: EvidenceCheck['id'], work: () => Promise<string> | string): Promise<boolean> => {
    try {
      checks.push({ id, title: titles[id], ok: true, detail: await work() })
      return true
    } catch (error) {
      needsUpgrade = error instanceof UnknownPart
      const detail = error instanceof Difference ? error.message : Fault.from(error).message
      checks.push({ id, title: titles[id], ok: false, detail: error instanceof UnknownPart ? `${detail} ${error.remedy}` : detail })
      return false
    }
  }
  const formatOk = await check('format', () => {
    if (parsed.success) return parsed.data.format
    const unknown = findUnknownPart(parsed.error.issues, input)
    if (unknown) throw new UnknownPart(unknown)
    const [issue] = parsed.error.issues
    return throwDifference(`${issue?.path.join('.') || 'The file'}: ${issue?.message}`)
  })
  if (!formatOk || !parsed.success) return failed()
  const evidence = parsed.data
  let bundle: Bundle | undefined
  let catalogue: Catalogue | undefined
  const bundleOk = await check('bundle', async () => {
    await loadDomainTables(evidence.bundle.text)
    bundle = readBundle(evidence.bundle.text, evidence.bundle.id)
    catalogue = typeof bricks === 'function' ? await bricks(bundle) : bricks
    assertKnownBricks(bundle, catalogue)
    return bundle.id
  })
  if (!bundleOk || !bundle || !catalogue) return failed()
  const pastRules = pastRulesOf(bundle, catalogue)
  const replay: Replay = {
    evidence,
    catalogue,
    pastRules,
    needed: new Set(),
    warnings: new Map(),
    bundle,
    isQueued: false,
    agreement: null,
    again: new Map(),
    tail: null,
  }
  const quoteSteps: Step[] = loadVerifier && involvesQuotes(evidence) ? [['quotes', () => checkQuotes(evidence, loadVerifier)]] : []
  const hasUnsignedPart = 'unsigned' in evidence || bundle.content.plan.steps.some(({ after }) => after !== undefined)
  const unsignedSteps: Step[] = hasUnsignedPart ? [['unsigned', checkUnsigned]] : []
  const steps: Step[] = [
    ['owner', checkOwner],
    ['trigger', withTzdataCaveat('trigger', withPastRules(checkTrigger))],
    ['committee', checkCommittee],
    ...(isSecondGeneration(evidence) ? [TARGETS_STEP] : []),
    ['observations', checkObservations],
    ['agreement', checkAgreement],
    ['replay', withTzdataCaveat('head', checkReplay)],
    ['reports', withTzdataCaveat('tail', withPastRules(checkReports))],
    ['attestations', checkSignedOutcome],
    ...quoteSteps,
    ...unsignedSteps,
    ['file', checkFile],
  ]
  for (const [id, work] of steps) if (!(await check(id, () => work(replay)))) return failed()
  return {
    ok: true,
    checks,
    ...(isSecondGeneration(evidence) && { signers: summarizeSigners(replay, quoteLimits(evidence, quoteSteps.length > 0)) }),
    ...(replay.needed.size > 0 && { releases: [...replay.needed] }),
    ...(replay.warnings.size > 0 && { warnings: [...replay.warnings].map(([step, warning]) => `${step}: ${warning}`) }),
    replay,
  }
}

/** Repeats a check that fails with the bricks of each past release. If all fail, today’s difference is reported. */
const withPastRules =
  (work: Step[1]): Step[1] =>
  async (replay) => {
    const { catalogue, pastRules } = replay
    const errors: unknown[] = []
    for (const rules of [{ release: undefined, catalogue }, ...pastRules]) {
      replay.catalogue = rules.catalogue
      try {
        const detail = await work(replay)
        if (!rules.release) return detail
        replay.needed.add(rules.release)
        return `${detail}, ${underRulesOf(rules.release)}`
      } catch (error) {
        errors.push(error)
      } finally {
        replay.catalogue = catalogue
      }
    }
    throw errors[0]
  }

/** Messages and state are in no report, so only the signatures over the outcome show that they need past rules. */
async function checkSignedOutcome(replay: Replay): Promise<string> {
  const { catalogue } = replay
  return withPastRules(async () => {
    if (replay.catalogue !== catalogue) await checkReports(replay)
    return checkAttestations(replay)
  })(replay)
}

/** Adds to a check’s difference that unknown time zone data can have caused it. The check still fails. */
const withTzdataCaveat =
  (part: BundleStep['part'], work: Step[1]): Step[1] =>
  async (replay) => {
    try {
      return await work(replay)
    } catch (error) {
      const caveat = tzdataCaveat(replay.bundle, part)
      if (caveat && error instanceof Difference) error.message += ` ${caveat}`
      throw error
    }
  }

function checkFile({ evidence }: Replay): string {
  const hash = evidenceHash(evidence)
  if (hash !== evidence.contentHash)
    throwDifference(
      `The file’s content hash is ${hash}, but it states ${evidence.contentHash}. A part that no signature covers was changed.`,
    )
  return hash
}

/** Throws if this version could neither confirm nor refute the evidence, for callers that would report it as invalid. @throws {Fault} */
export function assertCheckable({ needsUpgrade, checks }: Verification, remedy: string): void {
  if (needsUpgrade) throw new Fault('upgrade_needed', checks.at(-1)?.detail ?? '', { remedy })
}
