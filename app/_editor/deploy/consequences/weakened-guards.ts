import { type BundleContent, type BundleStep, sourcesOf } from '@/engine/core'
import type { Consequence, ConsequenceText } from './consequence'
import { consequenceTexts } from './texts'
import { brickOf, catalogue, changedSettings, describeSetting, matchSteps, stepsBefore, titleOf, type Versions } from './version'

const texts = consequenceTexts.guards

type Risk = keyof typeof texts.risks
type IsLooser = (was: unknown, now: unknown) => boolean

/** An empty limit is no limit. */
const limitOf = (value: unknown, none: number): number => (value === undefined || value === '' ? none : Number(value))
const raised: IsLooser = (was, now) => limitOf(now, Infinity) > limitOf(was, Infinity)
const lowered: IsLooser = (was, now) => limitOf(now, -Infinity) < limitOf(was, -Infinity)
const shortened: IsLooser = (was, now) => raised(now, was)
const enabled: IsLooser = (_was, now) => now === true
const changed: IsLooser = () => true

/** What gets through without each brick that exists to stop something. */
export const GUARDS: Readonly<Record<string, Risk>> = {
  bound: 'range',
  'max-age': 'stale',
  'jump-limit': 'jump',
  condition: 'condition',
  stop: 'condition',
  'when-present': 'condition',
  dedupe: 'repeat',
  once: 'repeat',
  'perform-once': 'repeat',
  'rate-limit': 'repeat',
}

const TOLERANCES = { maxDispersion: [raised, 'workers'], maxDispersionAbs: [raised, 'workers'] } as const

/** The settings that decide what a brick lets through: the change that loosens each, and what then gets through. */
export const GUARD_SETTINGS: Readonly<Record<string, Readonly<Record<string, readonly [IsLooser, Risk]>>>> = {
  bound: { min: [lowered, 'range'], max: [raised, 'range'], outside: [(was) => was === 'fault', 'replaced'] },
  'max-age': { maxAgeMs: [raised, 'stale'] },
  'jump-limit': { percent: [raised, 'jump'], releaseAfterMs: [shortened, 'jump'] },
  deviation: { percent: [raised, 'drift'] },
  median: TOLERANCES,
  'mean-trimmed': { ...TOLERANCES, trim: [lowered, 'workers'] },
  'by-field': { fields: [changed, 'agreement'] },
  list: { minItems: [lowered, 'sources'] },
  'price-oracle': {
    minSources: [lowered, 'sources'],
    maxAgeMs: [raised, 'stale'],
    maxSpread: [raised, 'spread'],
    outliers: [raised, 'spread'],
    allowNegative: [enabled, 'range'],
    demo: [enabled, 'demo'],
  },
}

export const isGuard = ({ brick }: BundleStep): boolean => GUARDS[brick] !== undefined
export const isGuardSetting = ({ brick }: BundleStep, key: string): boolean => GUARD_SETTINGS[brick]?.[key] !== undefined

/**
 * What an upgrade no longer checks before a write or an effect. A guard that is bypassed counts like one that is removed. The removal of a
 * stateful guard is left to the list of lost state.
 */
export function listWeakenedGuards({ was, now }: Versions): Consequence[] {
  const outputsOf = ({ plan }: BundleContent) => plan.steps.filter(({ kind }) => kind === 'settle' || kind === 'effect')
  const { removed: deleted } = matchSteps(was.plan.steps, now.plan.steps)
  const found = matchSteps(outputsOf(was), outputsOf(now)).pairs.flatMap(([oldOutput, nextOutput]) => {
    const { pairs, removed, added } = matchSteps(stepsBefore(was, oldOutput.id), stepsBefore(now, nextOutput.id))
    const agreement = added.find(({ kind }) => kind === 'agree')
    return [
      ...removed.flatMap((step) => {
        const risk = GUARDS[step.brick]
        const isDeleted = deleted.includes(step)
        if (risk) return isDeleted && brickOf(step)?.stateful ? [] : texts.removed(risk, titleOf(step), isDeleted)
        // Identical accepts nothing that another method would refuse.
        return step.kind === 'agree' && agreement?.brick !== 'identical'
          ? texts.agreement(titleOf(step), agreement && titleOf(agreement))
          : []
      }),
      ...pairs.flatMap(([old, next]) => listLoosened(old, next)),
    ]
  })
  return [...found, ...listLostSources({ was, now })].map((text) => ({ harm: 'data', ...text }))
}

function listLoosened(was: BundleStep, now: BundleStep): ConsequenceText[] {
  return changedSettings(was, now).flatMap((key) => {
    const [isLooser, risk] = GUARD_SETTINGS[now.brick]?.[key] ?? []
    return risk && isLooser?.(was.config[key], now.config[key]) ? texts.loosened(risk, describeSetting(was, now, key)) : []
  })
}

function listLostSources({ was, now }: Versions): ConsequenceText[] {
  const [before, after] = [sourcesOf(was, catalogue), sourcesOf(now, catalogue)]
  if (after.length >= before.length) return []
  const removed = before.filter(({ name }) => !after.some((source) => source.name === name)).map(({ label }) => label)
  return [texts.fewerSources(before.length, after.length, removed)]
}
