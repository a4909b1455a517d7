import { Fault } from '../../../bricks/kit/fault'
import { isRecord } from '../../../bricks/kit/json/is-record'
import { OWN_RELEASE, releaseOf } from '../../protocol/observe/release-mark'
import { equivocationIn } from '../../protocol/offences/equivocation'
import { type OffenceFile, offenceHash, offenceSchema } from '../../protocol/offences/offence-file'
import type { Strike } from '../../protocol/offences/strike'
import { labelIn, operatorsIn } from '../../protocol/record/evidence-members'
import { findUnknownPart, UnknownPart } from '../../workflow/bundle/unknown-parts'
import { NOT_REPLAYED_TITLE, type NotReplayed } from '../dry-run/verify/not-replayed'
import type { Replay } from '../dry-run/verify/replay'
import { type BricksOf, replayEvidence } from '../dry-run/verify-evidence'
import { disprovedIn, followsFromRecording, outlierOffenceIn } from './judge-evidence'

/** The result of one check. For a failure, `detail` says what differs. */
export interface OffenceCheck {
  id: string
  title: string
  ok: boolean
  detail: string
}

/** The verdict on an offence file. */
export interface OffenceVerdict {
  ok: boolean
  checks: OffenceCheck[]
  /** The proven offence, or null. */
  strike: Strike | null
  /**
   * Whether the offence would survive an appeal. A value that follows from the worker’s own recording is not a lie, however far off it is.
   */
  upheld: boolean
  /** Set if the evidence is validly signed, but only another release can judge it. */
  notReplayed?: NotReplayed
  /** Set if the file has a part that this version lacks. */
  needsUpgrade?: true
}

/** Verifies an offence from its file alone by replaying the run. The result is deterministic. */
export async function verifyOffence(input: unknown, bricks: BricksOf): Promise<OffenceVerdict> {
  const checks: OffenceCheck[] = []
  const addCheck = (id: string, title: string, ok: boolean, detail: string) => void checks.push({ id, title, ok, detail })
  const failedVerdict = (needsUpgrade = false): OffenceVerdict => ({
    ok: false,
    checks,
    strike: null,
    upheld: false,
    ...(needsUpgrade && { needsUpgrade }),
  })

  const { data: file, error } = offenceSchema.safeParse(input)
  const [issue] = error?.issues ?? []
  const part = findUnknownPart(error?.issues ?? [], input)
  const unknown = part && new UnknownPart(part)
  addCheck(
    'offence-format',
    'The file is proof of an offence',
    !!file,
    file?.format ?? (unknown ? `${unknown.message} ${unknown.remedy}` : `${issue?.path.join('.') || 'The file'}: ${issue?.message}`),
  )
  if (!file || !isRecord(input)) return failedVerdict(part !== undefined)
  const hash = offenceHash(input)
  const isUnmodified = hash === file.contentHash
  addCheck(
    'offence-file',
    'The file is unmodified',
    isUnmodified,
    isUnmodified ? hash : `Its content hash is ${hash}, and it says ${file.contentHash}.`,
  )
  if (!isUnmodified) return failedVerdict()

  const title = 'The worker did what it is accused of'
  if (file.kind === 'equivocated') {
    try {
      const strike = equivocationIn(...file.statements)
      const isAccusedWorker = strike.worker === file.worker
      addCheck(
        'offence',
        title,
        isAccusedWorker,
        isAccusedWorker ? describeStrike(strike) : `${strike.worker} signed both, not ${file.worker}.`,
      )
      return isAccusedWorker ? { ok: true, checks, strike, upheld: true } : failedVerdict()
    } catch (error) {
      addCheck('offence', title, false, Fault.from(error).message)
      return failedVerdict()
    }
  }
  const { replay, checks: replayed, needsUpgrade, notReplayed } = await replayEvidence(input.evidence, bricks)
  checks.push(...replayed)
  if (notReplayed) return { ...failedVerdict(), notReplayed }
  if (!replay) return failedVerdict(needsUpgrade)
  const { strike, upheld } = strikeIn(replay, file)
  const label = labelIn(file.evidence, file.worker)
  const accused = file.evidence.observations.find(({ observation }) => observation.body.worker === file.worker)
  const release = accused ? releaseOf(accused) : OWN_RELEASE
  if (!strike && release !== OWN_RELEASE && !followsFromRecording(replay, file.worker)) {
    const message = `${label} ran another release, so release ${OWN_RELEASE} cannot disprove its value. To judge it, use release ${release}.`
    addCheck('offence', NOT_REPLAYED_TITLE, false, message)
    return { ...failedVerdict(), notReplayed: { bricks: [], releases: [release], message } }
  }
  addCheck('offence', title, !!strike, strike ? describeStrike(strike, label) : `The run’s evidence shows no such offence by ${label}.`)
  if (!strike) return failedVerdict()
  if (!upheld && !followsFromRecording(replay, file.worker)) {
    addCheck('appeal', 'What a replay shows', true, 'The replay can neither confirm nor disprove the value, so the offence is not upheld.')
    return { ok: true, checks, strike, upheld }
  }
  if (operatorsIn(file.evidence)) {
    const finding = `The operator’s value ${upheld ? 'does not follow' : 'follows'} from its recorded responses.`
    addCheck('appeal', 'What a replay shows', true, `${finding} Operators have no simulated stake, so nothing is slashed.`)
    return { ok: true, checks, strike, upheld }
  }
  addCheck(
    'appeal',
    'Outcome of an appeal',
    true,
    upheld
      ? 'Upheld: the worker’s value does not follow from its recorded responses.'
      : 'Overturned: the worker’s value follows from its recorded responses.',
  )
  return { ok: true, checks, strike, upheld }
}

function strikeIn(replay: Replay, { kind, worker }: OffenceFile): Pick<OffenceVerdict, 'upheld'> & { strike: Strike | undefined } {
  const disproved = disprovedIn(replay).find((strike) => strike.worker === worker)
  return { strike: kind === 'disproved' ? disproved : outlierOffenceIn(replay, worker), upheld: !!disproved }
}

/** Describes a strike in one sentence. `worker` is the name to use for the member. */
export function describeStrike(strike: Strike, worker: string = strike.worker): string {
  switch (strike.kind) {
    case 'late':
      return `${worker} was late: ${strike.reason}`
    case 'outside':
      return `${worker} stated a value at ${strike.node} that is ${strike.offPercent === null ? 'another' : `${strike.offPercent} % off`}.`
    case 'disproved':
      return `${worker} stated a value at ${strike.node} that does not follow from what it recorded.`
    case 'equivocated':
      return `${worker} signed two different answers about ${strike.about}.`
  }
}
