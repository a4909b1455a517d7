import { Fault } from '../../../bricks/kit'
import { isRecord } from '../../../bricks/kit/json/is-record'
import { loadDomainTables } from '../../../bricks/kit/standards/url/domain'
import { type Evidence, evidenceHash, evidenceSchema, isSecondGeneration } from '../../protocol/record/evidence'
import { operatorsIn } from '../../protocol/record/evidence-members'
import type { Bundle } from '../../workflow/bundle/bundle'
import { assertKnownBricks } from '../../workflow/bundle/known-bricks'
import { readBundle } from '../../workflow/bundle/make-bundle'
import { migrateBundle } from '../../workflow/bundle/migrate-bundle'
import { findUnknownPart, UnknownPart } from '../../workflow/bundle/unknown-parts'
import type { Catalogue } from '../../workflow/compile/resolve'
import { checkAttestations } from './verify/attestations'
import { checkCommittee } from './verify/committee'
import { INVARIANT_STEPS } from './verify/invariants'
import { explainNotReplayed, isRefutation, NOT_REPLAYED_TITLE, type NotReplayed } from './verify/not-replayed'
import { checkQuotes, involvesQuotes, type LoadQuoteVerifier, quoteLimits } from './verify/quotes'
import { Difference, type Replay, throwDifference } from './verify/replay'
import { checkAgreement, checkReplay, checkReports } from './verify/replayed'
import { checkObservations, checkOwner } from './verify/signed'
import { type SignerSummary, summarizeSigners } from './verify/signers'
import { checkTrigger } from './verify/trigger'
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
  /** Present for a second-generation deployment, unless a check failed. */
  signers?: SignerSummary
  /** Present if all signatures are valid, but the run is another release’s and replays differently. `ok` is then false. */
  notReplayed?: NotReplayed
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

/** A check returns what it has found, or throws. */
type Step = [EvidenceCheck['id'], (replay: Replay) => unknown]

/** Feed addresses are derived from the contracts’ bytecode, which is large, so this check loads on demand. */
const TARGETS_STEP: Step = ['targets', async (replay) => (await import('./verify/targets')).checkTargets(replay)]

/**
 * Checks every signature of a run’s evidence, then replays the run with today’s bricks, and stops at the first difference. Nothing is
 * fetched, and quotes are not checked.
 */
export async function verifyEvidence(input: unknown, bricks: BricksOf): Promise<Verification> {
  const { replay: _replay, signed: _signed, ...verification } = await replayEvidence(input, bricks)
  return verification
}

/**
 * Like {@link verifyEvidence}, but also returns what it has read: as `signed` unless a check failed, and as `replay` if the run was replayed
 * too. With a verifier, it checks quotes.
 */
export async function replayEvidence(
  input: unknown,
  bricks: BricksOf,
  loadVerifier?: LoadQuoteVerifier,
): Promise<Verification & { signed?: Replay; replay?: Replay }> {
  const parsed = evidenceSchema.safeParse(input)
  const titles = parsed.success && operatorsIn(parsed.data) ? { ...TITLES, committee: OPERATORS_TITLE } : TITLES
  const checks: EvidenceCheck[] = []
  let lastError: unknown
  const failed = (): Verification => ({ ok: false, checks, ...(lastError instanceof UnknownPart && { needsUpgrade: true }) })
  async function check(id: EvidenceCheck['id'], work: () => unknown): Promise<boolean> {
    try {
      checks.push({ id, title: titles[id], ok: true, detail: String(await work()) })
      return true
    } catch (error) {
      lastError = error
      const detail = error instanceof Difference ? error.message : Fault.from(error).message
      checks.push({ id, title: titles[id], ok: false, detail: error instanceof UnknownPart ? `${detail} ${error.remedy}` : detail })
      return false
    }
  }
  async function checkAll(steps: readonly Step[], replay: Replay): Promise<boolean> {
    for (const [id, work] of steps) if (!(await check(id, () => work(replay)))) return false
    return true
  }

  await check('format', () => {
    if (parsed.success) return parsed.data.format
    const { issues } = parsed.error
    // The fields of a file in another format, such as a workflow, are no sign of a later release.
    const formatIssue = issues.find(({ path }) => path.join() === 'format')
    const unknown = findUnknownPart(formatIssue ? [formatIssue] : issues, input)
    if (unknown) throw new UnknownPart(unknown)
    const issue = formatIssue ?? issues[0]
    return throwDifference(`${issue?.path.join('.') || 'The file'}: ${issue?.message}`)
  })
  if (!parsed.success || !isRecord(input)) return failed()
  const evidence = parsed.data
  let replay: Replay | undefined
  await check('bundle', async () => {
    replay = await openBundle(evidence, bricks)
    return replay.bundle.id
  })
  if (!replay) return failed()

  const quoteSteps: Step[] = loadVerifier && involvesQuotes(evidence) ? [['quotes', () => checkQuotes(evidence, loadVerifier)]] : []
  const signatureSteps: Step[] = [
    ['owner', checkOwner],
    ['committee', checkCommittee],
    ...(isSecondGeneration(evidence) ? [TARGETS_STEP] : []),
    ['observations', checkObservations],
    ['attestations', checkAttestations],
    ...quoteSteps,
  ]
  if (!(await checkAll(signatureSteps, replay))) return failed()

  const signatureCount = checks.length
  const isReplayed = await checkAll(REPLAY_STEPS, replay)
  if (!isReplayed && isRefutation(evidence, lastError)) return failed()
  if (!isReplayed) {
    checks.length = signatureCount
    for (const [id, assert] of INVARIANT_STEPS) {
      if (!(await checkAll([[id, assert]], replay))) return failed()
      // An invariant proves less than its check’s title says, so it is listed only if it fails.
      checks.pop()
    }
  }
  const hasUnsignedPart = evidence.unsigned !== undefined || replay.bundle.content.plan.steps.some(({ after }) => after !== undefined)
  const unsignedSteps: Step[] = isReplayed && hasUnsignedPart ? [['unsigned', checkUnsigned]] : []
  if (!(await checkAll([...unsignedSteps, ['file', () => checkFile(input)]], replay))) return failed()

  const signers = isSecondGeneration(evidence) && { signers: summarizeSigners(replay, quoteLimits(evidence, quoteSteps.length > 0)) }
  if (!isReplayed) {
    const notReplayed = explainNotReplayed(replay)
    checks.push({ id: 'replay', title: NOT_REPLAYED_TITLE, ok: false, detail: notReplayed.message })
    return { ok: false, checks, ...signers, notReplayed, signed: replay }
  }
  const warnings = [...replay.warnings].map(([step, warning]) => `${step}: ${warning}`)
  return { ok: true, checks, ...signers, ...(warnings.length > 0 && { warnings }), signed: replay, replay }
}

const REPLAY_STEPS: readonly Step[] = [
  ['trigger', startReplay],
  ['agreement', checkAgreement],
  ['replay', checkReplay],
  ['reports', checkReports],
]

/** Reads the signed bundle, and loads its bricks. @throws {UnknownPart} if it has a brick or a setting of a later release. */
async function openBundle(evidence: Evidence, bricks: BricksOf): Promise<Replay> {
  await loadDomainTables(evidence.bundle.text)
  const bundle = readBundle(evidence.bundle.text, evidence.bundle.id)
  const catalogue = typeof bricks === 'function' ? await bricks(bundle) : bricks
  assertKnownBricks(bundle, catalogue)
  return {
    evidence,
    catalogue,
    bundle,
    differing: new Set(),
    warnings: new Map(),
    isQueued: false,
    agreement: null,
    again: new Map(),
    tail: null,
  }
}

function startReplay(replay: Replay): Promise<string> {
  replay.bundle = migrateBundle(replay.bundle, replay.catalogue)
  return checkTrigger(replay)
}

function checkFile(file: Readonly<Record<string, unknown>>): string {
  const hash = evidenceHash(file)
  if (hash !== file.contentHash)
    throwDifference(`The file’s content hash is ${hash}, but it states ${file.contentHash}. A part that no signature covers was changed.`)
  return hash
}

/** Throws if this version cannot read the evidence, for callers that would report it as invalid. @throws {Fault} */
export function assertCheckable({ needsUpgrade, checks }: Verification, remedy: string): void {
  if (needsUpgrade) throw new Fault('upgrade_needed', checks.at(-1)?.detail ?? '', { remedy })
}
